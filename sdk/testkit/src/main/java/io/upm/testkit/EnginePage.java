package io.upm.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.host.capability.PluginCapabilities;
import io.upm.host.document.NewSetDefaults;
import io.upm.spi.EnginePlugin;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.config.Parameter;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.testkit.crd.RecordSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the reference page of an engine in Markdown: versions, ports, volumes, accounts, modes,
 * kinds, actions, metrics and every parameter. The output is deterministic, so that a test can
 * detect when a checked-in page is out of date.
 */
public final class EnginePage {
  /**
   * If this system property is true, {@link #assertUpToDate} writes the page instead of comparing
   * it.
   */
  public static final String UPDATE = "upm.docs.update";

  /** Higher than any patch number that a vendor uses. */
  private static final int MAX_PATCH = 999_999;

  private final EnginePlugin plugin;
  private final EngineDescriptor engine;
  private final StringBuilder page = new StringBuilder();

  private EnginePage(EnginePlugin plugin) {
    this.plugin = plugin;
    this.engine = plugin.descriptor();
  }

  /** Returns the page's text. */
  public static String of(EnginePlugin plugin) {
    return new EnginePage(plugin).write();
  }

  /**
   * Compares a checked-in page with the one generated from the plugin.
   *
   * @throws AssertionError if they differ, with instructions
   */
  public static void assertUpToDate(Path file, EnginePlugin plugin) {
    String expected = of(plugin);
    try {
      if (Boolean.getBoolean(UPDATE)) {
        Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        Files.writeString(file, expected);
      } else if (!Files.exists(file) || !Files.readString(file).equals(expected)) {
        throw new AssertionError(
            "%s is out of date; run with -D%s=true and commit the difference"
                .formatted(file, UPDATE));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String write() {
    page.append("<!-- Generated from the plugin's descriptors. Edit those, not this file. -->\n");
    page.append("# %s%n%n".formatted(engine.displayName()));
    page.append(
        "`spec.type: %s`. The engine runs as user %d. Its minimum limits are %s.%n%n"
            .formatted(engine.engine(), engine.userId(), engine.minimum()));
    table(
        "Versions",
        "series | from | below | image",
        engine.series().stream()
            .map(item ->
                row(
                    code(item.name()),
                    item.since().unqualified(),
                    item.until(),
                    code(item.image()))));
    table(
        "Ports",
        "name | number | used by",
        engine.ports().stream()
            .map(item ->
                row(code(item.name()), item.number(), item.client() ? "clients" : "the units")));
    table(
        "Volumes",
        "name | purpose | required",
        engine.volumes().stream()
            .map(
                item -> row(code(item.name()), lowerCase(item.purpose()), yesNo(item.required()))));
    table(
        "Accounts",
        "purpose | variable in `spec.env` | default user | password required |" + " description",
        engine.accounts().stream()
            .map(item ->
                row(
                    item.purpose(),
                    code(item.variable()),
                    code(item.defaultUser()),
                    yesNo(item.required()),
                    item.description())));
    table(
        "Modes",
        "`spec.topology.mode` | minimum units | kind | description",
        engine.modes().stream()
            .map(item ->
                row(
                    code(item.name()),
                    item.minimumUnits(),
                    item.topologyKind().isEmpty() ? "none" : code(item.topologyKind()),
                    item.description())));
    capabilities();
    metrics();
    parameters();
    return page.toString();
  }

  private void capabilities() {
    table(
        "Topology kinds",
        "kind | `kubectl get` | roles | Pod label",
        plugin.topologies(Samples.runtimeContext()).stream()
            .<TopologyDescriptor<?>>map(TopologyManager::descriptor)
            .map(item ->
                row(
                    code(item.kind()),
                    code(item.plural()) + ", " + code(item.shortName()),
                    String.join(", ", item.roles()),
                    code(item.labelPrefix() + ".name"))));
    table(
        "Actions",
        "name | description | parameters | engine state | may lose data |"
            + " cancellable | result is deleted by | in `spec.restoreFrom` | verifies"
            + " backups of",
        new PluginCapabilities(plugin, Samples.agentContext())
            .actions().stream().map(EnginePage::action));
    table(
        "Parameters of actions",
        "action | parameter | type | required | description",
        new PluginCapabilities(plugin, Samples.agentContext())
            .actions().stream()
                .<ActionDescriptor<?>>map(AgentAction::descriptor)
                .flatMap(EnginePage::parameters));
  }

  private static String action(AgentAction<?> action) {
    ActionDescriptor<?> descriptor = action.descriptor();
    return row(
        code(descriptor.name()),
        action.description(),
        Stream.of(descriptor.parameters().getRecordComponents())
            .map(component -> code(component.getName()))
            .collect(Collectors.joining(", ")),
        lowerCase(descriptor.engine()),
        yesNo(descriptor.destructive()),
        yesNo(descriptor.cancellable()),
        action
            .backup()
            .map(BackupDescriptor::discard)
            .or(() -> action.provision().map(ProvisionDescriptor::drop))
            .map(EnginePage::code)
            .orElse(""),
        action.restores() ? "yes" : "",
        action
            .check()
            .map(check -> check.backups().stream().sorted().map(EnginePage::code))
            .map(names -> names.collect(Collectors.joining(", ")))
            .orElse(""));
  }

  private static Stream<String> parameters(ActionDescriptor<?> action) {
    JsonNode schema = RecordSchema.of(action.parameters());
    Set<String> required = new HashSet<>();
    schema.path("required").forEach(name -> required.add(name.asText()));
    return schema.path("properties").properties().stream()
        .map(item ->
            row(
                code(action.name()),
                code(item.getKey()),
                item.getValue().path("type").asText("any"),
                yesNo(required.contains(item.getKey())),
                item.getValue().path("description").asText()));
  }

  private void metrics() {
    try (EngineLifecycle lifecycle = plugin.lifecycle(Samples.agentContext())) {
      table(
          "Metrics",
          "name | type | unit | labels | description",
          lifecycle.metrics().stream()
              .flatMap(metrics -> metrics.families().stream())
              .map(item ->
                  row(
                      code(item.name()),
                      lowerCase(item.type()),
                      item.unit(),
                      item.labels().stream()
                          .map(EnginePage::code)
                          .collect(Collectors.joining(", ")),
                      item.help())));
    }
  }

  private void parameters() {
    List<EngineVersion> versions =
        engine.series().stream().flatMap(this::boundaryVersions).toList();
    Set<Parameter> all = new LinkedHashSet<>();
    versions.forEach(version -> all.addAll(plugin.parameters(version).all()));
    table(
        "Parameters",
        "name | value | default | a change takes effect | versions | description",
        all.stream()
            .map(item -> NewSetDefaults.applyTo(item, plugin.revisedDefaults()))
            .sorted(Comparator.comparing(Parameter::name))
            .map(item ->
                row(
                    code(item.name()),
                    item.allowed(),
                    item.defaultValue().isEmpty() ? "" : code(item.defaultValue()),
                    switch (item.impact()) {
                      case DYNAMIC -> "at once";
                      case RESTART -> "after a restart";
                      case IMMUTABLE -> "in a new set";
                    },
                    versionRange(item),
                    item.description())));
  }

  /**
   * Returns the first and last version of a series. A parameter that is added or removed within the
   * series exists in one of them.
   */
  private Stream<EngineVersion> boundaryVersions(EngineSeries series) {
    List<Integer> numbers = series.since().numbers();
    List<EngineVersion> boundaryVersions = new ArrayList<>(List.of(series.since()));
    for (int kept = 2; kept > 0; kept--) {
      var last = new ArrayList<>(numbers.subList(0, Math.min(kept, numbers.size())));
      last.add(MAX_PATCH);
      boundaryVersions.add(new EngineVersion(last, series.since().suffix()));
    }
    return boundaryVersions.stream().filter(series::serves);
  }

  private static String versionRange(Parameter parameter) {
    EngineVersion since = parameter.served().since();
    EngineVersion until = parameter.served().until();
    return Stream.of(since == null ? "" : "from " + since, until == null ? "" : "before " + until)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** A table without rows is omitted. */
  private void table(String title, String heading, Stream<String> rows) {
    List<String> lines = rows.toList();
    if (lines.isEmpty()) {
      return;
    }
    page.append("## %s%n%n| %s |%n|".formatted(title, heading));
    page.append(" --- |".repeat(heading.split(" \\| ", -1).length)).append('\n');
    lines.forEach(line -> page.append(line).append('\n'));
    page.append('\n');
  }

  private static String row(Object... cells) {
    return Stream.of(cells)
        .map(cell -> cell.toString().replace("|", "\\|").replace("<", "&lt;"))
        .collect(Collectors.joining(" | ", "| ", " |"));
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }

  private static String lowerCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static String yesNo(boolean value) {
    return value ? "yes" : "no";
  }
}
