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
import io.upm.spi.engine.EngineVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders the output of {@code upm explain} for one engine version. */
public final class ManualText {
  private final EngineManual manual;
  private final Series series;
  private final Map<String, Setting> settings;

  /**
   * @param version a supported version, as in spec.version
   */
  public ManualText(EngineManual manual, String version) {
    this.manual = manual;
    this.series = manual.seriesOf(version).orElseThrow();
    this.settings = manual.settings(version);
  }

  /**
   * @param version as in spec.version; null for the newest release series
   * @throws CliException if the version is not supported
   */
  public static ManualText of(EngineManual manual, @Nullable String version) {
    String effectiveVersion = version == null ? manual.newestSeries().name() : version;
    if (manual.seriesOf(effectiveVersion).isEmpty()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "VERSION: \"%s\" is not allowed: use a supported version of %s: %s"
              .formatted(effectiveVersion, manual.name(), versions(manual)));
    }
    return new ManualText(manual, effectiveVersion);
  }

  /** Returns the first version of the described release series. */
  public EngineVersion firstVersion() {
    return EngineVersion.parse(series.since());
  }

  /** Returns the names and ranges of all release series. */
  private static String versions(EngineManual manual) {
    return manual.series().stream().map(ManualText::range).collect(Collectors.joining(", "));
  }

  private static String range(Series one) {
    return "%s (from %s to before %s)".formatted(one.name(), one.since(), one.until());
  }

  /** Lists all modes, actions and parameters, one per line. */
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

  /** Describes one parameter, action or mode. The result is empty if the name is unknown. */
  public Optional<List<String>> describe(String name) {
    return settings.values().stream()
        .filter(one -> normalize(one.name()).equals(normalize(name)))
        .findFirst()
        .map(ManualText::details)
        .or(() -> find(manual.actions(), ActionSummary::name, name).map(ManualText::details))
        .or(() -> find(manual.modes(), ModeEntry::name, name).map(ManualText::details));
  }

  /** Returns the known names that are similar to an unknown one. */
  public List<String> suggestions(String name) {
    return Spelling.meant(
        name,
        Stream.of(
                settings.keySet().stream(),
                manual.actions().stream().map(ActionSummary::name),
                manual.modes().stream().map(ModeEntry::name))
            .flatMap(names -> names)
            .toList());
  }

  /** Parameter names ignore case, and treat dashes and underscores alike. */
  private static String normalize(String name) {
    return name.replace('-', '_').toLowerCase(Locale.ROOT);
  }

  private static <T> Optional<T> find(List<T> all, Function<T, String> names, String name) {
    return all.stream().filter(one -> names.apply(one).equals(name)).findFirst();
  }

  private Table modes() {
    var table =
        new Table(
            Column.of("MODE"), Column.of("MIN UNITS"), Column.of("KIND"), Column.of("DESCRIPTION"));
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
                action.description().isEmpty() ? parameterSummary(action) : action.description()));
    return table;
  }

  /** The fallback description for an action that its plugin doesn't describe. */
  private static String parameterSummary(ActionSummary action) {
    return action.parameters().isEmpty() ? "" : "takes " + String.join(" ", action.parameters());
  }

  public Table parameters() {
    var table =
        new Table(
            Column.of("PARAMETER"),
            Column.of("DEFAULT"),
            Column.of("TAKES EFFECT"),
            Column.of("ALLOWED"));
    settings
        .values()
        .forEach(one -> table.row(one.name(), one.defaultValue(), one.inForce(), one.allowed()));
    return table;
  }

  private static List<String> details(Setting one) {
    var lines =
        new ArrayList<>(
            List.of(
                "%s: %s".formatted(one.name(), one.description()),
                "  allowed:      " + one.allowed(),
                "  default:      " + (one.defaultValue().isEmpty() ? "-" : one.defaultValue()),
                "  takes effect: " + one.inForce()));
    if (!one.since().isEmpty()) {
      lines.add("  added in:     " + one.since());
    }
    if (!one.until().isEmpty()) {
      lines.add("  removed in:   " + one.until());
    }
    lines.add("  set with:     spec.parameters.%s of the UnitSet".formatted(one.name()));
    return lines;
  }

  private static List<String> details(ActionSummary action) {
    return List.of(
        action.name()
            + ": "
            + (action.description().isEmpty()
                ? "an action that runs in the database's Pod"
                : action.description()),
        "  parameters:    "
            + (action.parameters().isEmpty() ? "-" : String.join(" ", action.parameters())),
        "  engine:        " + action.engine(),
        "  may lose data: " + (action.destructive() ? "yes" : "no"),
        "  run with:      spec.action of a GrpcCall");
  }

  private static List<String> details(ModeEntry mode) {
    return List.of(
        "%s: %s".formatted(mode.name(), mode.description()),
        "  units:    at least " + mode.units(),
        "  kind:     " + (mode.kind().isEmpty() ? "-" : mode.kind()),
        "  set with: spec.topology.mode of the UnitSet");
  }
}
