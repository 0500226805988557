package io.upm.hub.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.SizeLimits;
import io.upm.records.time.TypedTime;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the fields of a JSON object as people type them: blanks around a value are dropped, an
 * empty value counts as omitted, and numbers and booleans may be strings. All methods throw an
 * {@link ApiProblem} that names the field.
 */
public final class RequestFields {
  private static final int MAX_TEXT_LENGTH = 16_384;
  private static final int MAX_LABELS = 32;
  private static final String LABEL_PART = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
  private static final String LABEL_RULE =
      "up to 63 letters, digits, dots, dashes and underscores, with a letter or digit at both ends";

  private final ObjectNode values;
  private final String prefix;
  private final int maxTextLength;

  private RequestFields(ObjectNode values, String prefix, int maxTextLength) {
    this.values = values;
    this.prefix = prefix;
    this.maxTextLength = maxTextLength;
  }

  /**
   * @param path the object's path in the request; empty for the body itself
   */
  public static RequestFields of(JsonNode value, String path) {
    if (value.isMissingNode() || value.isNull()) {
      return of(HubJson.object(), path);
    }
    if (!(value instanceof ObjectNode object)) {
      throw ApiProblem.invalid(path.isEmpty() ? "body" : path, "It must be a JSON object.");
    }
    return new RequestFields(object, path.isEmpty() ? "" : path + ".", MAX_TEXT_LENGTH);
  }

  /** Returns the same fields with the limit of a manifest, for values that go into a spec. */
  public RequestFields forSpec() {
    return new RequestFields(values, prefix, SizeLimits.MAX_SPEC_BYTES);
  }

  /** Refuses all other fields, so that a misspelled one is not ignored. */
  public RequestFields only(String... names) {
    values.properties().stream()
        .map(Map.Entry::getKey)
        .filter(name -> !List.of(names).contains(name))
        .findFirst()
        .ifPresent(name -> {
          throw ApiProblem.invalid(
              path(name),
              "This field is unknown. The fields are: %s."
                  .formatted(names.length == 0 ? "none" : String.join(", ", names)));
        });
    return this;
  }

  public boolean has(String name) {
    return values.hasNonNull(name);
  }

  /** Returns a field's path in the request, for messages. */
  public String path(String name) {
    return prefix + name;
  }

  public ObjectNode tree() {
    return values;
  }

  public Optional<String> text(String name) {
    return verbatim(name).map(String::strip).filter(text -> !text.isEmpty());
  }

  public String requiredText(String name) {
    return text(name).orElseThrow(() -> missing(name));
  }

  /** Returns a version without the "v" that people put before it. */
  public Optional<String> version(String name) {
    requireNoFraction(name);
    return text(name).map(text -> text.replaceFirst("^[vV](?=\\d)", ""));
  }

  /** Refuses a JSON number for a text, if its digits may be lost: 17.10 arrives as 17.1. */
  public void requireNoFraction(String name) {
    if (values.path(name).isDouble()) {
      throw ApiProblem.invalid(
          path(name),
          "%s was sent as a number, which loses its trailing zeros. Put it in quotes."
              .formatted(values.path(name).asText()));
    }
  }

  public String requiredVersion(String name) {
    return version(name).orElseThrow(() -> missing(name));
  }

