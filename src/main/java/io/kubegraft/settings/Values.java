package io.kubegraft.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Compares values that are written in different ways.
public final class Values {
  static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern DURATION_PART = Pattern.compile("(\\d{1,12}(?:\\.\\d+)?)(h|ms|m|s)");
  private static final Map<String, Integer> MILLIS =
      Map.of("h", 3_600_000, "m", 60_000, "s", 1000, "ms", 1);

  private Values() {}

  /// @throws IllegalArgumentException if it is not JSON; the message quotes none of it
  public static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException _) {
      throw new IllegalArgumentException("it is not valid JSON");
    }
  }

  /// Ansible writes `True`, and Go writes `1h0m0s` for `60m`.
  static String canonical(String value) {
    if (value.matches("(?i)true|false")) {
      return value.toLowerCase(Locale.ROOT);
    }
    if (value.isEmpty() || !DURATION_PART.matcher(value).replaceAll("").isEmpty()) {
      return value;
    }
    double millis =
        DURATION_PART
            .matcher(value)
            .results()
            .mapToDouble(
                part -> Double.parseDouble(part.group(1)) * MILLIS.getOrDefault(part.group(2), 1))
            .sum();
    return millis == 0 ? "0" : millis + "ms";
  }

  static boolean same(JsonNode one, JsonNode other) {
    return one.equals(
        (a, b) ->
            a.isValueNode()
                    && b.isValueNode()
                    && canonical(a.asText()).equals(canonical(b.asText()))
                ? 0
                : 1,
        other);
  }
}
