# A pod on every node that is not in the host's network, as a log shipper is. It serves its node's name on port 8080.
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: log-agent, namespace: kube-system}
spec:
  selector:
    matchLabels: {app: log-agent}
  template:
    metadata:
      labels: {app: log-agent}
    spec:
      terminationGracePeriodSeconds: 1
      tolerations:
      - operator: Exists
      containers:
      - name: log-agent
        image: docker.io/library/busybox:1.35
        imagePullPolicy: IfNotPresent
        command: [sh, -c, 'mkdir /www; echo "$NODE_NAME" >/www/index.html; exec httpd -f -p 8080 -h /www']
        env:
        - name: NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        volumeMounts:
        - {name: logs, mountPath: /var/log, readOnly: true}
      volumes:
      - {name: logs, hostPath: {path: /var/log}}
