package io.upm.spi.config;

import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parameters of one engine version, by name.
 *
 * <p>A name that ends with an asterisk is a wildcard, which stands for all unlisted names with that
 * prefix. The wildcard {@code *} makes the catalog open: it accepts any name and leaves the check
 * to the engine. An unlisted name is still refused if the plugin reserves it, if it is a typo of a
 * listed name, or if it isn't safe to write into a configuration file.
 */
public final class ParameterCatalog {
  /**
   * The {@link Problem#allowed} text for a name that resembles no parameter. Callers that show it
   * may add details.
   */
  public static final String UNKNOWN = "a parameter that can be set in this engine version";

  private static final String FIELD = "spec.parameters.";
  private static final Pattern CAMEL_CASE_BOUNDARY = Pattern.compile("(?<=[a-z])(?=[A-Z])");

  /** A dollar sign is allowed only in the name of a nested Java class, as loggers have them. */
  private static final Pattern UNLISTED_NAME =
      Pattern.compile("(?=.{1,250}$)\\w[\\w.-]*(\\.[A-Z]\\w*(\\$\\w+)+)?");

  private final SortedMap<String, Parameter> byName;

  private ParameterCatalog(SortedMap<String, Parameter> byName) {
    this.byName = byName;
  }

  /**
   * Creates a catalog.
   *
   * @throws IllegalArgumentException if two parameters have the same name
   */
  public static ParameterCatalog of(Collection<Parameter> parameters) {
    var byName = new TreeMap<String, Parameter>();
    for (Parameter parameter : parameters) {
      if (byName.put(parameter.name(), parameter) != null) {
        throw new IllegalArgumentException("parameter " + parameter.name() + " is declared twice");
      }
    }
    return new ParameterCatalog(byName);
  }

  public List<Parameter> all() {
    return List.copyOf(byName.values());
  }

  /**
   * Finds a parameter by name. Letters may be in any case. Words may be separated by underscores,
   * dashes or dots, or written in camel case, as the engines' manuals do.
   */
  public Optional<Parameter> find(String name) {
    return findEntry(name).or(() -> findByWildcard(name));
  }

  /** Whether a parameter has an entry of its own, as opposed to matching a wildcard or nothing. */
  public boolean lists(String name) {
    return !isWildcard(name) && findEntry(name).isPresent();
  }

  private static boolean isWildcard(String name) {
    return name.endsWith("*");
  }

  private Optional<Parameter> findEntry(String name) {
    return Stream.of(name, name.replace('-', '_'), name.replace('_', '-'))
        .flatMap(spelling -> Stream.ofNullable(byName.get(spelling)))
        .findFirst()
        .or(() -> findIgnoringCase(name))
        .or(() -> findIgnoringCase(CAMEL_CASE_BOUNDARY.matcher(name).replaceAll("_")));
  }

  /** The longest matching wildcard describes the parameter, which keeps the user's name for it. */
  private Optional<Parameter> findByWildcard(String name) {
    return byName.values().stream()
        .filter(candidate ->
            isWildcard(candidate.name())
                && name.startsWith(candidate.name().substring(0, candidate.name().length() - 1)))
        .max(Comparator.comparingInt(candidate -> candidate.name().length()))
        .map(candidate ->
            new Parameter(
                name,
                candidate.type(),
                candidate.unit(),
                candidate.range(),
                candidate.defaultValue(),
                candidate.impact(),
                candidate.served(),
                candidate.description()));
  }

  private Optional<Parameter> findIgnoringCase(String name) {
    String wanted = withUnderscores(name);
    return byName.values().stream()
        .filter(candidate -> withUnderscores(candidate.name()).equalsIgnoreCase(wanted))
        .findFirst();
  }

  private static String withUnderscores(String name) {
    return name.replace('-', '_').replace('.', '_');
  }

  /** Validates a set of values. Returns an empty list if they can be rendered. */
  public List<Problem> check(Map<String, String> values) {
    return check(values, _ -> Optional.empty());
  }

