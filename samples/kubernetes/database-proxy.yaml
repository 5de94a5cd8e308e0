# Adds a database proxy to deployment.yaml as a native sidecar, which starts before the service and ends after it.
# Replace the image and the probe by those of your proxy. Then copy this into the manifest, or run
#   kubectl patch deployment orders --patch-file database-proxy.yaml
spec:
  template:
    spec:
      initContainers:
        - name: database-proxy
          image: database-proxy:1.0
          # This makes it a sidecar. Below "containers" it would end together with the service, whose last writes would be lost.
          restartPolicy: Always
          # The service starts when this succeeds. The probe connects to the address of the pod, not to loopback.
          startupProbe:
            httpGet:
              path: /startup
              port: 9090
            periodSeconds: 1
            failureThreshold: 60
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
            limits:
              memory: 64Mi
