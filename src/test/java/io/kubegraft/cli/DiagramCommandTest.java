package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `kubegraft diagram` with an inventory whose only control plane doesn't answer.
@Timeout(60)
class DiagramCommandTest {
  @TempDir private Path folder;
  private CountingPort door = new CountingPort();

  @BeforeEach
  void anInventory() throws IOException {
    Files.writeString(
        folder.resolve("hosts.ini"),
        """
        [all:vars]
        ansible_host=127.0.0.1
        ansible_port=%d
        ansible_user=root
        [kube_control_plane]
        k8s-node1
        [etcd]
        k8s-node1
        [kube_node]
        k8s-node4
        """
            .formatted(door.port()));
  }

  @AfterEach
  void shutTheDoor() {
    door.close();
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of("-o gif", "is gif; it must be text, svg, png, html or mermaid"),
        Arguments.of("-o cluster.svg", "For a file: --file cluster.svg"),
        Arguments.of("--file x.jpg", "unknown format jpg; the extension must be .txt, .svg"),
        Arguments.of("--plan --file x.jpg", "kubegraft diagram --plan --file x.svg -i "),
        Arguments.of("--file nowhere/cluster.svg", "there is no directory"),
        Arguments.of("--file .", "it is a directory"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void whatCannotBeDrawnOrWrittenIsRefusedBeforeAnythingIsConnectedTo(String words, String said) {
    Cli ran = run(words.split(" "));

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(ran.complaint()).startsWith("Error: ").contains(said);
    assertThat(ran.out()).isEmpty();
    assertThat(door.knocks()).isZero();
  }

  @Test
  void thePictureOfAnOutageShowsWhoDoesNotAnswer() {
    Cli ran = run("-o", "svg");

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.complaint()).contains("kubegraft can't log in to any control plane");
    assertThat(ran.out())
        .startsWith("<svg ")
        .contains("<g class=\"machine off\" data-host=\"k8s-node1\">")
        .contains("<g class=\"part control-plane off\"")
        .contains("<g class=\"machine unknown\" data-host=\"k8s-node4\">");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster.svg=<svg ", "cluster.HTML=<!DOCTYPE html>", "x.mmd=flowchart"})
  void theNameOfTheFileSaysTheFormat(String fileAndBegin) throws IOException {
    String[] expected = fileAndBegin.split("=", 2);
    Path file = folder.resolve(expected[0]);

    Cli ran = run("--file", file.toString());

    assertThat(ran.out()).isEmpty();
    assertThat(Files.readString(file)).startsWith(expected[1]);
  }

  private Cli run(String... more) {
    List<String> args =
        new ArrayList<>(
            List.of("diagram", "-T", "1", "-i", folder.resolve("hosts.ini").toString()));
    args.addAll(List.of(more));
    return Cli.run(args.toArray(String[]::new));
  }
}
