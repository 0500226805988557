package io.upm.runtime.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineSpec;
import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import io.upm.host.capability.PluginCapabilities;
import io.upm.host.codec.RecordField;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.EnginePlugin;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Ownership;
import io.upm.spi.engine.PeerServers;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An engine, backed by its loaded plugin. */
public final class PluginEngine implements Engine {
  private static final Logger LOG = LoggerFactory.getLogger(PluginEngine.class);
  private static final int MAX_CACHED_CATALOGS = 32;

  private final PluginArchive archive;
  private final LoadedPlugin loaded;
  private final ImageOverrides images;
  private final PluginVersions siblings;
  private final CircuitBreaker breaker;
  private final Optional<Canary> canary;
  private final LongAdder faults = new LongAdder();

  /** Cached, because each reconciliation of a Unit or UnitSet needs the catalog several times. */
  private final Map<EngineVersion, ParameterCatalog> catalogs = new ConcurrentHashMap<>();

  /** Cached, because each reconciliation of a UnitSet asks all engines. It has at most one. */
  private volatile @Nullable List<ProxyDescriptor> proxies;

  PluginEngine(
      PluginArchive archive,
      LoadedPlugin loaded,
      ImageOverrides images,
      PluginVersions siblings,
      CircuitBreaker breaker,
      Optional<Canary> canary) {
    this.archive = archive;
    this.loaded = loaded;
    this.images = images;
    this.siblings = siblings;
    this.breaker = breaker;
    this.canary = canary;
  }

  @Override
  public String requiredSpi() {
    return archive.requires();
  }

  @Override
  public PluginKey plugin() {
    return loaded.key();
  }

  @Override
  public List<String> versions() {
    return siblings.versions();
  }

  @Override
  public Optional<Engine> inVersion(String pluginVersion) {
    String version = siblings.resolve(pluginVersion);
    return version.equals(plugin().version())
        ? Optional.of(this)
        : siblings.find(descriptor().engine(), version).map(engine -> engine);
  }

  @Override
  public Path archive() {
    return archive.path();
  }

  @Override
  public EngineDescriptor descriptor() {
    return loaded.descriptor();
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return counted("parameters", () -> catalog(version));
  }

  private ParameterCatalog catalog(EngineVersion version) {
    ParameterCatalog catalog = catalogs.get(version);
    if (catalog == null) {
      catalog = loaded.call("parameters", plugin -> plugin.parameters(version));
      if (catalogs.size() >= MAX_CACHED_CATALOGS) {
        catalogs.clear();
      }
      catalogs.put(version, catalog);
    }
    return catalog;
  }

  @Override
  public Set<Integer> copies(String mode, int ordinal, int units) {
    return callPlugin("copies", plugin -> Set.copyOf(plugin.copies(mode, ordinal, units)));
  }

  @Override
  public boolean sharesUser(Set<String> purposes) {
    return callPlugin("sharesUser", plugin -> plugin.sharesUser(purposes));
  }

  @Override
  public boolean announcesOnePort(String mode) {
    return callPlugin("announcesOnePort", plugin -> plugin.announcesOnePort(mode));
  }

  @Override
  public Set<String> accessParameters() {
    return callPlugin("accessParameters", plugin -> Set.copyOf(plugin.accessParameters()));
  }

  @Override
  public Set<String> additionalClientPorts(String mode) {
    return callPlugin(
        "additionalClientPorts", plugin -> Set.copyOf(plugin.additionalClientPorts(mode)));
  }

  @Override
  public Optional<String> edition(EngineVersion version) {
    return callPlugin("edition", plugin -> Objects.requireNonNull(plugin.edition(version)));
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return callPlugin("unitSetDefaults", plugin -> Objects.requireNonNull(plugin.unitSetDefaults()))
        .map(defaults -> images.defaultVersions().applyTo(descriptor().engine(), defaults));
  }

