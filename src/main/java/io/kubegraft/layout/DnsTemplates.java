package io.kubegraft.layout;

import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.release.Companion;
import java.util.List;

/// CoreDNS and the node-local cache, under the names that Kubespray gives them.
public record DnsTemplates(Blueprint blueprint) {
  private static final String COREDNS =
      """
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: coredns, namespace: kube-system}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: "system:coredns"}
      rules:
      - {apiGroups: [""], resources: [endpoints, services, pods, namespaces], verbs: [list, watch]}
      - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: "system:coredns"}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:coredns"}
      subjects:
      - {kind: ServiceAccount, name: coredns, namespace: kube-system}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: coredns, namespace: kube-system}
      data:
        Corefile: |
          .:53 {
              errors
              health {
                  lameduck 5s
              }
              ready
              kubernetes @DOMAIN@ in-addr.arpa ip6.arpa {
                  pods insecure
                  fallthrough in-addr.arpa ip6.arpa
              }
              prometheus :9153
              forward . @UPSTREAM@ {
                  max_concurrent 1000
              }
              cache 30
              loop
              reload
              loadbalance
          }
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: coredns
        namespace: kube-system
        labels: {k8s-app: kube-dns, kubernetes.io/name: coredns}
      spec:
        selector: {k8s-app: kube-dns}
        clusterIP: @SERVICE@
        ports:
        - {name: dns, port: 53, protocol: UDP}
        - {name: dns-tcp, port: 53, protocol: TCP}
        - {name: metrics, port: 9153, protocol: TCP}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: coredns, namespace: kube-system}
      spec:
        maxUnavailable: 1
        selector:
          matchLabels: {k8s-app: kube-dns}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: coredns
        namespace: kube-system
        labels: {k8s-app: kube-dns, kubernetes.io/name: coredns}
      spec:
        strategy:
          rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
        selector:
          matchLabels: {k8s-app: kube-dns}
        template:
          metadata:
            labels: {k8s-app: kube-dns}
          spec:
            priorityClassName: system-cluster-critical
            serviceAccountName: coredns
            dnsPolicy: Default
            nodeSelector: {kubernetes.io/os: linux}
            tolerations:
            - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    topologyKey: kubernetes.io/hostname
                    labelSelector:
                      matchLabels: {k8s-app: kube-dns}
            securityContext:
              seccompProfile: {type: RuntimeDefault}
            containers:
            - name: coredns
              image: @COREDNS@
              imagePullPolicy: IfNotPresent
              args: [-conf, /etc/coredns/Corefile]
              resources:
                requests: {cpu: 100m, memory: 70Mi}
                limits: {memory: 300Mi}
              ports:
              - {name: dns, containerPort: 53, protocol: UDP}
              - {name: dns-tcp, containerPort: 53, protocol: TCP}
              - {name: metrics, containerPort: 9153, protocol: TCP}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}
              livenessProbe:
                httpGet: {path: /health, port: 8080}
                timeoutSeconds: 5
                failureThreshold: 10
              readinessProbe:
                httpGet: {path: /ready, port: 8181}
                periodSeconds: 2
                timeoutSeconds: 5
                failureThreshold: 10
              volumeMounts:
              - {name: config-volume, mountPath: /etc/coredns, readOnly: true}
            volumes:
            - name: config-volume
              configMap: {name: coredns}
      """;

  private static final String NODE_CACHE =
      """
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: nodelocaldns, namespace: kube-system}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: nodelocaldns, namespace: kube-system}
      data:
        Corefile: |
          @DOMAIN@:53 in-addr.arpa:53 ip6.arpa:53 {
              errors
              bind @LOCAL@
              cache 30
              reload
              forward . @SERVICE@ {
                  force_tcp
              }
              prometheus :9253
          }
          .:53 {
              errors
              bind @LOCAL@
              cache 30
              reload
              loop
              forward . @UPSTREAM@
              prometheus :9253
              health @LOCAL@:9254
          }
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: nodelocaldns
        namespace: kube-system
        labels: {k8s-app: kube-dns}
      spec:
        selector:
          matchLabels: {k8s-app: node-local-dns}
        template:
          metadata:
            labels: {k8s-app: node-local-dns}
          spec:
            priorityClassName: system-node-critical
            serviceAccountName: nodelocaldns
            hostNetwork: true
            dnsPolicy: Default
            terminationGracePeriodSeconds: 0
            nodeSelector: {kubernetes.io/os: linux}
            tolerations:
            - operator: Exists
            containers:
            - name: node-cache
              image: @NODE_CACHE@
              imagePullPolicy: IfNotPresent
              args: [-localip, "@LOCAL@", -conf, /etc/coredns/Corefile, -upstreamsvc, coredns]
              resources:
                requests: {cpu: 100m, memory: 70Mi}
                limits: {memory: 200Mi}
              securityContext:
                capabilities: {add: [NET_ADMIN]}
              livenessProbe:
                httpGet: {host: "@LOCAL@", path: /health, port: 9254}
                timeoutSeconds: 5
                failureThreshold: 10
              readinessProbe:
                httpGet: {host: "@LOCAL@", path: /health, port: 9254}
                periodSeconds: 2
                timeoutSeconds: 5
                failureThreshold: 10
              volumeMounts:
              - {name: config-volume, mountPath: /etc/coredns}
              - {name: xtables-lock, mountPath: /run/xtables.lock}
            volumes:
            - name: config-volume
              configMap: {name: nodelocaldns}
            - name: xtables-lock
              hostPath: {path: /run/xtables.lock, type: FileOrCreate}
      """;

  /// CoreDNS starts with one replica: a second would land on the same node.
  public String manifest() {
    Settings settings = blueprint.settings();
    List<String> upstream = settings.list(Setting.UPSTREAM_DNS_SERVERS);
    return (COREDNS + (settings.isOn(Setting.ENABLE_NODELOCALDNS) ? NODE_CACHE : ""))
        .replace("@DOMAIN@", settings.text(Setting.DNS_DOMAIN))
        .replace("@UPSTREAM@", upstream.isEmpty() ? "/etc/resolv.conf" : String.join(" ", upstream))
        .replace("@SERVICE@", blueprint.serviceAddress(3))
        .replace("@LOCAL@", settings.text(Setting.NODELOCALDNS_IP))
        .replace(
            "@COREDNS@",
            blueprint.mirrors().name(Images.coreDns(blueprint.version(Companion.COREDNS))))
        .replace("@NODE_CACHE@", blueprint.mirrors().name(Images.NODE_CACHE));
  }
}