  /**
   * Validates a set of values, and refuses the unlisted names that the plugin reserves.
   *
   * @param reserved returns what to do instead of setting a name, or empty if it isn't reserved;
   *     see {@link io.upm.spi.EnginePlugin#insteadOfParameter}
   */
  public List<Problem> check(
      Map<String, String> values, Function<String, Optional<String>> reserved) {
    var problems = new ArrayList<Problem>();
    for (var entry : new TreeMap<>(values).entrySet()) {
      String name = entry.getKey();
      Parameter parameter = find(name).orElse(null);
      if (parameter == null) {
        problems.add(
            new Problem(
                "spec.parameters", name, reserved.apply(name).orElseGet(() -> suggestion(name))));
      } else if (!lists(name)) {
        reserved
            .apply(name)
            .or(() -> refuseUnlistedName(name, values.keySet()))
            .map(allowed -> new Problem("spec.parameters", name, allowed))
            .or(() -> checkUnlistedValue(parameter, entry.getValue()))
            .ifPresent(problems::add);
      } else if (!name.equals(chosenSpelling(parameter, values))) {
        problems.add(
            new Problem(
                "spec.parameters",
                name,
                "only one spelling; %s is set too".formatted(chosenSpelling(parameter, values))));
      } else {
        parameter
            .check(entry.getValue())
            .map(problem -> new Problem(FIELD + name, problem.value(), problem.allowed()))
            .ifPresent(problems::add);
      }
    }
    return problems;
  }

  private Optional<String> refuseUnlistedName(String name, Set<String> given) {
    if (!UNLISTED_NAME.matcher(name).matches()) {
      return Optional.of("use a name of letters, digits, underscores, dots and dashes");
    }
    List<String> meant = listedNames().filter(listed -> Spelling.isTypo(name, listed)).toList();
    if (!meant.isEmpty()) {
      return Optional.of("write " + String.join(" or ", meant));
    }
    return given.stream()
        .filter(other -> withUnderscores(other).equalsIgnoreCase(withUnderscores(name)))
        .min(Comparator.naturalOrder())
        .filter(first -> !first.equals(name))
        .map("only one spelling; %s is set too"::formatted);
  }

  /** Some engines end a line at a carriage return, and the rest would be another setting. */
  private static Optional<Problem> checkUnlistedValue(Parameter parameter, String value) {
    return value.indexOf('\r') < 0
        ? parameter.check(value)
        : Optional.of(new Problem(FIELD + parameter.name(), value, "use text on one line"));
  }

  private Stream<String> listedNames() {
    return byName.keySet().stream().filter(name -> !isWildcard(name));
  }

  /**
   * Returns the user's spelling of a parameter. If there are several, the engine's own is
   * preferred.
   */
  private String chosenSpelling(Parameter parameter, Map<String, String> values) {
    return values.containsKey(parameter.name())
        ? parameter.name()
        : values.keySet().stream()
            .filter(name -> find(name).filter(parameter::equals).isPresent())
            .min(Comparator.naturalOrder())
            .orElse(parameter.name());
  }

  private String suggestion(String name) {
    List<String> suggestions = Spelling.meant(name, listedNames().toList());
    return suggestions.isEmpty() ? UNKNOWN : "write " + String.join(" or ", suggestions);
  }

  /**
   * Returns a problem for each {@linkplain Impact#IMMUTABLE immutable} parameter that changes, or
   * an empty list if the instance can run with the new values.
   *
   * @param former the values that were set when the instance last ran
   * @param wanted the values that are set now
   */
  public List<Problem> checkChange(Map<String, String> former, Map<String, String> wanted) {
    var problems = new ArrayList<Problem>();
    Map<String, String> served = withCanonicalNames(former);
    Map<String, String> given = withCanonicalNames(wanted);
    for (Parameter parameter : byName.values()) {
      String before = served.getOrDefault(parameter.name(), parameter.defaultValue());
      String after = given.getOrDefault(parameter.name(), parameter.defaultValue());
      if (parameter.impact() == Impact.IMMUTABLE && !parameter.same(before, after)) {
        problems.add(
            new Problem(
                FIELD + chosenSpelling(parameter, wanted),
                after,
                ("%s, which the data was created with; for another value, create a new"
                        + " UnitSet and load a backup into it")
                    .formatted(before.isEmpty() ? "no value" : '"' + before + '"')));
      }
    }
    return problems;
  }

  /**
   * Returns the values as they are written for the engine. Values of unknown names are unchanged.
   */
  public Map<String, String> normalize(Map<String, String> values) {
    var normalized = new TreeMap<String, String>();
    withCanonicalNames(values)
        .forEach((name, value) -> {
          Parameter parameter = find(name).orElse(null);
          normalized.put(name, parameter == null ? value : parameter.normalize(value));
        });
    return normalized;
  }

  /** Replaces each name with the engine's spelling. */
  private Map<String, String> withCanonicalNames(Map<String, String> values) {
    var withCanonicalNames = new TreeMap<String, String>();
    values.forEach((name, value) ->
        withCanonicalNames.put(find(name).map(Parameter::name).orElse(name), value));
    return withCanonicalNames;
  }
}
