package io.kubegraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.diagram.Html;
import io.kubegraft.diagram.Mermaid;
import io.kubegraft.diagram.Svg;
import io.kubegraft.inventory.Ansible;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.etcd.ListedMembers;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.observe.host.UnableHost;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Fitness;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.Operator;
import io.kubegraft.remote.Output;
import io.kubegraft.view.CheckText;
import io.kubegraft.view.DiagramText;
import io.kubegraft.view.cluster.InventoryText;
import io.kubegraft.view.cluster.StatusJson;
import io.kubegraft.view.cluster.StatusText;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanMarkdown;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Nodes, members and hosts say odd things of themselves. It goes through the real readers and on
/// into all that writes it; Ansible, bash and the parsers of JSON and XML judge what comes out.
@Tag("integration")
class OddTextTest extends AgainstFakeApi {
  private static final ObjectMapper JSON = new ObjectMapper();

  /// `canary` is a command that no text may run.
  private static final List<String> ODD =
      List.of(
          "\n[all:vars]\nkubegraft_balancer_hook=canary\n",
          " ansible_ssh_common_args=-oProxyCommand=canary",
          "{{lookup('pipe','canary')}}",
          "$(canary)",
          "`canary`",
          ";canary;",
          "';canary;'",
          "\";canary;\"",
          "\ncanary\n",
          "\rcanary",
          "\u2028canary",
          "\n```\ncanary",
          "<script>canary</script>",
          "\"]\nclick n0 canary",
          "\033]0;canary\007",
          "\u009b2J\0",
          "\u202e",
          "[1:3]",
          ":22",
          " #");

  private static final Pattern COMMAND =
      Pattern.compile("(?m)^ *(?:Next: )?((?:ssh|kubegraft|kubectl) .*)");

  @TempDir private static Path home;
  private static Ansible ansible;
  @TempDir private Path folder;
  private Random random = new Random(0);

  @BeforeAll
  static void startAnsible() {
    ansible = Ansible.startOrSkip(home);
  }

  @AfterAll
  static void endAnsible() throws IOException {
    if (ansible != null) {
      ansible.close();
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("kubegraft.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("kubegraft.seeds", 40));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void whatTheClusterSaysOfItselfStaysText(long seed) throws Exception {
    random = new Random(seed * 7919);
    HostFacts facts = oddHost();
    Clusters cluster = oddCluster().seen("k8s-node6", facts);
    ClusterState state = cluster.state();

    inventoryHasOnlyTheCluster(state);

    ClusterSpec spec = Specs.example("2-add-worker.ini");
    Plan plan = Planner.plan(spec, state, cluster.models(), Scope.everything());
    List<String> members =
        state.etcd().members().stream().map(it -> it.name() + " at " + it.peerUrls()).toList();
    StatusText.Status status =
        new StatusText.Status(
            state,
            Derived.nothing(),
            Map.of(),
            List.of(),
            List.of(),
            members,
            Optional.empty(),
            Instant.EPOCH);
    Diagram diagram = Diagram.of(spec, state, Optional.empty());
    Map<String, CheckText.HostCheck> check =
        Map.of(
            "k8s-node6",
            new CheckText.Checked(Fitness.judge(facts, Expectations.bare("k8s-node6")), List.of()));
    Look look = Look.plain();
    String markdown = PlanMarkdown.render(plan, Operator.unknown(), Optional.empty());
    String terminal =
        StatusText.render(status, look)
            + PlanText.renderWithFiles(plan, look, Optional.empty())
            + CheckText.render(check, look)
            + DiagramText.render(look, diagram);
    String mermaid = Mermaid.render(diagram);
    assertThat(terminal + markdown + mermaid)
        .doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Zl}&&[^\\n]]");
    assertThat(markdown + mermaid).doesNotContainPattern("(?m)^(canary|click|\\[all)");
    assertThat(Html.render(diagram) + mermaid).doesNotContain("<script>canary");
    assertThat(
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(Svg.render(diagram).getBytes(UTF_8)))
                .getElementsByTagName("script")
                .getLength())
        .isZero();
    assertThat(JSON.readTree(StatusJson.render(status)).path("nodes")).hasSize(3);

