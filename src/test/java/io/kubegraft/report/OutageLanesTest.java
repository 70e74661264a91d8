package io.kubegraft.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OutageLanesTest {
  @Test
  void eachOutageAndEachGapIsABarAtItsTimeAndNamesStayText() throws IOException {
    HtmlWriter html = new HtmlWriter();
    JsonNode measured =
        new ObjectMapper()
            .readTree(
                """
                {"outages": [{"probe": "http://shop/<b>", "from": "1970-01-01T00:00:25Z", "millis": 50000, "steps": ["drain/w1"]}],
                 "unmeasured": [{"from": "1970-01-01T00:00:00Z", "millis": 1000, "steps": []}]}
                """);

    new OutageLanes(html, new Scale(Instant.EPOCH, Instant.ofEpochSecond(100)), measured).write();

    assertThat(html.toString())
        .contains("http://shop/&lt;b&gt;", "during drain/w1", "Services not measured")
        .containsPattern("left:25[.0]*%;width:50[.0]*%");
  }
}