  @Override
  public List<Edition> editions() {
    return callPlugin("editions", plugin -> List.copyOf(plugin.editions())).stream()
        .map(edition -> images.defaultVersions().applyTo(descriptor().engine(), edition))
        .toList();
  }

  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    return callPlugin("endOfLife", plugin -> Objects.requireNonNull(plugin.endOfLife(version)));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return callPlugin(
        "connectionProfile", plugin -> Objects.requireNonNull(plugin.connectionProfile(request)));
  }

  @Override
  public boolean bypassesProxy(Map<String, String> userOptions) {
    return callPlugin("bypassesProxy", plugin -> plugin.bypassesProxy(userOptions));
  }

  @Override
  public boolean rotatesPasswords() {
    return callPlugin("liveAccounts", plugin -> capabilities(plugin).rotatesPasswords());
  }

  @Override
  public Set<String> userOptionsWithAccounts() {
    return callPlugin(
        "userOptionsWithAccounts", plugin -> Set.copyOf(plugin.userOptionsWithAccounts()));
  }

  @Override
  public Optional<Ownership> ownership(String database, String user) {
    return callPlugin(
        "ownership", plugin -> Objects.requireNonNull(plugin.ownership(database, user)));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return callPlugin("shell", plugin -> Objects.requireNonNull(plugin.shell(request)));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return callPlugin("selfTest", plugin -> Objects.requireNonNull(plugin.selfTest()));
  }

  @Override
  public Optional<BackupProfile> backupProfile(String mode) {
    return callPlugin("backupProfile", plugin -> capabilities(plugin).backupProfile(mode));
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return callPlugin("revisedDefaults", plugin -> List.copyOf(plugin.revisedDefaults()));
  }

  @Override
  public Optional<BackupProfile> backupProfileOfNewSets(String mode) {
    return callPlugin(
        "backupProfileOfNewSets",
        plugin -> Objects.requireNonNull(plugin.backupProfileOfNewSets(mode)));
  }

  @Override
  public boolean isIrreversibleUpgrade(EngineVersion from, EngineVersion to) {
    return callPlugin("isIrreversibleUpgrade", plugin -> plugin.isIrreversibleUpgrade(from, to));
  }

  @Override
  public boolean reclonesConvertedUnits(String mode, int units) {
    return callPlugin(
        "reclonesConvertedUnits", plugin -> plugin.reclonesConvertedUnits(mode, units));
  }

  @Override
  public boolean refillsEmptyUnits(String mode) {
    return callPlugin("refillsEmptyUnits", plugin -> plugin.refillsEmptyUnits(mode));
  }

  @Override
  public boolean supportsStandby(String mode) {
    return callPlugin("supportsStandby", plugin -> capabilities(plugin).supportsStandby(mode));
  }

  @Override
  public Set<String> actionParameters(String action) {
    return callPlugin(
        "actions",
        plugin ->
            capabilities(plugin).actions().stream()
                .filter(one -> one.descriptor().name().equals(action))
                .findFirst()
                .map(PluginEngine::parameterNames)
                .orElse(Set.of()));
  }

  @Override
  public Optional<ProxyDescriptor> proxy() {
    List<ProxyDescriptor> known = proxies;
    if (known == null) {
      known = callPlugin("proxy", plugin -> plugin.proxy().stream().toList());
      proxies = known;
    }
    return known.stream()
        .findFirst()
        .map(proxy -> images.defaultVersions().applyTo(descriptor().engine(), proxy));
  }

  @Override
  public Optional<SetGroup> group(String set, String mode, Map<String, String> env) {
    return callPlugin("group", plugin -> Objects.requireNonNull(plugin.group(set, mode, env)));
  }

  @Override
  public Optional<PeerServers> peerServers(Map<String, String> env) {
    return callPlugin("peerServers", plugin -> Objects.requireNonNull(plugin.peerServers(env)));
  }

  @Override
  public boolean membersVote(String mode) {
    return callPlugin("membersVote", plugin -> plugin.membersVote(mode));
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return callPlugin(
        "parameters", plugin -> Objects.requireNonNull(plugin.insteadOfParameter(name, version)));
  }

  @Override
  public List<Problem> misreadParameters(Map<String, String> values, EngineVersion version) {
    return callPlugin(
        "parameters", plugin -> List.copyOf(plugin.misreadParameters(values, version)));
  }

  @Override
  public Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return callPlugin(
        "versionObstacle", plugin -> Objects.requireNonNull(plugin.versionObstacle(from, to)));
  }

  @Override
  public List<Problem> checkConfig(ConfigInput input) {
    return callPlugin("check", plugin -> List.copyOf(plugin.config().check(input)));
  }

  @Override
  public List<String> configWarnings(ConfigInput input, long size) {
    return callPlugin("check", it -> List.copyOf(it.config().warnings(input, size)));
  }

  @Override
  public boolean keepsData(ConfigInput input) {
    return callPlugin("keepsData", plugin -> plugin.config().keepsData(input));
  }

  @Override
  public List<Problem> checkAction(String action, JsonNode parameters) {
    return callPlugin("actions", plugin -> checkAction(plugin, action, parameters));
  }

  private List<Problem> checkAction(EnginePlugin plugin, String action, JsonNode parameters) {
    var descriptors = descriptors(plugin);
    return findAction(descriptors, action)
        .map(one -> loaded.codec().read(one.parameters(), parameters, "spec.parameters").problems())
        .orElseGet(() ->
            List.of(
                new Problem(
                    "spec.action",
                    action,
                    descriptors.isEmpty()
                        ? "%s has no actions".formatted(descriptor().engine())
                        : "one of "
                            + descriptors.stream()
                                .map(one -> one.name())
                                .sorted()
                                .collect(Collectors.joining(", ")))));
  }

  private static List<? extends ActionDescriptor<?>> descriptors(EnginePlugin plugin) {
    return capabilities(plugin).actions().stream().map(AgentAction::descriptor).toList();
  }

  private static Optional<? extends ActionDescriptor<?>> findAction(
      List<? extends ActionDescriptor<?>> descriptors, String action) {
    return descriptors.stream().filter(one -> one.name().equals(action)).findFirst();
  }

  @Override
  public List<ActionSummary> actions() {
    return callPlugin(
        "actions",
        plugin -> capabilities(plugin).actions().stream().map(ActionSummary::of).toList());
  }

  @Override
  public Map<String, BackupRemoval> backups() {
    return callPlugin("actions", PluginEngine::backups);
  }

  private static Map<String, BackupRemoval> backups(EnginePlugin plugin) {
    List<AgentAction<?>> actions = capabilities(plugin).actions();
    var removals = new TreeMap<String, BackupRemoval>();
    for (AgentAction<?> action : actions) {
      action
          .backup()
          .flatMap(backup ->
              actions.stream()
                  .filter(other -> other.descriptor().name().equals(backup.discard()))
                  .findFirst())
          .ifPresent(discard -> removals.put(action.descriptor().name(), removal(discard)));
    }
    return removals;
  }

  @Override
  public List<EngineSpec.Topology> topologyKinds() {
    return callPlugin(
        "describe",
        plugin ->
            plugin.topologies(Clock::systemUTC).stream()
                .map(manager -> TopologyKinds.describe(manager.descriptor(), loaded.codec()))
                .toList());
  }

  @Override
  public Map<String, Set<String>> restorers() {
    return callPlugin("actions", PluginEngine::restorers);
  }

  private static Map<String, Set<String>> restorers(EnginePlugin plugin) {
    return capabilities(plugin).actions().stream()
        .filter(AgentAction::restores)
        .collect(
            Collectors.toMap(
                action -> action.descriptor().name(),
                PluginEngine::parameterNames,
                (one, other) -> one,
                TreeMap::new));
  }

  private static BackupRemoval removal(AgentAction<?> discard) {
    return new BackupRemoval(discard.descriptor().name(), parameterNames(discard));
  }

  @Override
  public Map<String, DataCheck> checks() {
    return callPlugin("actions", PluginEngine::checks);
  }

  private static Map<String, DataCheck> checks(EnginePlugin plugin) {
    var checks = new TreeMap<String, DataCheck>();
    for (AgentAction<?> action : capabilities(plugin).actions()) {
      var check = new DataCheck(action.descriptor().name(), parameterNames(action));
      action.check().ifPresent(one -> one.backups().forEach(backup -> checks.put(backup, check)));
    }
    return checks;
  }

  private static Set<String> parameterNames(AgentAction<?> action) {
    return Stream.of(action.descriptor().parameters().getRecordComponents())
        .map(RecordComponent::getName)
        .collect(Collectors.toSet());
  }

  @Override
  public Map<Subject, Provision> provisions() {
    return callPlugin("actions", PluginEngine::provisions);
  }

  private static Map<Subject, Provision> provisions(EnginePlugin plugin) {
    var provisions = new EnumMap<Subject, Provision>(Subject.class);
    for (AgentAction<?> action : capabilities(plugin).actions()) {
      action
          .provision()
          .ifPresent(one ->
              provisions.put(
                  one.subject(),
                  new Provision(
                      action.descriptor().name(),
                      one.drop(),
                      defaultHost(action),
                      one.everywhere(),
                      parameterNames(action))));
    }
    return provisions;
  }

  private static String defaultHost(AgentAction<?> apply) {
    return RecordField.of(apply.descriptor().parameters()).stream()
        .filter(field -> field.name().equals(ProvisionDescriptor.HOST))
        .flatMap(field -> field.defaultValue().stream())
        .map(JsonNode::asText)
        .findFirst()
        .orElse("");
  }

  @Override
  public String image(EngineVersion version) {
    return images
        .find(descriptor(), version)
        .orElseGet(() -> ImageName.fullyQualified(pluginImage(version)));
  }

  @Override
  public String legacyImage(EngineVersion version) {
    return images.find(descriptor(), version).orElseGet(() -> pluginImage(version));
  }

  /** Returns the image name exactly as the plugin declares it. */
  private String pluginImage(EngineVersion version) {
    return descriptor()
        .seriesOf(version)
        .map(series -> series.imageOf(version))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s %s is not supported by plugin %s"
                    .formatted(descriptor().engine(), version, plugin())));
  }

  /** Returns the plugin's handle, for other parts of the runtime. */
  public LoadedPlugin loaded() {
    return loaded;
  }

  public CircuitBreaker breaker() {
    return breaker;
  }

  Optional<Canary> canary() {
    return canary;
  }

  /** Returns the engine of the canary build, if there is one. */
  public Optional<PluginEngine> canaryEngine() {
    return canary.flatMap(one -> siblings.find(descriptor().engine(), one.key().version()));
  }

  ImageOverrides images() {
    return images;
  }

  PluginVersions siblings() {
    return siblings;
  }

  /** Returns the plugin's CRDs as YAML. */
  public List<String> crds() {
    return archive.crds();
  }

  /** Returns the number of faults since the plugin was loaded. */
  public long faults() {
    return faults.sum();
  }

  /** Records a call that failed outside of {@link #counted}. */
  public void recordFault(String operation, PluginFault fault) {
    faults.increment();
    if (breaker.isFirstFailureOf(operation)) {
      LOG.error("plugin {} has a fault in {}", plugin(), operation, fault);
    }
    breaker.recordFailure(operation, String.valueOf(fault.getMessage()));
  }

  private <T> T callPlugin(String operation, Function<EnginePlugin, T> call) {
    return counted(operation, () -> loaded.call(operation, call::apply));
  }

  /** Runs a call and records its outcome in the plugin's metric and circuit breaker. */
  public <T> T counted(String operation, Supplier<T> call) {
    try {
      T result = call.get();
      breaker.recordSuccess(operation);
      return result;
    } catch (PluginFault fault) {
      recordFault(operation, fault);
      throw fault;
    } catch (PluginException e) {
      if (e.kind() == PluginException.Kind.INTERNAL) {
        breaker.recordFailure(operation, String.valueOf(e.getMessage()));
      } else {
        breaker.recordSuccess(operation);
      }
      throw e;
    }
  }

  private static PluginCapabilities capabilities(EnginePlugin plugin) {
    return new PluginCapabilities(plugin, new DetachedAgentContext());
  }
}
