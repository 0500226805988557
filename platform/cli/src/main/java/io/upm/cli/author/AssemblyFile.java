package io.upm.cli.author;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.YamlDocuments;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.plugin.source.PluginTrust;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code upm.yaml}, the input of an assembly.
 *
 * @param plugins those to download, sorted by id
 * @param bundled the ids of those in the runtime's image, sorted
 * @param publish where runtimes will fetch them from; empty to keep their current sources
 * @param trust which signatures are trusted
 * @param trustSettings the same as it was written, for the chart
 */
record AssemblyFile(
    List<Entry> plugins,
    List<String> bundled,
    Optional<String> publish,
    PluginTrust trust,
    Optional<JsonNode> trustSettings) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]{0,62}");
  private static final Pattern VERSION =
      Pattern.compile("[0-9]+\\.[0-9]+\\.[0-9]+([-+][0-9A-Za-z.+-]{1,64})?");
  private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");
  private static final Pattern SECRET = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
  private static final Pattern PUBLISH =
      Pattern.compile("(oci://[^/]+/.*[^/]|https://[^/]+/.*[^/]|file:///.*[^/])");

  /**
   * A requested plugin.
   *
   * @param digest the lower-case hexadecimal SHA-256 that it must have
   */
  record Entry(
      String id,
      String version,
      PluginSource source,
      Optional<String> digest,
      Optional<String> pullSecret) {}

  private record Document(
      @JsonProperty("plugins") @Nullable List<Row> plugins,
      @JsonProperty("publish") @Nullable String publish,
      @JsonProperty("trust") @Nullable JsonNode trust) {}

  private record Row(
      @JsonProperty("id") @Nullable String id,
      @JsonProperty("version") @Nullable String version,
      @JsonProperty("source") @Nullable String source,
      @JsonProperty("digest") @Nullable String digest,
      @JsonProperty("pullSecret") @Nullable String pullSecret) {
    /** A plain name is short for an entry with only an id. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Row named(String id) {
      return new Row(id, null, null, null, null);
    }
  }

  /**
   * Parses the file.
   *
   * @param bundledVersions the versions of this release's plugins, by id
   * @throws CliException with the position, or with the field, its value and what is allowed
   */
  static AssemblyFile parse(String name, String text, SortedMap<String, String> bundledVersions) {
    var documents = new ArrayList<YamlDocuments.Document>();
    new YamlDocuments(name, text, ExitCodes.FAILURE).forEach(documents::add);
    if (documents.isEmpty()) {
      throw new CliException(ExitCodes.FAILURE, name + " is empty");
    }
    if (documents.size() > 1) {
      throw documents.get(1).invalid("a second document starts here; list all plugins in one");
    }
    try {
      return of(documents.getFirst().value(), bundledVersions);
    } catch (IllegalArgumentException e) {
      throw documents.getFirst().invalid(String.valueOf(e.getMessage()));
    }
  }

  private static AssemblyFile of(JsonNode content, SortedMap<String, String> bundledVersions) {
    Document document;
    try {
      document = JSON.treeToValue(content, Document.class);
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
      String field = e instanceof JsonMappingException mismatch ? path(mismatch) : "";
      throw new IllegalArgumentException(
          "%s has the wrong form; write a file such as: plugins: [{id: NAME, version: 1.0.0, source: LOCATION}]"
              .formatted(field.isEmpty() ? "the document" : field));
    }
    if (document == null || document.plugins() == null) {
      throw new IllegalArgumentException(
          "plugins is missing: a list of id, version and source; [] for a runtime without any");
    }
    var entries = new TreeMap<String, Entry>();
    var bundled = new TreeSet<String>();
    for (int index = 0; index < document.plugins().size(); index++) {
      String field = "plugins[" + index + "]";
      Row row = Objects.requireNonNullElse(document.plugins().get(index), Row.named(""));
      String id =
          requireMatch(
              field + ".id",
              row.id(),
              ID,
              "a lower-case letter, followed by lower-case letters, digits and -");
      if (entries.containsKey(id) || bundled.contains(id)) {
        throw invalidField(field + ".id", id, "a unique id");
      }
      if (row.source() == null && (row.version() == null || bundledVersions.containsKey(id))) {
        checkBundled(field, id, row, bundledVersions);
        bundled.add(id);
      } else {
        entries.put(id, entry(field, id, row));
      }
    }
    Optional<JsonNode> settings =
        Optional.ofNullable(document.trust()).filter(node -> !node.isNull());
    return new AssemblyFile(
        List.copyOf(entries.values()),
        List.copyOf(bundled),
        publish(document),
        settings.map(AssemblyFile::trust).orElse(PluginTrust.DEFAULT),
        settings);
  }

  private static void checkBundled(
      String field, String id, Row row, SortedMap<String, String> bundledVersions) {
    String version = bundledVersions.get(id);
    if (version == null) {
      throw invalidField(
          field + ".id",
          id,
          "add a version and a source, or name a bundled plugin: "
              + (bundledVersions.isEmpty()
                  ? "--plugins has none"
                  : String.join(", ", bundledVersions.keySet())));
    }
    if (row.version() != null && !row.version().equals(version)) {
      throw invalidField(
          field + ".version",
          row.version(),
          "the bundled version is %s; another one needs a source".formatted(version));
    }
    if (row.digest() != null || row.pullSecret() != null) {
      throw invalidField(
          field + ".source",
          "",
          "digest and pullSecret need one; omit them for the bundled plugin");
    }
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

  private static Entry entry(String field, String id, Row row) {
    Optional<String> pullSecret =
        Optional.ofNullable(row.pullSecret())
            .map(name -> requireMatch(field + ".pullSecret", name, SECRET, "the name of a Secret"));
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
          Optional.ofNullable(digest).map(text -> text.substring("sha256:".length())),
          pullSecret);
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

  private static PluginTrust trust(JsonNode trust) {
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
