package io.upm.runtime.validation;

import io.upm.api.SetTopologySpec;
import io.upm.api.UnitSetSpec;
import io.upm.api.VersionText;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Mode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Engine, version, mode and parameters: what only the plugin knows. */
public final class EngineRules {
  /** Variable with the mode, from the time before {@code spec.topology}. */
  public static final String MODE_VARIABLE = "ARCH_MODE";

  private static final Pattern EDITION = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

  private static final String NO_TYPE =
      "no plugin serves at the moment, so there is no type; \"upm plugin list\" says what is"
          + " awaited, and \"upm plugin install\" brings one";

  private EngineRules() {}

  static List<Problem> check(SetSubject subject) {
    var problems = new ArrayList<Problem>();
    UnitSetSpec spec = subject.spec();
    if (subject.engine().isEmpty()) {
      problems.add(typeProblem(spec.type(), subject.engines()));
    } else {
      plugin(subject, subject.engine().get(), problems);
      version(subject, subject.engine().get(), problems);
      mode(subject, subject.engine().get().descriptor(), problems);
      votes(subject, subject.engine().get()).ifPresent(problems::add);
    }
    String edition = spec.edition();
    if (edition != null && !edition.isEmpty() && !EDITION.matcher(edition).matches()) {
      problems.add(
          new Problem(
              "spec.edition",
              edition,
              "lower-case letters, digits, dots and dashes: it is part of"
                  + " the image's version"));
    }
    subject.served().flatMap(served -> edition(spec, served)).ifPresent(problems::add);
    problems.addAll(ParameterValues.shape("spec.parameters", spec.parameters()));
    subject
        .served()
        .ifPresent(served -> {
          var catalog = served.engine().parameters(served.version());
          var parameters = ParameterValues.text(spec.parameters(), catalog);
          problems.addAll(parameters(served.engine(), served.version(), parameters));
          subject
              .surroundings()
              .data()
              .forEach(data -> problems.addAll(data.check(catalog, parameters)));
        });
    return problems;
  }

