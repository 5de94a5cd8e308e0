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
      # The loss of one host must not take two instances with it.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: orders
      containers:
        - name: orders
          image: orders:1.0
          ports:
            - name: awa
              containerPort: 7800
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: 8080
          envFrom:
            - secretRef:
                name: orders-database
          env:
            - name: AWA_DISCOVERY_KEYS
              value: database
            - name: AWA_DATA
              value: /var/lib/awa
          volumeMounts:
            - name: awa
              mountPath: /var/lib/awa
      volumes:
        # A container that is restarted in its pod keeps its data and its vote.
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
