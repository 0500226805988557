package io.upm.cli.text;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.Table.Column;
import io.upm.runtime.engine.ActionSummary;
import io.upm.runtime.engine.EngineManual;
import io.upm.runtime.engine.EngineManual.ModeEntry;
import io.upm.runtime.engine.EngineManual.Series;
import io.upm.runtime.engine.EngineManual.Setting;
import io.upm.spi.config.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@code upm explain} says of an engine in one version. Pure. */
public final class ManualText {
  private final EngineManual manual;
  private final Series series;
  private final Map<String, Setting> settings;

  /**
   * @param version as a user writes it, which is known
   */
  public ManualText(EngineManual manual, String version) {
    this.manual = manual;
    this.series = manual.seriesOf(version).orElseThrow();
    this.settings = manual.settings(version);
  }

  /**
   * Of a version as a user writes it.
   *
   * @param version the newest series when not given
   * @throws CliException when the engine has no such version
   */
  public static ManualText of(EngineManual manual, @Nullable String version) {
    String at = version == null ? manual.series().getLast().name() : version;
    if (manual.seriesOf(at).isEmpty()) {
      throw new CliException(
          ExitCodes.TROUBLE,
          "VERSION: \"%s\" is not allowed: a version of %s: %s"
              .formatted(at, manual.name(), versions(manual)));
    }
    return new ManualText(manual, at);
  }

  /** Names and ranges of all series. */
  private static String versions(EngineManual manual) {
    return manual.series().stream().map(ManualText::range).collect(Collectors.joining(", "));
  }

  private static String range(Series one) {
    return "%s (from %s to before %s)".formatted(one.name(), one.since(), one.until());
  }

  /** Everything, a line each. */
  public List<String> all() {
    var lines = new ArrayList<String>();
    lines.add(
        "%s %s (plugin %s); versions: %s"
            .formatted(manual.name(), series.name(), manual.plugin(), versions(manual)));
    if (!manual.modes().isEmpty()) {
      lines.add("");
      lines.addAll(modes().lines(Integer.MAX_VALUE));
    }
    if (!manual.actions().isEmpty()) {
      lines.add("");
      lines.addAll(actions().lines(Integer.MAX_VALUE));
    }
    if (!settings.isEmpty()) {
      lines.add("");
      lines.addAll(parameters().lines(Integer.MAX_VALUE));
    }
    return lines;
  }

  /** One parameter, action or mode; empty when there is none of that name. */
  public Optional<List<String>> one(String name) {
    return settings.values().stream()
        .filter(one -> plain(one.name()).equals(plain(name)))
        .findFirst()
        .map(ManualText::about)
        .or(() -> find(manual.actions(), ActionSummary::name, name).map(ManualText::about))
        .or(() -> find(manual.modes(), ModeEntry::name, name).map(ManualText::about));
  }

  /** Names that are like one that isn't there. */
  public List<String> near(String name) {
    return Spelling.meant(
        name,
        Stream.of(
                settings.keySet().stream(),
                manual.actions().stream().map(ActionSummary::name),
                manual.modes().stream().map(ModeEntry::name))
            .flatMap(names -> names)
            .toList());
  }

  /** Names of parameters are taken however they are written. */
  private static String plain(String name) {
    return name.replace('-', '_').toLowerCase(Locale.ROOT);
  }

  private static <T> Optional<T> find(List<T> all, Function<T, String> names, String name) {
    return all.stream().filter(one -> names.apply(one).equals(name)).findFirst();
  }

  private Table modes() {
    var table =
        new Table(
            Column.of("MODE"),
            Column.of("UNITS AT LEAST"),
            Column.of("KIND"),
            Column.of("DESCRIPTION"));
    manual
        .modes()
        .forEach(mode ->
            table.row(mode.name(), String.valueOf(mode.units()), mode.kind(), mode.description()));
    return table;
  }

  private Table actions() {
    var table =
        new Table(
            Column.of("ACTION"),
            Column.of("ENGINE"),
            Column.of("MAY LOSE DATA"),
            Column.of("DESCRIPTION"));
    manual
        .actions()
        .forEach(action ->
            table.row(
                action.name(),
                action.engine(),
                action.destructive() ? "yes" : "no",
                action.description().isEmpty() ? takes(action) : action.description()));
    return table;
  }

  /** All that can be said of an action whose plugin doesn't describe it. */
  private static String takes(ActionSummary action) {
    return action.parameters().isEmpty() ? "" : "takes " + String.join(" ", action.parameters());
  }

  public Table parameters() {
    var table =
        new Table(
            Column.of("PARAMETER"),
            Column.of("DEFAULT"),
            Column.of("IN FORCE"),
            Column.of("ALLOWED"));
    settings
        .values()
        .forEach(one -> table.row(one.name(), one.defaultValue(), one.inForce(), one.allowed()));
    return table;
  }

  private static List<String> about(Setting one) {
    var lines =
        new ArrayList<>(
            List.of(
                "%s: %s".formatted(one.name(), one.description()),
                "  allowed:   " + one.allowed(),
                "  default:   " + (one.defaultValue().isEmpty() ? "-" : one.defaultValue()),
                "  in force:  " + one.inForce()));
    if (!one.since().isEmpty()) {
      lines.add("  since:     " + one.since());
    }
    if (!one.until().isEmpty()) {
      lines.add("  gone in:   " + one.until());
    }
    lines.add("  set it by: spec.parameters.%s of the UnitSet".formatted(one.name()));
    return lines;
  }

  private static List<String> about(ActionSummary action) {
    return List.of(
        action.name()
            + ": "
            + (action.description().isEmpty()
                ? "an action beside the database"
                : action.description()),
        "  parameters:    "
            + (action.parameters().isEmpty() ? "-" : String.join(" ", action.parameters())),
        "  engine:        " + action.engine(),
        "  may lose data: " + (action.destructive() ? "yes" : "no"),
        "  call it by:    spec.action of a GrpcCall");
  }

  private static List<String> about(ModeEntry mode) {
    return List.of(
        "%s: %s".formatted(mode.name(), mode.description()),
        "  units:     at least " + mode.units(),
        "  kind:      " + (mode.kind().isEmpty() ? "-" : mode.kind()),
        "  set it by: spec.topology.mode of the UnitSet");
  }
}