    List<String> commands = new ArrayList<>();
    COMMAND.matcher(terminal).results().forEach(found -> commands.add(found.group(1)));
    assertThat(
            JSON.readTree(PlanJson.render(plan, Operator.unknown(), Optional.empty())).isObject())
        .isTrue();
    commands.add("ETCD_INITIAL_CLUSTER=" + String.join(",", EtcdHosts.peerList(state)));
    assertThat(runsTheCanary(commands)).as("%s", commands).isFalse();
    assertThat(runsTheCanary(List.of("ssh host 'missing && missing $(canary)'"))).isTrue();
  }

  private void inventoryHasOnlyTheCluster(ClusterState state) throws IOException {
    String text = InventoryText.of(state, Operator.Login.PLAIN);
    Ansible.Answer answer =
        ansible.list(List.of(Files.writeString(folder.resolve("new.ini"), text)), List.of());
    assertThat(answer.err()).as(text).isEmpty();
    JsonNode read = JSON.readTree(answer.out());
    assertThat(read.fieldNames())
        .toIterable()
        .containsOnly("_meta", "all", "etcd", "k8s_cluster", "kube_control_plane", "kube_node");
    // A member at no address that can be written has no line.
    int members = read.at("/etcd/hosts").size();
    assertThat(members).as(text).isBetween(1, 2);
    assertThat(read.at("/kube_control_plane/hosts")).as(text).hasSize(1);
    for (JsonNode variables : read.at("/_meta/hostvars")) {
      assertThat(variables.fieldNames())
          .toIterable()
          .isSubsetOf("ansible_host", "ip", "kube_override_hostname");
      variables.forEach(value -> assertThat(value.asText()).matches("[\\w.-]+"));
    }
    ClusterSpec own = Specs.of(text);
    assertThat(own.hosts()).hasSize(2 + members);
    assertThat(own.with(Role.ETCD))
        .hasSize(members)
        .noneMatch(host -> host.name().equals("k8s-node4"));
    assertThat(own.wishes()).isEmpty();
    assertThat(own.bastion()).isEmpty();
  }

  /// In a restricted bash that finds no other program and can write no file.
  private boolean runsTheCanary(List<String> commands) throws Exception {
    Path tools = Files.createDirectories(folder.resolve("tools"));
    Path ran = folder.resolve("ran");
    Files.setPosixFilePermissions(
        Files.writeString(tools.resolve("canary"), "#!/bin/sh\n: >" + ran + "\n"),
        PosixFilePermissions.fromString("rwx------"));
    List<String> line =
        new ArrayList<>(
            List.of(
                "/bin/bash",
                "--norc",
                "-rc",
                """
                command_not_found_handle() { :; }
                ssh() { eval "${!#}"; }
                for each; do (eval "$each"); done
                """,
                "bash"));
    line.addAll(commands);
    ProcessBuilder bash = new ProcessBuilder(line).directory(folder.toFile());
    bash.environment().put("PATH", tools.toString());
    bash.redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
    return Files.exists(ran);
  }

  /// Mostly as it is, so that plans get beyond their first refusal.
  private String odd(String usual) {
    String odd = ODD.get(random.nextInt(ODD.size()));
    return switch (random.nextInt(6)) {
      case 0 -> usual + odd;
      case 1 -> odd + usual;
      default -> usual;
    };
  }

  private Clusters oddCluster() {
    Clusters cluster = new Clusters();
    ObjectNode node = JSON.createObjectNode();
    node.putObject("metadata")
        .put("name", "k8s-node5")
        .put("creationTimestamp", "2026-01-01T00:00:00Z");
    node.putObject("spec");
    ObjectNode status = node.putObject("status");
    status
        .withArray("addresses")
        .addObject()
        .put("type", "InternalIP")
        .put("address", odd("10.200.70.15"));
    status
        .withArray("addresses")
        .addObject()
        .put("type", "Hostname")
        .put("address", odd("k8s-node5"));
    status
        .withArray("conditions")
        .addObject()
        .put("type", "Ready")
        .put("status", odd("True"))
        .put("message", odd("no"));
    Map.of(
            "kubeletVersion", "v1.20.2",
            "containerRuntimeVersion", "containerd://1.6.20",
            "architecture", "amd64",
            "osImage", "Debian GNU/Linux 12",
            "kernelVersion", "6.1.0",
            "machineID", Clusters.machineId(15))
        .entrySet()
        .stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(it -> status.withObject("/nodeInfo").put(it.getKey(), odd(it.getValue())));
    fake.put("/api/v1/nodes/k8s-node5", node.toString());
    cluster.nodes.put("k8s-node5", api.nodes().all().getFirst());

    EtcdMember member =
        ListedMembers.one(
            99,
            odd(odd(List.of("etcd9", "bastion", "k8s-node4").get(random.nextInt(3)))),
            "https://" + odd("10.200.70.19") + ":2380",
            "https://" + odd("10.200.70.19") + ":2379");
    cluster.members.add(member);
    return cluster;
  }

  private HostFacts oddHost() throws IOException {
    // It lacks a module, so that it is advised to install a package with its kernel's name.
    StringBuilder said = new StringBuilder("loadables read\n");
    for (String line :
        Files.readAllLines(Path.of("src/test/resources/io/kubegraft/observe/host/debian12.txt"))) {
      String[] words = line.split(" ", 2);
      boolean own =
          List.of("hostname", "machine-id", "machine", "login", "os", "address").contains(words[0]);
      said.append(own ? words[0] + " " + odd(words[1].replace("ID=debian", "ID=ubuntu")) : line)
          .append(words[0].equals("kernel") ? ODD.get(random.nextInt(ODD.size())) : "")
          .append('\n');
    }
    return new HostProbe()
        .look(
            new UnableHost() {
              @Override
              public String name() {
                return "k8s-node6";
              }

              @Override
              public Output run(String script, Duration deadline) {
                return new Output("probe", 0, said.toString(), "");
              }
            },
            HostProbe.Ask.standard());
  }
}
