  - name: encryption-provider-config
    value: "/etc/kubernetes/ssl/secrets_encryption.yaml"
  - name: audit-policy-file
    value: "/etc/kubernetes/audit-policy/apiserver-audit-policy.yaml"
  - name: audit-log-path
    value: "/var/log/audit/kube-apiserver-audit.log"
  - name: audit-log-maxage
    value: "30"
  - name: audit-log-maxbackup
    value: "10"
  - name: audit-log-maxsize
    value: "100"
