# Three instances that find each other through their database, which also holds the keys of the cluster.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 3
  # A new instance joins the cluster before the next old one stops.
  minReadySeconds: 10
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      automountServiceAccountToken: false
      # 5 s for preStop, 30 s for jobs and requests (spring.lifecycle.timeout-per-shutdown-phase), and the rest for closing.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      # The loss of one host or zone should not take all instances with it. Pods of the former release do not count.
      # A spread constraint for hosts would have no effect on nodes that lack the label of the one for zones.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: orders
                matchLabelKeys: [pod-template-hash]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: orders
          matchLabelKeys: [pod-template-hash]
      # A database proxy must outlast the service: add it as a native sidecar (database-proxy.yaml).
      containers:
        - name: orders
          image: orders:1.0
          ports:
            - name: awa
              containerPort: 7800
            - name: management
              containerPort: 8081
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 512Mi
          # Load balancers need a moment to stop sending requests.
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: management
            periodSeconds: 5
            timeoutSeconds: 5
          envFrom:
            - secretRef:
                name: orders-database
          env:
            # Do not publish this port: the endpoints have no password.
            - name: MANAGEMENT_SERVER_PORT
              value: "8081"
            - name: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE
              value: health,prometheus,awa
            # A pod that the cluster refuses is not ready. One without a quorum is, or it would block the rollout that restores the quorum.
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE
              value: readinessState,awa
            - name: MANAGEMENT_HEALTH_AWA_ENABLED
              value: "true"
            # Empty, and without effect, where pods do not get this label from their node.
            - name: AWA_NODE_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            # The default name ends at the first dot, so all pods of a Deployment such as orders-1.4 would have the same.
            - name: AWA_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: AWA_BIND
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: AWA_DISCOVERY_KEYS
              value: database
            # A subdirectory, because AWA cannot remove the permissions of other users from the volume, which belongs to root.
            - name: AWA_DATA
              value: /var/lib/awa/data
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: awa
              mountPath: /var/lib/awa
      volumes:
        - name: tmp
          emptyDir: {}
        # A container that is restarted in its pod need not load the data again.
        - name: awa
          emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: orders
