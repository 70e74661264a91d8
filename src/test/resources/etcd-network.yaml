# Stands in for Calico with its data in etcd: the same names, settings and host directory.
apiVersion: v1
kind: ConfigMap
metadata: {name: calico-config, namespace: kube-system}
data: {etcd_endpoints: "https://10.200.70.11:2379"}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: calico-node, namespace: kube-system}
spec:
  selector: {matchLabels: {app: etcd-network}}
  updateStrategy: {rollingUpdate: {maxUnavailable: 50%}}
  template:
    metadata: {labels: {app: etcd-network}}
    spec:
      hostNetwork: true
      terminationGracePeriodSeconds: 0
      tolerations: [{operator: Exists}]
      containers:
        - name: agent
          image: docker.io/library/busybox:1.35
          command: [sh, -c, "test -s /certs/key.pem && exec sleep 86400"]
          env:
            - name: ETCD_ENDPOINTS
              valueFrom: {configMapKeyRef: {name: calico-config, key: etcd_endpoints}}
          volumeMounts: [{name: certs, mountPath: /certs}]
      volumes: [{name: certs, hostPath: {path: /etc/calico/certs}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: calico-kube-controllers, namespace: kube-system}
spec:
  replicas: 0
  selector: {matchLabels: {app: etcd-network-controller}}
  template:
    metadata: {labels: {app: etcd-network-controller}}
    spec:
      containers:
        - name: controller
          image: docker.io/library/busybox:1.35
          env: [{name: ETCD_ENDPOINTS, value: "https://10.200.70.11:2379"}]
