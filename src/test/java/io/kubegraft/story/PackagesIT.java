package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kubegraft.problem.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Each package is installed on a host of the lab, and a user who is not root plans a worker with
/// it, and with a clone. They all have the same jars, so only the .deb and the example pipelines
/// add the worker. Then the .deb and the clone each create a cluster, and grow it.
@Story(minutes = 15, covers = "^dist/|^kubegraft$|^pom.xml|^examples/pipelines/")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PackagesIT {
  private static final Path DIST = Path.of("target/dist");
  private static final String DESK = "k8s-node2";
  private static final String WORKER = "k8s-node6";
  private static final String HOME = "/home/operator";
  private static final String APPLY = " apply --yes -i inventory.ini";
  private static final String PLAN = " plan -i inventory.ini";

  private static final String AS_NOBODY =
      "cd $D; exec setpriv --reuid=nobody --regid=nogroup --clear-groups env -u XDG_STATE_HOME -u KUBEGRAFT_NO_BUILD HOME=$D sh -ec ";

  @TempDir static Path folder;
  @TempDir static Path cloneHome;

  @BeforeAll
  static void packagesAreMade(Lab lab) {
    LocalProgram.start(
            List.of(
                "sh",
                "-c",
                "dist/make \"$(./kubegraft --version | cut -d ' ' -f 2)\" 2026-12-01T00:00:00Z"),
            Map.of("KUBEGRAFT_NO_BUILD", "1"))
        .await(Duration.ofMinutes(15))
        .mustBeOk();
    lab.anew();
    lab.in(
            Map.of("D", folder.toString()),
            List.of(
                "sh",
                "-ec",
                """
                mkdir $D/.ssh; cp ~/.ssh/id_ed25519 ~/.ssh/known_hosts $D/.ssh/
                { cat examples/2-add-worker.ini; echo '[all:vars]'; echo ansible_user=root; } >$D/inventory.ini
                export GNUPGHOME=$D/gpg; mkdir -m 700 $GNUPGHOME
                gpg --batch --passphrase '' --quick-generate-key ops future-default
                gpg --armor --export >$D/ops.asc; gpgconf --kill gpg-agent
                tar -C $D -cf $D/home.tar .ssh inventory.ini ops.asc
                """))
        .await()
        .mustBeOk();
  }

  @Test
  @Order(1)
  void theCommandsOfReadmeInstallTheDebAndLeadToAPlan(Lab lab) {
    desk(lab, DESK, ".deb");
    lab.must(DESK, "echo 'operator ALL=NOPASSWD: ALL' >/etc/sudoers.d/operator");
    as(
        lab,
        DESK,
        "mkdir -p target/dist; mv *.deb target/dist; " + inReadme("sudo apt-get install"));
    assertThat(as(lab, DESK, inReadme("kubegraft status"))).contains("k8s-node1");
    assertThat(as(lab, DESK, inReadme("kubegraft plan"))).contains("1 worker to add");

    addsAWorker(lab, () -> as(lab, DESK, "kubegraft" + APPLY));
  }

  @Test
  @Order(2)
  void theFirstPlanHasKeptItsClassesAndDamagedOnesChangeNothing(Lab lab) {
    String kept = HOME + "/.cache/kubegraft/loaded/*.jsa";
    Lab.until(
        "the file of classes", Duration.ofMinutes(3), () -> lab.sh(DESK, "ls " + kept).exit() == 0);
    assertThat(
            as(
                lab,
                DESK,
                "JDK_JAVA_OPTIONS=-Xlog:class+load kubegraft --version | grep 'SshClient '"))
        .contains("shared objects file");
    assertThat(
            as(
                lab,
                DESK,
                "JDK_JAVA_OPTIONS=-Xlog:class+load kubegraft --help | grep ' picocli.CommandLine '"))
        .as("the help is quicker without them")
        .contains(".jar");
    String version = as(lab, DESK, "kubegraft --version 2>&1");
    for (String damage : List.of("truncate -s 2000000", "shred -n 1", "truncate -s 0")) {
      lab.must(DESK, damage + " " + kept);
      assertThat(as(lab, DESK, "kubegraft --version 2>&1")).isEqualTo(version);
    }
  }

  /// gh is a stand-in.
  @Test
  @Order(3)
  void theCommandsOfGithubsWorkflows(Lab lab) throws IOException {
    String runner =
        """
        PULL_REQUEST=7 REVIEWED=abc
        gh() { case $1 in pr) cp "$5" ~/comment ;; run) cp ~/plan/plan.json . ;; esac; }
        """;
    List<String> jobs = new ArrayList<>();
    for (String file : List.of("github-change.yml", "github-night.yml")) {
      pipeline(file)
          .path("jobs")
          .forEachEntry((name, job) ->
              jobs.add(checkout(name) + runner + String.join("\n", job.findValuesAsText("run"))));
    }

    addsAWorker(lab, () -> jobs.forEach(job -> as(lab, DESK, job)));

    assertThat(as(lab, DESK, "cat comment; ls night/backups")).contains("1 worker to add", ".gpg");
  }

  @Test
  @Order(4)
  void theTarAndTheZip(Lab lab) {
    lab.must(DESK, "apt-get remove -y kubegraft && test ! -e /usr/lib/kubegraft");
    desk(lab, DESK, ".tar.gz");
    plansAWorker(
        lab,
        () ->
            as(
                lab,
                DESK,
                "tar -xzf *.tar.gz; ln -s kubegraft-*/bin/kubegraft link; ./link" + PLAN));

    desk(lab, DESK, ".zip");
    lab.install(Path.of("/usr/bin/unzip"), DESK, "/usr/local/bin/unzip");
    plansAWorker(
        lab,
        () ->
            as(
                lab,
                DESK,
                "mv kubegraft-*/runtime java; unzip -qd zip *.zip; JAVA_HOME=~/java zip/*/bin/kubegraft"
                    + PLAN));
  }

  @Test
  @Order(5)
  void theRpm(Lab lab) {
    LocalProgram.run(List.of("lab/lab", "reset", DESK, "--as", "dnf")).mustBeOk();
    desk(lab, DESK, ".rpm");
    lab.must(DESK, "dnf install -y " + HOME + "/*.rpm");
    plansAWorker(lab, () -> as(lab, DESK, "kubegraft" + PLAN));
    lab.must(
        DESK, "rpm --verify kubegraft && rpm --erase kubegraft && test ! -e /usr/lib/kubegraft");
  }

  /// Each job in a container of its own; curl is a stand-in.
  @Test
  @Order(6)
  void theImageWithTheCommandsOfGitlabsPipeline(Lab lab) throws IOException {
    String node = "k8s-node5";
    desk(lab, node, ".oci.tar");
    lab.must(node, "ctr images import " + HOME + "/*.oci.tar && chown -R 1000 " + HOME);
    String run =
        "ctr run --rm --net-host --mount type=bind,options=rbind,src="
            + HOME
            + ",dst=/work %s $(ctr images ls -q) job ";
    String runner =
        """
        [ "$(id -u)" = 1000 ]
        JDK_JAVA_OPTIONS=-Xlog:class+load kubegraft --version | grep 'cli.Main source: shared objects file'
        curl --version
        mounted=$PWD
        SSH_KEY=$mounted/.ssh/id_ed25519 KNOWN_HOSTS=$mounted/.ssh/known_hosts
        curl() {
          at=$mounted/$(echo "$6" | tr / _)
          case $4 in --data-urlencode) cp "${5#*@}" $mounted/comment ;; --upload-file) cp "$5" "$at" ;; -o) cp "$at" "$5" ;; esac
        }
        """;
    JsonNode pipeline = pipeline("gitlab-ci.yml");

    addsAWorker(
        lab,
        () ->
            pipeline.forEachEntry((name, job) ->
                lab.must(
                    node,
                    run.formatted("")
                        + "sh -ec "
                        + Shell.quote(
                            runner
                                + checkout(name)
                                + lines(pipeline.at("/default/before_script"))
                                + lines(job.path("script"))))));

    assertThat(lab.must(node, "cd " + HOME + "; cat comment; ls backup/backups"))
        .contains("1 worker to add", ".gpg");
    assertThat(
            lab.must(
                node,
                "chown -R 4711 "
                    + HOME
                    + "; "
                    + run.formatted(
                        "--user 4711:4711 --mount type=bind,options=rbind:ro,src="
                            + HOME
                            + "/.ssh,dst=/home/kubegraft/.ssh")
                    + "kubegraft plan -i inventory.ini"))
        .as("a user that the image does not know")
        .contains("No changes");
  }

  @Test
  @Order(7)
  void aCloneOfTheLastCommitBuildsItself(Lab lab) {
    LocalProgram.start(
            List.of(
                "sh",
                "-ec",
                "git clone -q --bare --no-local . $D/kubegraft.git; tar -C $D -xf "
                    + folder
                    + "/home.tar; chown -R nobody $D; "
                    + AS_NOBODY
                    + "'git clone -q file://$D/kubegraft.git; kubegraft/kubegraft --version'"),
            Map.of("D", cloneHome.toString(), "MAVEN_OPTS", "-Duser.home=" + cloneHome))
        .await(Duration.ofMinutes(15))
        .mustBeOk();

    plansAWorker(lab, () -> fromClone(lab, PLAN));
  }

  @Test
  @Order(8)
  void theDebAndTheCloneEachCreateAClusterAndAddAWorker(Lab lab) {
    lab.withoutCluster();
    lab.artifacts("1.35", cloneHome.resolve("releases"));
    lab.in(
            Map.of("D", cloneHome.toString()),
            List.of(
                "sh",
                "-ec",
                "cp ~/.ssh/id_ed25519 ~/.ssh/known_hosts $D/.ssh/; cd $D; chown -R nobody .; tar -cf more.tar .ssh releases"))
        .await()
        .mustBeOk();
    desk(lab, DESK, ".deb");
    lab.install(cloneHome.resolve("more.tar"), DESK, HOME + "/more.tar");
    lab.must(DESK, "apt-get install " + HOME + "/*.deb");
    as(lab, DESK, "tar -xf more.tar; sed -i s,%s,%s, releases/lab.yml".formatted(cloneHome, HOME));

    createsAndGrows(lab, "k8s-node1", "k8s-node4", words -> as(lab, DESK, "kubegraft" + words));
    createsAndGrows(lab, "k8s-node3", "k8s-node6", words -> fromClone(lab, words));
  }

  private static void createsAndGrows(
      Lab lab, String first, String worker, UnaryOperator<String> kubegraft) {
    String options = " --yes -i new.ini -u root -e @releases/lab.yml";
    writeInventory(lab, first, List.of(first));
    assertThat(kubegraft.apply(" create --artifacts releases" + options))
        .contains("smoke test passed");
    writeInventory(lab, first, List.of(first, worker));
    assertThat(kubegraft.apply(" apply" + options)).contains("smoke test passed");
    assertThat(lab.must(first, "kubectl get nodes")).containsPattern(worker + " +Ready");
  }

  private static void writeInventory(Lab lab, String controlPlane, List<String> workers) {
    Path file = cloneHome.resolve("new.ini");
    LocalProgram.write(
        file, LabInventories.grown(List.of(controlPlane), List.of(controlPlane), workers));
    lab.install(file, DESK, HOME + "/new.ini");
  }

  private static String fromClone(Lab lab, String words) {
    return lab.in(
            Map.of("D", cloneHome.toString()),
            List.of(
                "sh",
                "-ec",
                AS_NOBODY
                    + "'kubegraft/kubegraft"
                    + words
                    + " --private-key $D/.ssh/id_ed25519 -e ansible_ssh_common_args=-oUserKnownHostsFile=$D/.ssh/known_hosts'"))
        .await()
        .mustBeOk();
  }

  /// The first command that starts with these words.
  private static String inReadme(String start) {
    String text = LocalProgram.read(Path.of("README.md"));
    return text.substring(text.indexOf(start)).lines().findFirst().orElseThrow();
  }

  private static JsonNode pipeline(String file) throws IOException {
    return new YAMLMapper().readTree(Path.of("examples/pipelines", file).toFile());
  }

  private static String lines(JsonNode script) {
    return script.valueStream().map(line -> line.asText() + "\n").collect(Collectors.joining());
  }

  private static String checkout(String job) {
    return "install -D -m 644 inventory.ini %1$s/inventory/hosts.ini; cp ops.asc %1$s; cd %1$s\n"
        .formatted(job);
  }

  private static void addsAWorker(Lab lab, Runnable adding) {
    lab.blank(WORKER);
    assertThat(lab.nodes()).doesNotContain(WORKER);
    adding.run();
    lab.assertInService(WORKER);
  }

  private static void plansAWorker(Lab lab, Supplier<String> planning) {
    lab.blank(WORKER);

    assertThat(planning.get()).contains("1 worker to add");
  }

  /// Its user gets a package, a key and an inventory.
  private static void desk(Lab lab, String host, String ending) {
    String name = DIST.toFile().list((_, it) -> it.endsWith(ending))[0];
    lab.install(DIST.resolve(name), host, HOME + "/" + name);
    lab.install(folder.resolve("home.tar"), host, HOME + "/home.tar");
    as(lab, host, "tar -xf home.tar");
  }

  private static String as(Lab lab, String host, String script) {
    // Not in the login shell, whose .bash_logout would change the exit code.
    return lab.must(host, "su - operator -c " + Shell.quote("sh -ec " + Shell.quote(script)));
  }
}