  /** Returns a value with its blanks, such as a password. */
  public Optional<String> verbatim(String name) {
    return has(name)
        ? Optional.of(scalar(values.path(name), path(name))).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  public Optional<Integer> integer(String name, int minimum, int maximum) {
    return text(name).map(text -> parseInteger(path(name), text, minimum, maximum));
  }

  public Optional<Instant> time(String name) {
    return text(name)
        .map(text ->
            parseTime(text)
                .orElseThrow(() ->
                    ApiProblem.refused(
                        path(name),
                        text,
                        TypedTime.advice(text, "a time such as 2027-03-01T22:00:00Z"))));
  }

  public Optional<Boolean> flag(String name) {
    return text(name).map(text -> parseFlag(path(name), text));
  }

  /** Returns the choice as it is spelled in the list, whatever the case of the value. */
  public Optional<String> choice(String name, List<String> allowed) {
    return text(name).map(text -> parseChoice(path(name), text, allowed));
  }

  public RequestFields object(String name) {
    return of(values.path(name), path(name));
  }

  public List<RequestFields> objects(String name) {
    JsonNode items = array(name);
    return IntStream.range(0, items.size())
        .mapToObj(index -> of(items.path(index), "%s[%d]".formatted(path(name), index)))
        .toList();
  }

  public List<String> texts(String name) {
    return array(name)
        .valueStream()
        .map(item -> scalar(item, path(name)).strip())
        .filter(text -> !text.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns a map of parameters, options or the like, with the limit of a manifest. */
  public Map<String, String> textMap(String name) {
    var map = new TreeMap<String, String>();
    RequestFields entries = object(name).forSpec();
    entries.values.forEachEntry(
        (key, value) -> map.put(key.strip(), entries.scalar(value, entries.path(key)).strip()));
    return map;
  }

  /** Returns labels whose keys and values Kubernetes would accept. */
  public Map<String, String> labels(String name) {
    Map<String, String> labels = textMap(name);
    if (labels.size() > MAX_LABELS) {
      throw ApiProblem.invalid(
          path(name), "It has %d labels. Use at most %d.".formatted(labels.size(), MAX_LABELS));
    }
    labels.forEach((key, value) -> {
      if (!key.matches("([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?" + LABEL_PART)) {
        throw ApiProblem.notAllowed(path(name), key, "a key of " + LABEL_RULE);
      }
      if (!value.isEmpty() && !value.matches(LABEL_PART)) {
        throw ApiProblem.notAllowed(path(name) + "." + key, value, LABEL_RULE);
      }
    });
    return labels;
  }

  /** Returns a text that has at most this many characters. */
  public Optional<String> text(String name, int maxLength) {
    Optional<String> text = text(name);
    if (text.filter(value -> value.length() > maxLength).isPresent()) {
      throw ApiProblem.notAllowed(
          path(name), text.orElseThrow(), "at most %d characters".formatted(maxLength));
    }
    return text;
  }

  public ApiProblem missing(String name) {
    return ApiProblem.invalid(path(name), "This field is required.");
  }

  private JsonNode array(String name) {
    if (has(name) && !values.path(name).isArray()) {
      throw ApiProblem.invalid(path(name), "It must be a list.");
    }
    return values.path(name);
  }

  private String scalar(JsonNode value, String field) {
    if (!value.isValueNode() || value.isNull()) {
      throw ApiProblem.invalid(field, "It must be a string, a number or a boolean.");
    }
    String text = value.asText();
    if (text.length() > maxTextLength) {
      throw ApiProblem.invalid(
          field, "It has %d characters. Use at most %d.".formatted(text.length(), maxTextLength));
    }
    if (text.indexOf('\0') >= 0) {
      throw ApiProblem.invalid(field, "It has the character NUL. Remove that.");
    }
    return text;
  }

  /** A time without a zone is in UTC. A plus sign that wasn't encoded arrives as a blank. */
  public static Optional<Instant> parseTime(String text) {
    return Stream.of(
            text,
            text.replaceFirst("(?<=:\\d\\d|\\.\\d{1,9}) +(?=\\d)", "+"),
            text + "Z",
            text + "T00:00Z")
        .flatMap(form -> TypedTime.parse(form).stream())
        .findFirst();
  }

  static int parseInteger(String field, String text, int minimum, int maximum) {
    if (!text.matches("[-+]?\\d{1,9}")
        || Integer.parseInt(text) < minimum
        || Integer.parseInt(text) > maximum) {
      throw ApiProblem.notAllowed(
          field, text, "a whole number from %d to %d".formatted(minimum, maximum));
    }
    return Integer.parseInt(text);
  }

  static boolean parseFlag(String field, String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "1" -> true;
      case "false", "no", "off", "0" -> false;
      default -> throw ApiProblem.notAllowed(field, text, "true or false");
    };
  }

  public static String parseChoice(String field, String text, List<String> allowed) {
    return allowed.stream()
        .filter(text::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(
            () -> ApiProblem.notAllowed(field, text, "one of " + String.join(", ", allowed)));
  }
}
