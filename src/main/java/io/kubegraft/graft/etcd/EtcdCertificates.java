package io.kubegraft.graft.etcd;

import io.kubegraft.graft.copy.Copy;
import io.kubegraft.graft.copy.Owners;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.EtcdAction.Certificates;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Key pairs for one host, signed by the cluster's etcd CA where its key lies.
///
/// 1. On the signer's host openssl makes the pairs that are missing there, in a folder of their own
///    beside the others, and moves them into place only when both halves are good. A folder that a
///    killed run has left is cleared by the next. What is there keeps its bytes: also a `member-`
///    certificate that can't serve (it names too little, because Kubespray made it for another
///    shape of the cluster) is kept, under its name with `.old` and the time.
/// 2. They stay there too: a later Kubespray run expects every member's on the first etcd host.
/// 3. `ca.pem`, the pairs and, for a member, `ca-key.pem` go to the new host in one stream through
///    memory, with owners and modes as they have them on the signer; again into a folder of their
///    own first. What is there already is not written over; what is there and differs is an error,
///    unless it is a good pair of the same CA.
///
/// A key is never an argument, never printed, never on the machine that kubegraft runs on.
public final class EtcdCertificates implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /// Harmless in a shell's word, in a file's name and in openssl's configuration.
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.:-]*|::[0-9a-f:]*");

  /// Owner, group and mode of the folder and of what will be sent.
  private static final String OWNERS =
      """
      cd "$folder"
      stat -c '%U %G %a' .
      for f in $files; do stat -L -c '%U %G' "$f"; done
      """;

  private final Host signer;
  private final Host newcomer;
  private final Certificates action;

  public EtcdCertificates(Host signer, Host newcomer, Certificates action) {
    Stream.of(
            action.pairs(),
            action.dnsNames(),
            action.addresses(),
            action.links().keySet(),
            action.links().values())
        .flatMap(Collection::stream)
        .filter(word -> !NAME.matcher(word).matches())
        .findFirst()
        .ifPresent(word -> {
          throw new IllegalArgumentException("no name for a certificate: " + word);
        });
    this.signer = signer;
    this.newcomer = newcomer;
    this.action = action;
  }

  @Override
  public boolean check() {
    return missing().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    progress.at("signing certificates on " + signer.name());
    List<String> made = sign();
    progress.at("copying certificates");
    bring();
    link();
    return made.isEmpty()
        ? "all were signed already; copied from " + signer.name()
        : "signed " + String.join(", ", made);
  }

  @Override
  public void verify(Progress progress) {
    List<String> missing = missing();
    if (!missing.isEmpty()) {
      throw new StepException(
          Code.ETCD_CERTIFICATES,
          newcomer.name() + ": etcd certificates are not valid:\n  " + String.join("\n  ", missing),
          Next.on(newcomer.name(), "ls -l " + action.folder())
              .then(Next.on(signer.name(), "ls -l " + action.folder())));
    }
  }

  /// What is not there or not good, one a line.
  private List<String> missing() {
    Script script =
        script("check the etcd certificates")
            .file("graft/etcd/certificates-check.sh")
            .then(
                action.withCaKey()
                    ? "[ -s \"$folder/ca-key.pem\" ] || echo 'ca-key.pem: missing'"
                    : "")
            .then(linkTests());
    List<String> missing = new ArrayList<>(newcomer.must(script, LIMIT).lines().toList());
    if (missing.isEmpty() && !ca(signer).equals(ca(newcomer))) {
      missing.add("ca.pem: differs from the one on " + signer.name());
    }
    if (missing.isEmpty()
        && !signer.run(script("check for old files").then("[ ! -e \"$aside\" ]"), LIMIT).ok()) {
      missing.add("an interrupted run left files on " + signer.name());
    }
    return missing;
  }

  private Optional<String> ca(Host host) {
    return host.must("sha256sum < " + Shell.quote(action.folder() + "/ca.pem"), LIMIT)
        .lines()
        .findFirst();
  }

  private List<String> sign() {
    Output output =
        signer.run(
            script("sign etcd certificates")
                .with("config", config())
                .file("graft/etcd/certificates-sign.sh"),
            LIMIT);
    if (output.exit() == 3) {
      throw new StepException(
          Code.ETCD_CERTIFICATES,
          signer.name() + ": " + output.tail(),
          Next.on(signer.name(), "ls -l " + action.folder())
              .as("rename the certificate and its key if nothing uses them")
              .thenApply());
    }
    if (!output.ok()) {
      throw new StepException(
          Code.ETCD_CERTIFICATES,
          "%s: signing etcd certificates for %s failed\n%s"
              .formatted(signer.name(), newcomer.name(), output.tail()),
          Next.words("fix what it reports on " + signer.name()).thenApply());
    }
    return output.stdout().lines().map(line -> line.substring("made ".length())).toList();
  }

  private void bring() {
    List<String[]> owners =
        signer
            .must(script("read owners").then("set -eu").then(OWNERS), LIMIT)
            .lines()
            .map(line -> line.split(" "))
            .toList();
    Owners.make(
        signer,
        newcomer,
        owners.stream().map(owner -> owner[0]).toList(),
        owners.stream().map(owner -> owner[1]).toList());
    try {
      Copy.between(
          signer,
          "# send etcd certificates\nexec tar -C %s -h -cf - %s"
              .formatted(Shell.quote(action.folder()), Shell.words(files())),
          newcomer,
          receiving(owners.getFirst()).text(),
          _ -> {});
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.COMMAND || !e.host().equals(newcomer.name())) {
        throw e;
      }
      throw new StepException(
          Code.ETCD_CERTIFICATES,
          newcomer.name() + ": the etcd certificates can't be installed: " + e.getMessage(),
          Next.on(newcomer.name(), "mv %1$s %1$s.$(date +%%F-%%H%%M%%S)".formatted(action.folder()))
              .as("if they belong to another cluster")
              .thenApply(),
          e);
    }
  }

  /// @param folder owner, group and mode
  private Script receiving(String[] folder) {
    return script("receive etcd certificates")
        .with("owner", folder[0])
        .with("group", folder[1])
        .with("mode", folder[2])
        .file("graft/etcd/certificates-receive.sh");
  }

  private void link() {
    StringBuilder script =
        new StringBuilder(
            "# link etcd certificates\nset -eu\ncd " + Shell.quote(action.folder()) + "\n");
    links()
        .forEach(link ->
            script.append(
                "[ -e %1$s ] || [ -L %1$s ] || ln -s %2$s %1$s\n"
                    .formatted(Shell.quote(link.name()), Shell.quote(link.target()))));
    newcomer.must(script.toString(), LIMIT);
  }

  private String linkTests() {
    StringBuilder script = new StringBuilder();
    links()
        .forEach(link ->
            script.append(
                "[ -e \"$folder/\"%1$s ] || echo %1$s': broken link'\n"
                    .formatted(Shell.quote(link.name()))));
    return script.toString();
  }

  private List<Link> links() {
    return action.links().entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .flatMap(entry ->
            Stream.of(".pem", "-key.pem")
                .map(ending -> new Link(entry.getKey() + ending, entry.getValue() + ending)))
        .toList();
  }

  private record Link(String name, String target) {}

  private List<String> files() {
    List<String> files = new ArrayList<>(List.of("ca.pem"));
    if (action.withCaKey()) {
      files.add("ca-key.pem");
    }
    action.pairs().forEach(pair -> files.addAll(List.of(pair + ".pem", pair + "-key.pem")));
    return files;
  }

  private Script script(String title) {
    return Script.of(title)
        .with("folder", action.folder())
        .with("aside", action.folder() + "/.kubegraft." + newcomer.name())
        .with("pairs", String.join(" ", action.pairs()))
        .with("dns", String.join(" ", action.dnsNames()))
        .with("addresses", String.join(" ", action.addresses()))
        .with("files", String.join(" ", files()));
  }

  /// As Kubespray's openssl.conf has it.
  private String config() {
    StringBuilder text =
        new StringBuilder(
            """
            [req]
            req_extensions = v3_req
            distinguished_name = req_distinguished_name
            [req_distinguished_name]
            [v3_req]
            basicConstraints = CA:FALSE
            keyUsage = nonRepudiation, digitalSignature, keyEncipherment
            subjectAltName = @alt_names
            [ssl_client]
            extendedKeyUsage = clientAuth, serverAuth
            basicConstraints = CA:FALSE
            subjectKeyIdentifier = hash
            authorityKeyIdentifier = keyid,issuer
            subjectAltName = @alt_names
            [alt_names]
            """);
    int number = 1;
    for (String name : new LinkedHashSet<>(action.dnsNames())) {
      text.append("DNS.").append(number++).append(" = ").append(name).append('\n');
    }
    number = 1;
    for (String address : new LinkedHashSet<>(action.addresses())) {
      text.append("IP.").append(number++).append(" = ").append(address).append('\n');
    }
    return text.toString();
  }
}
