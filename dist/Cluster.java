import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.pubkey.AcceptAllPublickeyAuthenticator;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.apache.sshd.server.shell.ProcessShellFactory;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// `java -cp kubegraft.jar:lib/* Cluster.java FOLDER`: as much of a cluster, on the loopback, as
/// `kubegraft plan` asks for: SSH, an API server, one member of etcd. All of its hosts are this
/// machine, whose scripts find /etc/kubernetes in FOLDER. With it a package learns which classes a
/// plan needs, and shows that it has them. FOLDER/inventory.ini is there as soon as it serves; it
/// ends with its standard input.
void main(String[] arguments) throws Exception {
  Path folder = Path.of(arguments[0]).toAbsolutePath();
  KeyPair key = KeyPairGenerator.getInstance("RSA").generateKeyPair();
  X509Certificate certificate = certificate(key);
  HttpsServer https = https(key, certificate);
  int port = https.getAddress().getPort();
  https.createContext("/", exchange -> answer(exchange, port));
  https.start();

  Path kubernetes = Files.createDirectories(folder.resolve("etc/kubernetes/manifests")).getParent();
  Files.writeString(kubernetes.resolve("certificate"), pem(certificate));
  Files.writeString(kubernetes.resolve("key"), pem(key.getPrivate()));
  Files.writeString(
      kubernetes.resolve("admin.conf"),
      """
      apiVersion: v1
      kind: Config
      current-context: x
      contexts: [{name: x, context: {cluster: c, user: u}}]
      clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}]
      users: [{name: u, user: {client-certificate-data: %2$s, client-key-data: %s}}]
      """
          .formatted(port, base64(pem(certificate)), base64(pem(key.getPrivate()))));
  Files.writeString(
      kubernetes.resolve("manifests/kube-apiserver.yaml"),
      Stream.of(
              "advertise-address=127.0.0.1",
              "secure-port=" + port,
              "etcd-servers=https://127.0.0.1:" + port,
              "etcd-cafile=" + kubernetes + "/certificate",
              "etcd-certfile=" + kubernetes + "/certificate",
              "etcd-keyfile=" + kubernetes + "/key")
          .map(flag -> "    - --" + flag + "\n")
          .collect(Collectors.joining()));

  SshServer ssh = ssh(key, folder);
  try (OutputStream file = Files.newOutputStream(folder.resolve("id"))) {
    OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(key, "", null, file);
  }
  Files.setPosixFilePermissions(
      folder.resolve("id"), PosixFilePermissions.fromString("rw-------"));
  Files.writeString(
      folder.resolve("known_hosts"),
      "[127.0.0.1]:" + ssh.getPort() + " " + PublicKeyEntry.toString(key.getPublic()) + "\n");
  Path inventory = folder.resolve("inventory.new");
  Files.writeString(
      inventory,
      """
      [all:vars]
      ansible_host=127.0.0.1
      ansible_port=%d
      ansible_user=root
      ansible_ssh_private_key_file=%s/id
      ansible_ssh_common_args=-o UserKnownHostsFile=%2$s/known_hosts
      [kube_control_plane]
      k8s-node1 ip=127.0.0.11
      [etcd]
      k8s-node1
      [kube_node]
      k8s-node4 ip=127.0.0.14
      k8s-node6 ip=127.0.0.16
      """
          .formatted(ssh.getPort(), folder));
  Files.move(inventory, folder.resolve("inventory.ini"));
  System.in.transferTo(OutputStream.nullOutputStream());
  System.exit(0);
}

SshServer ssh(KeyPair key, Path folder) throws IOException {
  SshServer ssh = SshServer.setUpDefaultServer();
  ssh.setHost("127.0.0.1");
  ssh.setKeyPairProvider(KeyPairProvider.wrap(key));
  ssh.setPublickeyAuthenticator(AcceptAllPublickeyAuthenticator.INSTANCE);
  ssh.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
  ssh.setCommandFactory((channel, command) ->
      new ProcessShellFactory(rooted(command, folder), "sh").createShell(channel));
  ssh.start();
  return ssh;
}

/// The same command for whoever is not root, with the cluster's files where they lie here, and in a
/// process group of its own, which it may end.
String rooted(String command, Path folder) {
  return command
      .replaceFirst("^exec ", "exec setsid --wait ")
      .replace("$(id -u)", "0")
      .replace(
          "$(printf %b \"$kg_s\")",
          "$(printf %b \"$kg_s\" | sed \"s#/etc/kubernetes#" + folder + "/etc/kubernetes#g\")");
}

