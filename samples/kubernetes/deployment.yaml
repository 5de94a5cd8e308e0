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
      # The loss of one host should not take all instances with it. Pods of the former release do not count.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: orders
          matchLabelKeys: [pod-template-hash]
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
          envFrom:
            - secretRef:
                name: orders-database
          env:
            - name: AWA_BIND
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: AWA_DISCOVERY_KEYS
              value: database
            - name: AWA_DATA
              value: /var/lib/awa
          volumeMounts:
            - name: awa
              mountPath: /var/lib/awa
      volumes:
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
