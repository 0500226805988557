package io.upm.runtime.publish;

import io.upm.api.EngineEdition;
import io.upm.api.EngineSpec;
import io.upm.api.EngineTraits;
import io.upm.host.capability.PluginCapabilities;
import io.upm.host.codec.RecordCodec;
import io.upm.host.codec.RecordField;
import io.upm.host.document.NewSetDefaults;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.operations.planner.KnownEngine;
import io.upm.runtime.engine.DefaultVersions;
import io.upm.runtime.engine.DetachedAgentContext;
import io.upm.runtime.engine.EngineManual;
import io.upm.runtime.engine.LoadedVersion;
import io.upm.runtime.engine.TopologyKinds;
import io.upm.runtime.validation.StatelessEngines;
import io.upm.spi.EnginePlugin;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.config.Parameter;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.SetDefaults;
import jakarta.validation.constraints.Pattern;
import java.math.BigDecimal;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies a plugin's descriptors into an {@link EngineSpec}, which refers to no class of the plugin.
 */
public final class EngineSpecs {
  private static final long MIB = 1L << 20;

  private EngineSpecs() {}

  /**
   * Asks the plugin for its descriptors.
   *
   * @throws RuntimeException as {@link LoadedPlugin#call} does
   */
  public static KnownEngine of(LoadedVersion version) {
    LoadedPlugin loaded = version.plugin();
    var info =
        new EngineSpec.PluginInfo(
            loaded.key().id(), loaded.key().version(), version.active(), version.bundled());
    return loaded.call(
        "describe",
        plugin -> new KnownEngine(of(plugin, loaded.codec(), info, version.defaultVersions())));
  }

  static EngineSpec of(
      EnginePlugin plugin,
      RecordCodec codec,
      EngineSpec.PluginInfo info,
      DefaultVersions versions) {
    EngineDescriptor engine = plugin.descriptor();
    var actions = new ActionForms(capabilities(plugin).actions(), codec);
    long minimumMemory = engine.minimum().memoryBytes();
    return new EngineSpec(
        engine.engine(),
        engine.displayName(),
        info,
        engine.series().stream()
            .map(one ->
                new EngineSpec.Series(one.name(), one.tagOf(one.since()), one.until().toString()))
            .toList(),
        plugin
            .unitSetDefaults()
            .map(own -> defaults(versions.applyTo(engine.engine(), own)))
            .orElse(null),
        minimumMemory == 0 ? null : memory(minimumMemory),
        engine.modes().stream()
            .map(mode -> mode(mode, capabilities(plugin).backupProfile(mode.name())))
            .toList(),
        plugin.proxy().map(ProxyDescriptor::backendEngine).orElse(null),
        actions.actions(),
        plugin.topologies(Clock::systemUTC).stream()
            .map(manager -> TopologyKinds.describe(manager.descriptor(), codec))
            .toList(),
        EngineManual.seriesByParameter(engine, plugin::parameters).entrySet().stream()
            .map(entry ->
                parameter(
                    NewSetDefaults.applyTo(entry.getKey(), plugin.revisedDefaults()),
                    List.copyOf(entry.getValue())))
            .toList(),
        actions
            .provisioning(Subject.DATABASE, hasOwners(plugin), /* accountOptions= */ Set.of())
            .orElse(null),
        actions
            .provisioning(Subject.USER, /* owner= */ false, plugin.userOptionsWithAccounts())
            .orElse(null),
        editions(plugin, versions),
        traits(plugin));
  }

  static List<EngineEdition> editions(EnginePlugin plugin, DefaultVersions versions) {
    return plugin.editions().stream()
        .map(own -> versions.applyTo(plugin.descriptor().engine(), own))
        .map(edition ->
            new EngineEdition(
                edition.name(),
                edition.displayName(),
                edition.defaultVersion(),
                seriesNames(plugin, edition)))
        .toList();
  }

  static EngineTraits traits(EnginePlugin plugin) {
    var series = new TreeMap<String, EngineTraits.SeriesTraits>();
    plugin
        .descriptor()
        .series()
        .forEach(from ->
            series.put(
                from.name(),
                new EngineTraits.SeriesTraits(
                    from.since().toString(), upgradeTargets(plugin, from))));
    return new EngineTraits(
        plugin.databaseTerm(),
        capabilities(plugin).actions().stream()
            .flatMap(action -> action.check().stream())
            .flatMap(check -> check.backups().stream())
            .sorted()
            .toList(),
        series,
        StatelessEngines.isStatelessByDefault(plugin),
        plugin.descriptor().accounts().stream()
            .collect(
                Collectors.toMap(Account::variable, Account::defaultUser, (first, _) -> first)),
        backupActions(plugin),
        requiredSettings(plugin),
        nameRule(plugin, Subject.DATABASE).orElse(null),
        nameRule(plugin, Subject.USER).orElse(null),
        capabilitiesByMode(plugin),
        !capabilities(plugin).rotatesPasswords());
  }

  private static Map<String, List<String>> capabilitiesByMode(EnginePlugin plugin) {
    var byMode = new TreeMap<String, List<String>>();
    Stream.concat(Stream.of(""), plugin.descriptor().modes().stream().map(Mode::name))
        .forEach(mode ->
            byMode.put(mode, capabilities(plugin).kindsIn(mode).stream().map(Kind::id).toList()));
    return byMode;
  }

