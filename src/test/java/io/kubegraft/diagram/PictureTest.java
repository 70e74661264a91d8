package io.kubegraft.diagram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

class PictureTest {
  private static final String NASTY = "<script>\"&'\u0007\ud800\n#";

  @Test
  void whatAHostReportsCanBreakNoPicture() throws Exception {
    Diagram diagram = of(worker(NASTY, State.FAILED, NASTY));

    Element machine = machines(diagram).getFirst();

    assertThat(machine.getAttribute("data-host")).isEqualTo("<script>\"&' #");
    assertThat(Svg.render(diagram)).doesNotContain("<script");
    assertThat(Html.render(diagram)).doesNotContain("<script");
    assertThat(Mermaid.render(diagram)).contains("#lt;script#gt;#quot;#amp;'");
  }

  @Test
  void nothingIsLoadedFromOutside() {
    String page = Html.render(of(worker("w1", State.SERVING, "Ready")));

    assertThat(page.replace("xmlns=\"http://www.w3.org/2000/svg\"", ""))
        .doesNotContain("http://", "https://", "url(", "@import", "src=", "href=");
  }

  @ParameterizedTest
  @EnumSource
  void aMachineIsFoundByItsHostAndColouredByItsState(State state) throws Exception {
    Diagram diagram = of(worker("w1", State.PLANNED, "to be added")).with("w1", state);

    Element machine = machines(diagram).getFirst();

    assertThat(machine.getAttribute("class")).isEqualTo("machine " + state.css());
    assertThat(machine.getAttribute("data-host")).isEqualTo("w1");
    assertThat(Svg.render(diagram)).contains("." + state.css() + ">.card{");
  }

  @Test
  void manyThatAreToBeAddedAreOneToo() {
    Diagram diagram =
        of(
            IntStream.rangeClosed(1, 50)
                .mapToObj(i -> worker("w" + i, State.PLANNED, "to be added"))
                .toArray(Machine[]::new));

    assertThat(diagram.workers())
        .singleElement()
        .satisfies(group -> {
          assertThat(group.name()).isEqualTo("w1 … w50");
          assertThat(group.what()).isEqualTo("50 workers");
        });
  }

  @Tag("integration")
  @Test
  void aPngIsTheSamePictureInTwiceTheSize() throws IOException {
    Optional<String> obstacle = Png.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle.orElse(""));
    Diagram diagram = of(worker("w1", State.SERVING, "Ready"));

    var image = ImageIO.read(new ByteArrayInputStream(Png.render(diagram)));

    assertThat(Svg.render(diagram))
        .contains("viewBox=\"0 0 " + image.getWidth() / 2 + " " + image.getHeight() / 2 + "\"");
  }

  private static Diagram of(Machine... machines) {
    return new Diagram(
        "Now", "cluster.local", "v1.35.4", "", new ApiAccess.LocalProxy(), List.of(machines));
  }

  private static Machine worker(String host, State state, String status) {
    return new Machine(
        host,
        Optional.empty(),
        "v1.35.4",
        state,
        status,
        List.of(new Part(Part.Kind.WORKER, state)));
  }

  private static List<Element> machines(Diagram diagram)
      throws ParserConfigurationException, SAXException, IOException {
    Document svg =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(Svg.render(diagram))));
    var groups = svg.getElementsByTagName("g");
    return IntStream.range(0, groups.getLength())
        .mapToObj(i -> (Element) groups.item(i))
        .filter(group -> group.getAttribute("class").startsWith("machine "))
        .toList();
  }
}
