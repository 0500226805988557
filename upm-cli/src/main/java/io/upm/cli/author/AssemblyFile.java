package io.upm.cli.author;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.plugin.source.PluginTrust;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code upm.yaml}, the input of an assembly.
 *
 * @param plugins sorted by id
 * @param publish where runtimes will fetch them from; empty to keep their current sources
 * @param trust which signatures are trusted
 */
record AssemblyFile(List<Entry> plugins, Optional<String> publish, PluginTrust trust) {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]{0,62}");
  private static final Pattern VERSION =
      Pattern.compile("[0-9]+\\.[0-9]+\\.[0-9]+([-+][0-9A-Za-z.+-]{1,64})?");
  private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");
  private static final Pattern PUBLISH =
      Pattern.compile("(oci://[^/]+/.*[^/]|https://[^/]+/.*[^/]|file:///.*[^/])");

  /**
   * A requested plugin.
   *
   * @param digest the lower-case hexadecimal SHA-256 that it must have
   */
  record Entry(String id, String version, PluginSource source, Optional<String> digest) {}

  private record Document(
      @JsonProperty("plugins") @Nullable List<Row> plugins,
      @JsonProperty("publish") @Nullable String publish,
      @JsonProperty("trust") @Nullable JsonNode trust) {}

  private record Row(
      @JsonProperty("id") @Nullable String id,
      @JsonProperty("version") @Nullable String version,
      @JsonProperty("source") @Nullable String source,
      @JsonProperty("digest") @Nullable String digest) {}

  /**
   * Parses the file.
   *
   * @throws IllegalArgumentException with the field, its value and what is allowed
   */
  static AssemblyFile parse(String text) {
    Document document;
    try {
      document = YAML.readValue(text.isBlank() ? "{}" : text, Document.class);
    } catch (UnrecognizedPropertyException e) {
      throw new IllegalArgumentException(
          "%s: there is no such field; known fields: %s"
              .formatted(
                  path(e),
                  Objects.requireNonNullElse(e.getKnownPropertyIds(), List.of()).stream()
                      .map(String::valueOf)
                      .sorted()
                      .collect(Collectors.joining(", "))));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "it is not valid YAML of the expected form: " + e.getOriginalMessage());
    }
    if (document.plugins() == null) {
      throw new IllegalArgumentException(
          "plugins is missing: a list of id, version and source; [] for a runtime without any");
    }
    var entries = new TreeMap<String, Entry>();
    for (int index = 0; index < document.plugins().size(); index++) {
      Entry entry = entry("plugins[" + index + "]", document.plugins().get(index));
      if (entries.put(entry.id(), entry) != null) {
        throw invalidField("plugins[" + index + "].id", entry.id(), "a unique id");
      }
    }
    return new AssemblyFile(List.copyOf(entries.values()), publish(document), trust(document));
  }

  /** Returns the source from which a runtime fetches a plugin. */
  String sourceOf(Entry entry) {
    if (publish.isEmpty()) {
      return entry.source().text();
    }
    return publish.get().startsWith("oci://")
        ? publish.get() + "/" + entry.id()
        : "%s/%s-%s.zip".formatted(publish.get(), entry.id(), entry.version());
  }

  private static Entry entry(String field, Row row) {
    String id =
        requireMatch(
            field + ".id",
            row.id(),
            ID,
            "a lower-case letter, followed by lower-case letters, digits and -");
    String version = requireMatch(field + ".version", row.version(), VERSION, "such as 1.1.0");
    String digest = row.digest();
    if (digest != null && !DIGEST.matcher(digest).matches()) {
      throw invalidField(field + ".digest", digest, "sha256: and 64 hexadecimal digits");
    }
    String source = row.source();
    if (source == null) {
      throw invalidField(
          field + ".source", "", "a location that starts with oci://, https:// or file:///");
    }
    try {
      return new Entry(
          id,
          version,
          PluginSource.of(source, version),
          Optional.ofNullable(digest).map(text -> text.substring("sha256:".length())));
    } catch (IllegalArgumentException e) {
      throw invalidField(field + ".source", source, String.valueOf(e.getMessage()));
    }
  }

  private static Optional<String> publish(Document document) {
    String publish = document.publish();
    if (publish != null && !PUBLISH.matcher(publish).matches()) {
      throw invalidField(
          "publish",
          publish,
          "a directory that starts with oci://, https:// or file:///, without a trailing /");
    }
    return Optional.ofNullable(publish);
  }

  private static PluginTrust trust(Document document) {
    JsonNode trust = document.trust();
    if (trust == null) {
      return PluginTrust.DEFAULT;
    }
    try {
      return PluginTrust.parse(trust.toString());
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("trust: " + e.getOriginalMessage(), e);
    }
  }

  private static String requireMatch(
      String field, @Nullable String value, Pattern allowed, String description) {
    if (value == null || !allowed.matcher(value).matches()) {
      throw invalidField(field, value == null ? "" : value, description);
    }
    return value;
  }

  private static IllegalArgumentException invalidField(String field, String value, String allowed) {
    return new IllegalArgumentException(
        value.isEmpty()
            ? "%s is missing: %s".formatted(field, allowed)
            : "%s: \"%s\" is not allowed: %s".formatted(field, value, allowed));
  }

  private static String path(JsonMappingException e) {
    var text = new StringBuilder();
    for (JsonMappingException.Reference step : e.getPath()) {
      text.append(
          step.getFieldName() == null
              ? "[" + step.getIndex() + "]"
              : (text.isEmpty() ? "" : ".") + step.getFieldName());
    }
    return text.toString();
  }
}
