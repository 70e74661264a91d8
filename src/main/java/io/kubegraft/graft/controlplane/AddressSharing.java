package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.graft.controlplane.FrontFiles.Wanted;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.observe.front.HaproxyConfig;
import io.kubegraft.observe.front.HostAddress;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.plan.step.ControlPlaneAction.ShareAddress;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Sets up haproxy, keepalived or kube-vip on a new control plane, as its donor has them.
///
/// 1. haproxy starts, and must reach every API server.
/// 2. Before keepalived starts, the host must hear from the one that has the virtual address:
///    otherwise it would take it, too.
/// 3. It is watched for some seconds. If two hosts have the address after all, keepalived is
///    stopped here at once.
/// 4. keepalived itself must say that it has its peers, and could take the address over.
public final class AddressSharing implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration REACH_LIMIT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private static final int NOTHING_HEARD = 1;
  private static final int LOOKS = 16;

  private final Host newcomer;
  private final List<Host> others;
  private final ShareAddress action;
  private final FrontFiles files;

  /// @param others control planes that may have the address
  public AddressSharing(Host donor, Host newcomer, List<Host> others, ShareAddress action) {
    this.newcomer = newcomer;
    this.others = List.copyOf(others);
    this.action = action;
    this.files = new FrontFiles(donor, newcomer, action);
  }

  @Override
  public boolean check() {
    return files.wanted().stream().allMatch(file -> file.isOn(newcomer))
        && stopped().isEmpty()
        && !isTaken()
        && (!has(ApiFront.KEEPALIVED) || unable().isEmpty());
  }

  @Override
  public String act(Progress progress) {
    List<Wanted> wanted = files.wanted();
    if (has(ApiFront.KEEPALIVED) && Processes.runs(newcomer, ApiFront.KEEPALIVED)) {
      FrontProbe.of(newcomer).keepalived().ifPresent(this::demandNoOtherInstance);
    }
    progress.at("writing the configuration");
    wanted.stream().filter(file -> !file.isManifest()).forEach(this::write);
    if (has(ApiFront.HAPROXY)) {
      bindElsewhere();
      progress.at("starting haproxy");
      start(ApiFront.HAPROXY, wanted);
      awaitServers(progress);
    }
    if (has(ApiFront.KEEPALIVED)) {
      KeepalivedConfig config = KeepalivedUpdate.config(newcomer, action.addresses());
      demandNoOtherInstance(config);
      progress.at("listening for the host that holds the virtual IP");
      demandHeard(config);
      progress.at("starting keepalived");
      start(ApiFront.KEEPALIVED, wanted);
      progress.at("checking that only one host holds the virtual IP");
      watch(config.interval(action.addresses()), progress);
      progress.at("checking that keepalived could take over the virtual IP");
      awaitAble(progress);
    }
    if (has(ApiFront.KUBE_VIP)) {
      start(ApiFront.KUBE_VIP, wanted);
    }
    return String.join(" and ", action.parts()) + " set up as on " + action.donor();
  }

  private boolean has(String part) {
    return action.parts().contains(part);
  }

  private void demandNoOtherInstance(KeepalivedConfig config) {
    if (config.hasOtherThan(action.addresses())) {
      throw new StepException(
          Code.VIRTUAL_ADDRESS,
          "%s: its keepalived has an instance for an address other than %s, in %s; it was left unchanged"
              .formatted(
                  newcomer.name(), addresses(), String.join(" or ", config.texts().keySet())),
          Next.words(
                  "remove that instance on "
                      + newcomer.name()
                      + ", and restore it after the host is added")
              .thenApply());
    }
  }

  private void write(Wanted file) {
    if (file.isOn(newcomer)) {
      return;
    }
    if (newcomer.read(file.path()).isPresent()) {
      // A kubelet takes whatever lies among the manifests for a pod.
      new ManagedFile(newcomer, file.path(), Code.PROXY)
          .backUpAs(file.path().replace("/etc/kubernetes/manifests/", "/etc/kubernetes/"));
    }
    file.write(newcomer);
  }

  /// A static pod's manifest starts it; else it is a service of the host.
  private void start(String part, List<Wanted> wanted) {
    List<Wanted> manifests =
        wanted.stream()
            .filter(Wanted::isManifest)
            .filter(file -> file.path().contains("/" + part + ".y"))
            .toList();
    manifests.forEach(this::write);
    if (manifests.isEmpty()) {
      newcomer.must(
          "# start %1$s\nsystemctl --quiet enable %1$s.service && systemctl restart %1$s.service"
              .formatted(part),
          LIMIT);
    }
  }

  /// haproxy may listen at the virtual address, also while another host has it.
  private void bindElsewhere() {
    String setting = "net.ipv4.ip_nonlocal_bind";
    if (others.stream()
        .anyMatch(host ->
            host.must("# read a kernel setting\nsysctl -n " + setting, LIMIT)
                .strip()
                .equals("1"))) {
      newcomer.must(
          """
          # let haproxy listen at an address of another host
          echo '%1$s = 1' >/etc/sysctl.d/90-haproxy.conf && sysctl -q -w %1$s=1
          """
              .formatted(setting),
          LIMIT);
    }
  }

  /// Which files a haproxy reads is in its unit, which is the host's own.
  private void awaitServers(Progress progress) {
    HaproxyConfig config = HaproxyUpdate.config(newcomer);
    if (!config.isOfTheApi(action.servers()) && files.donorLeadsToServers()) {
      throw new StepException(
          Code.PROXY,
          "%s: its haproxy reads only %s, and the API's backend is in another file"
              .formatted(newcomer.name(), String.join(", ", config.texts().keySet())),
          Next.on(action.donor(), "systemctl status haproxy")
              .as("shows its -f options; give haproxy on " + newcomer.name() + " the same")
              .thenApply());
    }
    HaproxyUpdate.await(newcomer, config, action.servers(), progress);
  }

  private void demandHeard(KeepalivedConfig config) {
    Optional<Host> holder = others.stream().filter(this::hasAddress).findFirst();
    // VRRP of IPv6 is not listened for: the watch afterwards has to do.
    if (holder.isEmpty()
        || hasAddress(newcomer)
        || action.addresses().stream().allMatch(address -> address.contains(":"))) {
      return;
    }
    String own = config.link(action.addresses()).orElse("");
    int interval = config.interval(action.addresses());
    if (newcomer
            .run(
                Script.of("listen for VRRP", "graft/controlplane/vrrp-heard.sh")
                    .arguments(
                        List.of(own, String.join(",", ownAddresses(holder.get())), "" + interval)),
                LIMIT.multipliedBy(interval))
            .exit()
        == NOTHING_HEARD) {
      throw new StepException(
          Code.VIRTUAL_ADDRESS,
          newcomer.name()
              + ": no VRRP traffic from the other control planes arrives here, so two hosts would hold "
              + addresses()
              + "; keepalived was not started",
          Next.words(
                  "allow VRRP (IP protocol 112, multicast 224.0.0.18) between the control planes, in"
                      + " firewalls and switches")
              .thenApply());
    }
  }

  private List<String> ownAddresses(Host host) {
    return HostAddress.of(host).stream()
        .map(HostAddress::address)
        .filter(address -> !address.contains(":") && !action.addresses().contains(address))
        .toList();
  }

  /// Whether two hosts have the address.
  private boolean isTaken() {
    return hasAddress(newcomer) && others.stream().anyMatch(this::hasAddress);
  }

  /// A backup takes over after three missed messages, `interval` seconds apart. One in a pod starts
  /// later.
  private void watch(int interval, Progress progress) {
    new Waiting(REACH_LIMIT, PAUSE, progress)
        .until(
            () ->
                Processes.runs(newcomer, ApiFront.KEEPALIVED)
                    ? Optional.empty()
                    : Optional.of(newcomer.name() + ": keepalived is not running yet"),
            Code.VIRTUAL_ADDRESS,
            Next.on(newcomer.name(), "journalctl -n 20 -u keepalived"));
    for (int look = 0; look < LOOKS * interval; look++) {
      if (isTaken()) {
        stopKeepalived();
        throw new StepException(
            Code.VIRTUAL_ADDRESS,
            newcomer.name()
                + ": it took "
                + addresses()
                + " while another control plane holds it; keepalived was stopped here",
            Next.words(
                    "allow VRRP (IP protocol 112) through the firewall of "
                        + newcomer.name()
                        + ", and compare keepalived's configuration with the others'")
                .then(Next.on(newcomer.name(), "journalctl -n 20 -u keepalived"))
                .thenApply());
      }
      Waiting.pause(PAUSE, newcomer.name() + ": interrupted", Next.apply());
    }
  }

  private void awaitAble(Progress progress) {
    Next next = new RunningKeepalived(newcomer).next();
    new Waiting(REACH_LIMIT, PAUSE, progress)
        .stillMissing(this::unable, next)
        .ifPresent(why -> {
          stopKeepalived();
          throw new StepException(Code.VIRTUAL_ADDRESS, why + "; it was stopped here", next);
        });
  }

  private Optional<String> unable() {
    return new RunningKeepalived(newcomer)
        .lack(action.addresses(), action.peers(), List.of(), true);
  }

  private void stopKeepalived() {
    newcomer.must(
        "# stop keepalived\nsystemctl disable --now keepalived.service 2>/dev/null;"
            + " rm -f /etc/kubernetes/manifests/keepalived.y*ml",
        LIMIT);
  }

  private boolean hasAddress(Host host) {
    return HostAddress.of(host).stream()
        .anyMatch(it -> HostAddress.isAmong(it.address(), action.addresses()));
  }

  private String addresses() {
    return String.join(", ", action.addresses());
  }

  /// Services that don't run, or would not after a reboot.
  private List<String> stopped() {
    return action.parts().stream()
        .filter(part ->
            !newcomer
                .run(
                    """
                    # look whether it runs
                    for f in /etc/kubernetes/manifests/%1$s.y*ml; do [ ! -e "$f" ] || exit 0; done
                    systemctl is-active --quiet %1$s.service && systemctl is-enabled --quiet %1$s.service
                    """
                        .formatted(part),
                    LIMIT)
                .ok())
        .toList();
  }

  @Override
  public void verify(Progress progress) {
    Optional<String> left =
        stopped().stream()
            .findFirst()
            .or(() ->
                files.wanted().stream()
                    .filter(file -> !file.isOn(newcomer))
                    .map(Wanted::path)
                    .findFirst());
    if (left.isPresent()) {
      throw new StepException(
          Code.VIRTUAL_ADDRESS,
          newcomer.name() + ": " + left.get() + " differs from what was just configured",
          Next.on(newcomer.name(), "systemctl status haproxy keepalived"));
    }
  }
}
