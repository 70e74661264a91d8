version: 0.1
log: {level: warn}
storage:
  filesystem: {rootdirectory: registry}
  maintenance:
    readonly: {enabled: true}
    uploadpurging: {enabled: false}
http:
  addr: 10.200.70.1:5000
  tls: {certificate: tls/registry.crt, key: tls/registry.key}