  /** An edition that has versions of its own goes with those versions, and only with them. */
  private static Optional<Problem> edition(UnitSetSpec spec, SetSubject.Served served) {
    Engine engine = served.engine();
    String given = Objects.requireNonNullElse(spec.edition(), "");
    Optional<String> required = engine.edition(served.version());
    if (required.isPresent()) {
      return required
          .filter(edition -> !edition.equals(given))
          .map(edition ->
              new Problem(
                  "spec.edition",
                  given,
                  "\"%s\", which version %s belongs to".formatted(edition, spec.version())));
    }
    String series =
        engine.descriptor().series().stream()
            .filter(
                one -> !given.isEmpty() && engine.edition(one.since()).equals(Optional.of(given)))
            .map(EngineRules::range)
            .collect(Collectors.joining(", "));
    return series.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Problem(
                "spec.version",
                spec.version(),
                "a version of the edition %s: %s".formatted(given, series)));
  }

  /** What is wrong with parameters, and what to do about it. */
  public static List<Problem> parameters(
      Engine engine, EngineVersion version, Map<String, String> values) {
    return engine.parameters(version).check(values).stream()
        .map(problem ->
            problem.field().equals("spec.parameters") ? advised(problem, engine, version) : problem)
        .toList();
  }

  /** An unknown name may be one that users know from the engine's own files. */
  private static Problem advised(Problem problem, Engine engine, EngineVersion version) {
    String list = "upm explain %s %s".formatted(engine.descriptor().engine(), version);
    return new Problem(
        problem.field(),
        problem.value(),
        engine
            .insteadOfParameter(problem.value(), version)
            .orElse(
                problem.allowed().equals(ParameterCatalog.UNKNOWN)
                    ? "%s; \"%s\" lists them".formatted(problem.allowed(), list)
                    : problem.allowed()));
  }

  /**
   * What is wrong with a type that no plugin serves.
   *
   * @param types those that are served
   */
  public static Problem typeProblem(String type, Collection<String> types) {
    return new Problem(
        "spec.type", type, types.isEmpty() ? NO_TYPE : "one of " + String.join(", ", types));
  }

  private static void plugin(SetSubject subject, Engine engine, List<Problem> problems) {
    String wanted = subject.spec().pluginVersion();
    if (!wanted.isEmpty() && engine.inVersion(wanted).isEmpty()) {
      problems.add(pluginProblem("spec.plugin.version", wanted, engine));
    }
  }

  /** What is wrong with a version of a plugin that isn't there. */
  public static Problem pluginProblem(String field, String version, Engine engine) {
    return new Problem(
        field,
        version,
        "a version of the plugin that is there: " + String.join(", ", engine.versions()));
  }

  private static void version(SetSubject subject, Engine engine, List<Problem> problems) {
    Optional<String> unquoted = VersionText.unquoted(subject.spec().version());
    if (unquoted.isPresent()) {
      problems.add(
          new Problem(
              "spec.version",
              unquoted.get(),
              "a string; put the version in quotes, because YAML reads an unquoted 17.10 as the"
                  + " number 17.1"));
    } else if (subject.served().isEmpty()) {
      problems.add(versionProblem("spec.version", subject.spec().version(), engine.descriptor()));
    }
    subject.served().flatMap(served -> path(subject, served)).ifPresent(problems::add);
  }

  /**
   * What the data that units serve keep from the wanted version. While a part of them is upgraded,
   * the version of the others is the way back, whatever the upgraded ones make of it.
   */
  private static Optional<Problem> path(SetSubject subject, SetSubject.Served served) {
    EngineVersion wanted = served.version();
    if (subject.surroundings().preparedFor().equals(wanted.toString())) {
      return Optional.empty();
    }
    Set<EngineVersion> present = subject.surroundings().versions();
    boolean reverts = present.stream().anyMatch(one -> one.compareTo(wanted) <= 0);
    return present.stream()
        .filter(one -> one.compareTo(wanted) != 0)
        .filter(one -> !reverts || one.compareTo(wanted) < 0)
        .sorted()
        .flatMap(one -> served.engine().versionObstacle(one, wanted).stream())
        .findFirst()
        .map(allowed -> new Problem("spec.version", subject.spec().version(), allowed));
  }

  /** What is wrong with a version that an engine doesn't serve. */
  public static Problem versionProblem(String field, String version, EngineDescriptor descriptor) {
    String series =
        descriptor.series().stream().map(EngineRules::range).collect(Collectors.joining(", "));
    return new Problem(
        field, version, "a version of %s: %s".formatted(descriptor.displayName(), series));
  }

  private static String range(EngineSeries series) {
    return "%s (from %s to before %s)".formatted(series.name(), series.since(), series.until());
  }

  private static void mode(
      SetSubject subject, EngineDescriptor descriptor, List<Problem> problems) {
    Optional<String> variable = subject.variable(MODE_VARIABLE);
    variable
        .filter(mode -> descriptor.mode(mode).isEmpty())
        .ifPresent(mode ->
            problems.add(new Problem("spec.env." + MODE_VARIABLE, mode, modes(descriptor))));
    SetTopologySpec topology = subject.spec().topology();
    if (topology == null) {
      return;
    }
    Optional<Mode> mode = descriptor.mode(topology.mode());
    if (mode.isEmpty()) {
      problems.add(new Problem("spec.topology.mode", topology.mode(), modes(descriptor)));
      return;
    }
    topologyMode(subject, mode.get(), problems);
    variable
        .filter(other -> !other.equals(topology.mode()))
        .ifPresent(other ->
            problems.add(
                new Problem(
                    "spec.env." + MODE_VARIABLE,
                    other,
                    "the same as spec.topology.mode, \"%s\", or leave it out"
                        .formatted(topology.mode()))));
  }

  /** Members that go with their votes leave the rest without a majority, or become a second one. */
  private static Optional<Problem> votes(SetSubject subject, Engine engine) {
    SetTopologySpec topology = subject.spec().topology();
    String wanted = topology == null ? "" : topology.mode();
    List<String> held = subject.surroundings().modes();
    return held.stream()
        .distinct()
        .filter(mode -> held.size() > 1 && !mode.equals(wanted) && engine.membersVote(mode))
        .findFirst()
        .map(mode ->
            new Problem(
                "spec.topology.mode",
                wanted,
                engine.group(subject.name(), mode, Map.of()).isPresent()
                    ? "\"%s\", because the units hold the data or votes of that mode; add a UnitSet with the new mode to the cluster instead"
                        .formatted(mode)
                    : "\"%s\", as the set has %d units that vote; to leave it, first set spec.units to 1 and wait until the others are gone"
                        .formatted(mode, held.size())));
  }

  private static void topologyMode(SetSubject subject, Mode mode, List<Problem> problems) {
    if (mode.topologyKind().isEmpty()) {
      problems.add(
          new Problem(
              "spec.topology.mode",
              mode.name(),
              "a mode that has a topology to manage; leave spec.topology out for this one"));
    }
    if (subject.spec().units() < mode.minimumUnits()) {
      problems.add(
          new Problem(
              "spec.units",
              Integer.toString(subject.spec().units()),
              "at least %d for the mode \"%s\"".formatted(mode.minimumUnits(), mode.name())));
    }
  }

  private static String modes(EngineDescriptor descriptor) {
    return descriptor.modes().isEmpty()
        ? "%s has no modes: leave it out".formatted(descriptor.displayName())
        : "one of " + descriptor.modes().stream().map(Mode::name).collect(Collectors.joining(", "));
  }
}
