# Three instances with persistent data that find each other through a DNS name. The keys of the cluster are a secret.
apiVersion: v1
kind: Service
metadata:
  name: orders-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: orders
  ports:
    - name: awa
      port: 7800
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
spec:
  replicas: 3
  serviceName: orders-headless
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      securityContext:
        fsGroup: 1000
      # The loss of one host must not take two instances with it.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: orders
          matchLabelKeys: [controller-revision-hash]
      containers:
        - name: orders
          image: orders:1.0
          ports:
            - name: awa
              containerPort: 7800
          # Keep awa out of this group: pods that wait for a quorum would block the rollout that restores it.
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: 8080
          env:
            - name: AWA_BIND
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: AWA_JOIN
              value: orders-headless:7800
            - name: AWA_EXPECTED_INSTANCES
              value: "3"
            - name: AWA_NODE_LIFETIME
              value: permanent
            - name: AWA_DATA
              value: /var/lib/awa/data
            - name: AWA_SECURITY_KEYSTORE
              value: /etc/awa/keys
            # Kubernetes mounts secrets as files of root that other users can read.
            - name: AWA_SECURITY_ALLOW_READABLE_SECRETS
              value: "true"
            - name: JAVA_TOOL_OPTIONS
              value: -Dsun.net.inetaddr.ttl=2
          volumeMounts:
            - name: awa
              mountPath: /var/lib/awa
            - name: keys
              mountPath: /etc/awa/keys
              readOnly: true
      volumes:
        - name: keys
          secret:
            secretName: orders-awa-keys
  volumeClaimTemplates:
    - metadata:
        name: awa
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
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
