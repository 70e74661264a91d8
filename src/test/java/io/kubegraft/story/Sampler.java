package io.kubegraft.story;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.FileInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A client of the cluster, in a process of its own inside the lab's network. Five times a second
/// it asks an API server whether it is ready (another one if the first doesn't answer), etcd for
/// its members, and every voter whether it is healthy. One line for each sample: `MILLIS API
/// HEALTHY-VOTERS VOTERS CLUSTER-IDS`.
///
/// Started with the folder that holds `client.p12` (etcd's client certificate) and `cas.pem`.
final class Sampler {
  private static final Duration PERIOD = Duration.ofMillis(200);

  /// Until somebody is there, and until they answer: a machine may be busy, and being slow is no
  /// failure.
  private static final Duration PATIENCE = Duration.ofMillis(1500);

  private static final Duration ANSWER = Duration.ofSeconds(6);

  /// Much longer than a leader needs to hand over, and much shorter than it takes (5 s) until the
  /// others notice that they have lost one.
  private static final Duration HANDOVER = Duration.ofSeconds(1);

  private static final char[] PASSWORD = "stories".toCharArray();
  private static final Pattern CLUSTER = Pattern.compile("\"cluster_id\":\"([0-9]+)\"");
  private static final ObjectMapper JSON = new ObjectMapper();

  /// Where control planes and etcd members may come to be.
  private static final List<String> ADDRESSES =
      List.of("10.200.70.11", "10.200.70.12", "10.200.70.13", "10.200.70.16");

  private final HttpClient client;

  private Sampler(HttpClient client) {
    this.client = client;
  }

  public static void main(String[] args) throws Exception {
    HttpClient client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(tls(args[0]))
            .connectTimeout(PATIENCE)
            .build();
    new Sampler(client).run();
  }

  private static SSLContext tls(String folder) throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store(folder + "/client.p12"), PASSWORD);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(authorities(folder + "/cas.pem"));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), new SecureRandom());
    return context;
  }

  private static KeyStore store(String file) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (FileInputStream in = new FileInputStream(file)) {
      store.load(in, PASSWORD);
    }
    return store;
  }

  private static KeyStore authorities(String file) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (FileInputStream in = new FileInputStream(file)) {
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca" + store.size(), ca);
      }
    }
    return store;
  }

  private void run() throws InterruptedException {
    long next = System.nanoTime();
    while (!System.out.checkError()) {
      System.out.println(System.currentTimeMillis() + "\t" + api() + "\t" + etcd());
      next += PERIOD.toNanos();
      long left = next - System.nanoTime();
      if (left > 0) {
        Thread.sleep(Duration.ofNanos(left));
      } else {
        next = System.nanoTime();
      }
    }
  }

  /// The first API server that is ready; what each said if none is.
  private String api() throws InterruptedException {
    List<String> answers = new ArrayList<>();
    for (String address : ADDRESSES) {
      String answer = get("https://" + address + ":6443/readyz");
      if (answer.equals("200 ok")) {
        return answer;
      }
      answers.add(answer);
    }
    return String.join("; ", answers);
  }

  /// A member that is removed while it is asked is no voter that isn't healthy: where some are not,
  /// the list is read again, and if it is another one its members are asked.
  ///
  /// While leadership moves, members that run say for a moment that they have no leader. So where
  /// all voters answer they are asked again; if one doesn't, it counts at once.
  private String etcd() throws InterruptedException {
    Set<String> clusters = new TreeSet<>();
    JsonNode members = members(clusters);
    long end = System.nanoTime() + HANDOVER.toNanos();
    while (true) {
      List<String> voters = voters(members);
      int answering = 0;
      int healthy = 0;
      for (String url : voters) {
        String health = url.isEmpty() ? "" : get(url + "/health");
        answering += health.contains("\"health\":") ? 1 : 0;
        healthy += health.contains("\"health\":\"true\"") ? 1 : 0;
      }
      boolean all = healthy == voters.size();
      boolean handover = !all && answering == voters.size() && System.nanoTime() < end;
      JsonNode after = all ? members : members(clusters);
      if (!handover && after.equals(members)) {
        return healthy + "\t" + voters.size() + "\t" + String.join(",", clusters);
      }
      members = after;
    }
  }

  /// As the first member tells that answers.
  private JsonNode members(Set<String> clusters) throws InterruptedException {
    JsonNode members = JSON.createArrayNode();
    for (String address : ADDRESSES) {
      String answer = post("https://" + address + ":2379/v3/cluster/member/list");
      Matcher cluster = CLUSTER.matcher(answer);
      if (cluster.find()) {
        clusters.add(cluster.group(1));
        if (members.isEmpty()) {
          members = parse(answer.substring(answer.indexOf('{'))).path("members");
        }
      }
    }
    return members;
  }

  /// Their client URLs; one that has not started yet has none.
  private static List<String> voters(JsonNode members) {
    List<String> urls = new ArrayList<>();
    for (JsonNode member : members) {
      if (!member.path("isLearner").asBoolean()) {
        urls.add(member.path("clientURLs").path(0).asText());
      }
    }
    return urls;
  }

  private static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
      throw new IllegalStateException("no JSON: " + json, e);
    }
  }

  private String get(String uri) throws InterruptedException {
    return ask(HttpRequest.newBuilder(URI.create(uri)).timeout(ANSWER).GET().build());
  }

  private String post(String uri) throws InterruptedException {
    return ask(
        HttpRequest.newBuilder(URI.create(uri))
            .timeout(ANSWER)
            .POST(HttpRequest.BodyPublishers.ofString("{}"))
            .build());
  }

  private String ask(HttpRequest request) throws InterruptedException {
    try {
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() + " " + answer.body().replaceAll("\\s+", " ");
    } catch (java.io.IOException e) {
      return e.toString().replaceAll("\\s+", " ");
    }
  }
}
