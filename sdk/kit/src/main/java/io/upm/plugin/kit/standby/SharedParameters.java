package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.records.manifest.KeyedDigests;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterType;
import io.upm.spi.store.EncryptionKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Passes a source's parameters to its standbys, which report those that differ from their own.
 *
 * <p>A report isn't encrypted, and free text may contain a password. So such a value is replaced
 * with its HMAC under the store's key. Without a common key, only its presence is compared.
 */
final class SharedParameters {
  /** The report's value with one line of {@code name=value} for each parameter, sorted by name. */
  private static final String KEY = "upm:parameters";

  private static final String HIDDEN = "#";

  /** The last line of a report that omits the remaining names. */
  private static final String TRUNCATED = "...";

  private static final int MAX_LENGTH = 8192;
  private static final int MAX_MESSAGE_LENGTH = 1500;
  private static final Pattern LINE = Pattern.compile("([\\w.-]{1,250})=([ -~]{0,200})");
  private static final Pattern PLAIN = Pattern.compile("(?!#)[ -~]{0,200}");
  private static final Pattern WORDS = Pattern.compile("[\\w.:/+-]*(, ?[\\w.:/+-]+)*");
  private static final Pattern SCALAR =
      Pattern.compile("(?i)on|off|true|false|yes|no|-?[\\d.]{1,12}[a-z]{0,3}");
  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i)pass|pwd|secret|token|key|credential|salt|seed|pin");

  private final ConfiguredParameters own;
  private final Optional<EncryptionKey> key;
  private final Map<String, Parameter> listed = new HashMap<>();

  SharedParameters(ConfiguredParameters own, Optional<EncryptionKey> key) {
    this.own = own;
    this.key = key;
    OpenParameters.listed(own.catalog()).forEach(one -> listed.put(one.name(), one));
  }

  /** Returns the values for a source's report. */
  static Map<String, String> publish(StandbyUnit unit) {
    return unit.engine()
        .parameters(unit.instance())
        .map(own -> new SharedParameters(own, Place.encryptionKey(unit.context())))
        .map(shared -> Map.of(KEY, shared.encode()))
        .orElse(Map.of());
  }

  /** Returns a message if parameters differ. An engine need not report them. */
  static Optional<String> compare(StandbyUnit unit, SourceReport report) {
    if (!report.manifest().position().containsKey(KEY)) {
      return Optional.empty();
    }
    Optional<EncryptionKey> key =
        Place.allKeys(unit.context()).stream()
            .filter(one -> one.id().equals(report.manifest().keyId()))
            .findFirst();
    return unit.engine()
        .parameters(unit.instance())
        .flatMap(own -> new SharedParameters(own, key).describeDifferences(report.value(KEY)));
  }

  String encode() {
    var text = new StringBuilder();
    for (String name : new TreeSet<>(own.values().keySet())) {
      String line = name + "=" + conceal(name, own.values().getOrDefault(name, "")) + "\n";
      if (text.length() + line.length() > MAX_LENGTH) {
        return text + TRUNCATED;
      }
      text.append(line);
    }
    return text.toString();
  }

  Optional<String> describeDifferences(String encoded) {
    var source = new TreeMap<String, String>();
    encoded
        .lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .forEach(line -> source.put(line.group(1), line.group(2)));
    var names = new TreeSet<>(own.values().keySet());
    names.addAll(source.keySet());
    boolean isTruncated = encoded.endsWith(TRUNCATED);
    List<String> differences =
        names.stream()
            .filter(name -> !isTruncated || source.ceilingKey(name) != null)
            .flatMap(name -> describe(name, Optional.ofNullable(source.get(name))).stream())
            .toList();
    var sentences = new ArrayList<String>();
    if (!differences.isEmpty()) {
      sentences.add(
          "Parameters differ from the source's: %s. The standby's values apply after a takeover, which may restart its primary. To avoid that, give both sets the same spec.parameters and spec.resources."
              .formatted(abbreviate(differences)));
    }
    if (isTruncated) {
      sentences.add("Only the source's first %s parameters are compared.".formatted(source.size()));
    }
    return sentences.stream().reduce((first, second) -> first + " " + second);
  }

  private static String abbreviate(List<String> differences) {
    var text = new StringJoiner(", ");
    int named = 0;
    while (named < differences.size() && text.length() < MAX_MESSAGE_LENGTH) {
      text.add(differences.get(named++));
    }
    return text
        + (named < differences.size() ? " and " + (differences.size() - named) + " more" : "");
  }

  private Optional<String> describe(String name, Optional<String> reported) {
    Optional<Parameter> parameter = Optional.ofNullable(listed.get(name));
    // The data has fixed these. A default in parentheses is a description, and not a value.
    if (parameter.filter(one -> one.impact() == Impact.IMMUTABLE).isPresent()) {
      return Optional.empty();
    }
    Optional<String> byDefault =
        parameter
            .map(Parameter::defaultValue)
            .filter(value -> !value.startsWith("("))
            .map(value -> conceal(name, value));
    Optional<String> source = reported.or(() -> byDefault);
    Optional<String> standby =
        Optional.ofNullable(own.values().get(name))
            .map(value -> conceal(name, value))
            .or(() -> byDefault);
    return source.isPresent() && standby.isPresent() && isSame(name, source.get(), standby.get())
        ? Optional.empty()
        : Optional.of("%s (source: %s; standby: %s)".formatted(name, show(source), show(standby)));
  }

  private boolean isSame(String name, String source, String standby) {
    if (source.startsWith(HIDDEN) && standby.startsWith(HIDDEN)) {
      return key.isEmpty() || source.equals(standby);
    }
    Parameter parameter = listed.get(name);
    return source.replace(", ", ",").equalsIgnoreCase(standby.replace(", ", ","))
        || (parameter != null
            ? own.equivalence().same(parameter, source, standby)
            : Stream.of(ParameterType.BOOLEAN, ParameterType.SIZE, ParameterType.DECIMAL)
                .map(type -> Parameter.named(name, type).describe(""))
                .anyMatch(guessed -> guessed.same(source, standby)));
  }

  private static String show(Optional<String> value) {
    return value
        .filter(text -> !text.isEmpty())
        .map(text -> text.startsWith(HIDDEN) ? "a hidden value" : text)
        .orElse("not set");
  }

  private String conceal(String name, String value) {
    return value.isEmpty() || (PLAIN.matcher(value).matches() && isPublic(name, value))
        ? value
        : HIDDEN + key.map(secret -> KeyedDigests.of(secret, KEY, List.of(name, value))).orElse("");
  }

  private boolean isPublic(String name, String value) {
    Parameter parameter = listed.get(name);
    if (parameter == null) {
      return SCALAR.matcher(value).matches() && !SECRET_NAME.matcher(name).find();
    }
    return parameter.type() != ParameterType.STRING
        || !parameter.range().values().isEmpty()
        || WORDS.matcher(value).matches();
  }
}
