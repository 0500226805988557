package io.upm.hub.recorded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.hub.api.HubJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the files in {@code recorded/}, with their times shifted to a few minutes ago. */
final class RecordedFiles {
  private static final String DERIVED = "derived";
  private static final Pattern TIME =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)([T ])(\\d\\d:\\d\\d:\\d\\d)");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  /** So long ago that no problem is still within the grace period of a starting set. */
  private final Instant recordingTime = Instant.now().minus(Duration.ofMinutes(10));

  List<ObjectNode> objects() {
    return Stream.concat(
            Stream.of(
                    read("engines.jsonl"),
                    shifted("shop", "objects.jsonl"),
                    shifted("analytics", "objects.jsonl"))
                .flatMap(text -> text.orElseThrow().lines())
                .map(RecordedFiles::parseJson),
            parseYaml(shifted(DERIVED, "objects.yaml").orElseThrow()).stream())
        .toList();
  }

  /** Returns the lines in order. Each starts with its time. */
  List<String> log(String project, String unit) {
    return Stream.of(project, DERIVED)
        .flatMap(folder -> shifted(folder, unit + ".log").stream())
        .flatMap(String::lines)
        .toList();
  }

  private Optional<String> shifted(String folder, String file) {
    return read(folder + "/" + file)
        .map(text -> {
          Instant recorded = Instant.parse(read(folder + "/time").orElseThrow().strip());
          return shift(text, Duration.between(recorded, recordingTime).toSeconds());
        });
  }

  private static String shift(String text, long seconds) {
    return TIME.matcher(text)
        .replaceAll(time ->
            LocalDateTime.parse(time.group(1) + "T" + time.group(3))
                .plusSeconds(seconds)
                .format(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
                .replace("T", time.group(2)));
  }

  static Optional<String> read(String file) {
    try (InputStream stream = RecordedFiles.class.getResourceAsStream("/recorded/" + file)) {
      return stream == null
          ? Optional.empty()
          : Optional.of(new String(stream.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ObjectNode parseJson(String text) {
    try {
      return HubJson.MAPPER.readValue(text, ObjectNode.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<ObjectNode> parseYaml(String documents) {
    return Pattern.compile("(?m)^---$")
        .splitAsStream(documents)
        .filter(document -> document.contains("apiVersion:"))
        .map(document -> YAML.unmarshal(document, ObjectNode.class))
        .toList();
  }
}
