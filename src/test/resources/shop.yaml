# What the chains and bench/traffic send requests to. The shop needs 4 s to start, and has no PodDisruptionBudget.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      # The chains shrink to one worker.
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists}
      containers:
        - name: web
          image: docker.io/library/busybox:1.35
          command:
            - sh
            - -c
            - trap exit TERM; mkdir /site; hostname >/site/index.html; sleep 4; httpd -f -p 8080 -h /site & wait
          # It must not fail only because the lab's processors are busy.
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, timeoutSeconds: 3, failureThreshold: 10}
          lifecycle:
            preStop: {exec: {command: [sleep, "3"]}}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector: {app: shop}
  ports:
    - {port: 8080, nodePort: 30080}
---
apiVersion: v1
kind: Service
metadata:
  name: dns-node-port
  namespace: kube-system
spec:
  type: NodePort
  selector: {k8s-app: kube-dns}
  ports:
    - {port: 53, protocol: UDP, nodePort: 30053}