void answer(HttpExchange exchange, int port) throws IOException {
  exchange.getRequestBody().readAllBytes();
  String path = exchange.getRequestURI().getPath();
  String etcd = "https://127.0.0.1:" + port;
  String body =
      switch (path.substring(path.lastIndexOf('/') + 1)) {
        case "readyz" -> "ok";
        case "version" -> "{\"major\":\"1\",\"minor\":\"35\",\"gitVersion\":\"v1.35.4\"}";
        case "nodes" -> list("v1", "Node", node("k8s-node1", "control-plane"), node("k8s-node4", "worker"));
        case "daemonsets" -> list("apps/v1", "DaemonSet");
        case "configmaps" -> list("v1", "ConfigMap");
        case "pods" -> list("v1", "Pod", apiServer(port));
        case "kubeadm-config" ->
            """
            {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"kubeadm-config"},"data":{"ClusterConfiguration":
            "{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, kubernetesVersion: v1.35.4, etcd: {external: {endpoints: ['%s']}}}"}}
            """
                .formatted(etcd);
        case "list" ->
            """
            {"members":[{"ID":"1","name":"etcd1","peerURLs":["https://127.0.0.11:2380"],"clientURLs":["%s"]}]}
            """
                .formatted(etcd);
        case "status" ->
            """
            {"header":{"cluster_id":"2","member_id":"1"},"version":"3.6.16","dbSize":"9","leader":"1","raftIndex":"9","raftTerm":"2","raftAppliedIndex":"9"}
            """;
        default -> "";
      };
  byte[] bytes =
      (body.isEmpty()
              ? "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"reason\":\"NotFound\",\"code\":404}"
              : body)
          .getBytes();
  exchange.getResponseHeaders().add("Content-Type", "application/json");
  exchange.sendResponseHeaders(body.isEmpty() ? 404 : 200, bytes.length);
  exchange.getResponseBody().write(bytes);
  exchange.close();
}

String list(String version, String kind, String... items) {
  return "{\"kind\":\"%sList\",\"apiVersion\":\"%s\",\"items\":[%s]}"
      .formatted(kind, version, String.join(",", items));
}

/// @param name ends with its address
String node(String name, String role) {
  return """
  {"metadata":{"name":"%s","creationTimestamp":"2026-12-01T00:00:00Z","labels":{"node-role.kubernetes.io/%s":""}},"spec":{},
   "status":{"addresses":[{"type":"InternalIP","address":"127.0.0.1%s"}],"conditions":[{"type":"Ready","status":"True"}],
             "nodeInfo":{"kubeletVersion":"v1.35.4","containerRuntimeVersion":"containerd://2.2.9","architecture":"amd64"}}}
  """
      .formatted(name, role, name.substring(name.length() - 1));
}

String apiServer(int port) {
  return """
  {"metadata":{"name":"kube-apiserver-k8s-node1","namespace":"kube-system"},
   "spec":{"nodeName":"k8s-node1","containers":[{"name":"kube-apiserver","command":["kube-apiserver",
           "--advertise-address=127.0.0.1","--secure-port=%d","--etcd-servers=https://127.0.0.1:%1$d"]}]},
   "status":{"conditions":[{"type":"Ready","status":"True"}]}}
  """
      .formatted(port);
}

HttpsServer https(KeyPair key, X509Certificate certificate) throws Exception {
  KeyStore store = KeyStore.getInstance("PKCS12");
  store.load(null, null);
  store.setKeyEntry("key", key.getPrivate(), new char[0], new X509Certificate[] {certificate});
  KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
  keys.init(store, new char[0]);
  SSLContext tls = SSLContext.getInstance("TLS");
  tls.init(keys.getKeyManagers(), null, null);
  HttpsServer https =
      HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  https.setHttpsConfigurator(new HttpsConfigurator(tls));
  https.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
  return https;
}

/// Its own CA, for a day, on 127.0.0.1.
X509Certificate certificate(KeyPair key) throws Exception {
  X500Principal name = new X500Principal("CN=kubernetes");
  Instant now = Instant.now();
  return new JcaX509CertificateConverter()
      .getCertificate(
          new JcaX509v3CertificateBuilder(
                  name,
                  BigInteger.ONE,
                  Date.from(now.minus(Duration.ofHours(1))),
                  Date.from(now.plus(Duration.ofDays(1))),
                  name,
                  key.getPublic())
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(
                      new GeneralName[] {
                        new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
                        new GeneralName(GeneralName.dNSName, "localhost")
                      }))
              .build(new JcaContentSignerBuilder("SHA256withRSA").build(key.getPrivate())));
}

String pem(Object what) throws IOException {
  StringWriter text = new StringWriter();
  try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
    writer.writeObject(what);
  }
  return text.toString();
}

String base64(String text) {
  return Base64.getEncoder().encodeToString(text.getBytes());
}