  /** An action's schema omits the patterns that JavaScript can't read, and their messages. */
  private static Optional<EngineTraits.NameRule> nameRule(EnginePlugin plugin, Subject subject) {
    return capabilities(plugin).actions().stream()
        .filter(action -> action.provision().filter(one -> one.subject() == subject).isPresent())
        .flatMap(action -> RecordField.of(action.descriptor().parameters()).stream())
        .filter(field -> field.name().equals(ProvisionDescriptor.NAME))
        .flatMap(field -> field.annotation(Pattern.class).stream())
        .filter(pattern -> pattern.flags().length == 0)
        .map(pattern ->
            new EngineTraits.NameRule(
                pattern.regexp(),
                pattern.message().startsWith("{")
                    ? "a name that matches " + pattern.regexp()
                    : pattern.message()))
        .findFirst();
  }

  private static Map<String, String> backupActions(EnginePlugin plugin) {
    var actions = new TreeMap<String, String>();
    for (String mode : modeNames(plugin)) {
      plugin
          .backupProfileOfNewSets(mode)
          .or(() -> capabilities(plugin).backupProfile(mode))
          .ifPresent(profile -> actions.put(mode, profile.action()));
    }
    return actions;
  }

  /** The sets of an engine without modes have the empty one. */
  private static List<String> modeNames(EnginePlugin plugin) {
    List<Mode> modes = plugin.descriptor().modes();
    return modes.isEmpty() ? List.of("") : modes.stream().map(Mode::name).toList();
  }

  private static List<EngineTraits.Setting> requiredSettings(EnginePlugin plugin) {
    return modeNames(plugin).stream()
        .flatMap(mode ->
            plugin.requiredSettings(mode).stream()
                .map(one ->
                    new EngineTraits.Setting(
                        mode,
                        one.variable(),
                        one.description(),
                        one.relatedEngine(),
                        one.relatedModes(),
                        one.sharesAccounts(),
                        one.listedIn())))
        .toList();
  }

  /** A series is a direct target if its last release is one. */
  private static List<EngineTraits.UpgradeTarget> upgradeTargets(
      EnginePlugin plugin, EngineSeries from) {
    return plugin.descriptor().series().stream()
        .filter(to ->
            plugin.edition(to.since()).equals(plugin.edition(from.since()))
                && to.since().compareTo(from.since()) >= 0)
        .map(to ->
            new EngineTraits.UpgradeTarget(
                to.name(),
                plugin
                    .versionObstacle(from.since(), EngineManual.lastRelease(to))
                    .flatMap(_ -> plugin.versionObstacle(from.since(), to.since()))
                    .map(instead -> instead.replace("\"" + to.since() + "\"", to.name() + ".x"))
                    .orElse("")))
        .toList();
  }

  private static List<String> seriesNames(EnginePlugin plugin, Edition edition) {
    return plugin.descriptor().series().stream()
        .filter(one -> plugin.edition(one.since()).equals(Optional.of(edition.name())))
        .map(EngineSeries::name)
        .toList();
  }

  private static boolean hasOwners(EnginePlugin plugin) {
    return plugin.ownership("example", "example").isPresent();
  }

  private static EngineSpec.Defaults defaults(SetDefaults defaults) {
    return new EngineSpec.Defaults(
        defaults.version(),
        emptyToNull(defaults.singleUnitMode()),
        emptyToNull(defaults.replicatedMode()),
        memory(defaults.resources().memoryBytes()),
        defaults.resources().cpuMillis() + "m",
        defaults.tls());
  }

  private static String memory(long bytes) {
    long mebibytes = Math.ceilDiv(bytes, MIB);
    return mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi";
  }

  private static EngineSpec.Mode mode(Mode mode, Optional<BackupProfile> backups) {
    return new EngineSpec.Mode(
        mode.name(),
        mode.minimumUnits(),
        emptyToNull(mode.topologyKind()),
        mode.description(),
        backups.map(BackupProfile::action).orElse(null),
        emptyToNull(backups.map(BackupProfile::logAction).orElse("")),
        backups.filter(profile -> !profile.archiveSettings().isEmpty()).isPresent());
  }

  private static EngineSpec.Parameter parameter(Parameter parameter, List<String> series) {
    return new EngineSpec.Parameter(
        parameter.name(),
        parameter.type().name().toLowerCase(Locale.ROOT),
        emptyToNull(parameter.unit()),
        plain(parameter.range().minimum()),
        plain(parameter.range().maximum()),
        parameter.range().values(),
        parameter.allowed(),
        parameter.defaultValue(),
        parameter.impact().name().toLowerCase(Locale.ROOT),
        Objects.toString(parameter.served().since(), null),
        Objects.toString(parameter.served().until(), null),
        series,
        parameter.description());
  }

  private static @Nullable String plain(@Nullable BigDecimal number) {
    return number == null ? null : number.toPlainString();
  }

  private static @Nullable String emptyToNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static PluginCapabilities capabilities(EnginePlugin plugin) {
    return new PluginCapabilities(plugin, new DetachedAgentContext());
  }
}
