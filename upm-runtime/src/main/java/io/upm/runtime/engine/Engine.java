package io.upm.runtime.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineSpec;
import io.upm.api.UnitSetSpec;
import io.upm.host.archive.PluginKey;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Ownership;
import io.upm.spi.engine.PeerServers;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One engine, provided by one loaded plugin. Calls go into the plugin, and are counted and
 * contained. A fault is thrown as {@link io.upm.host.plugin.PluginFault}.
 */
public interface Engine {
  PluginKey plugin();

  /** Returns the available versions of the plugin, newest first. */
  default List<String> versions() {
    return List.of(plugin().version());
  }

  /**
   * Returns the engine as provided by another version of its plugin, if that version is available.
   */
  default Optional<Engine> inVersion(String pluginVersion) {
    return pluginVersion.equals(plugin().version()) ? Optional.of(this) : Optional.empty();
  }

  /** Returns the plugin's archive, which is pushed to agents. */
  Path archive();

  /** Returns the range of SPI versions that the plugin supports. */
  String requiredSpi();

  EngineDescriptor descriptor();

  ParameterCatalog parameters(EngineVersion version);

  /** See {@link io.upm.spi.EnginePlugin#edition}. */
  default Optional<String> edition(EngineVersion version) {
    return Optional.empty();
  }

  /**
   * Whether an image is the standard edition's, with an edition in its tag. That is what a set got
   * before the plugin declared that edition, and such a set keeps getting its images so.
   */
  default boolean hasEditionInTag(String image, EngineVersion version, @Nullable String edition) {
    if (edition == null || !image.contains("-" + edition)) {
      return false;
    }
    var tagged =
        new EngineVersion(version.numbers(), version.unqualified().suffix() + "-" + edition);
    return descriptor().seriesOf(tagged).isPresent() && ImageName.isSame(image, image(tagged));
  }

  /** See {@link io.upm.spi.EnginePlugin#editions}. */
  default List<Edition> editions() {
    return List.of();
  }

  /** See {@link io.upm.spi.EnginePlugin#endOfLife}. */
  default Optional<LocalDate> endOfLife(EngineVersion version) {
    return Optional.empty();
  }

  /**
   * Returns a spec's version as the plugin is given it, with its edition's qualifier if that
   * edition has the version. It is empty if the plugin doesn't support the version.
   */
  default Optional<EngineVersion> supportedVersion(UnitSetSpec spec) {
    EngineDescriptor engine = descriptor();
    String edition = Objects.requireNonNullElse(spec.edition(), "");
    return EngineVersion.tryParse(spec.version()).stream()
        .flatMap(version -> Stream.of(engine.qualify(version, edition), version))
        .filter(engine::serves)
        .findFirst();
  }

  /** See {@link io.upm.spi.EnginePlugin#unitSetDefaults}. */
  default Optional<SetDefaults> unitSetDefaults() {
    return Optional.empty();
  }

  /** See {@link io.upm.spi.EnginePlugin#connectionProfile}. */
  default Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.empty();
  }

  /** See {@link io.upm.spi.EnginePlugin#ownership}. */
  default Optional<Ownership> ownership(String database, String user) {
    return Optional.empty();
  }

  /** See {@link io.upm.spi.EnginePlugin#bypassesProxy}. */
  default boolean bypassesProxy(Map<String, String> userOptions) {
    return false;
  }

  /** See {@link io.upm.spi.EnginePlugin#userOptionsWithAccounts}. */
  default Set<String> userOptionsWithAccounts() {
    return Set.of();
  }

  /** See {@link io.upm.spi.instance.EngineLifecycle#liveAccounts}. */
  default boolean rotatesPasswords() {
    return true;
  }

  /** See {@link io.upm.spi.EnginePlugin#shell}. */
  default Optional<ClientShell> shell(ShellRequest request) {
    return Optional.empty();
  }

  /** See {@link io.upm.spi.EnginePlugin#selfTest}. */
  default Optional<SelfTestProfile> selfTest() {
    return Optional.empty();
  }

  /** See {@link io.upm.spi.EnginePlugin#backupProfile}. */
  default Optional<BackupProfile> backupProfile(String mode) {
    return Optional.empty();
  }

  /** Returns the names of an action's parameters; none if there is no such action. */
  default Set<String> actionParameters(String action) {
    return Set.of();
  }

  /** See {@link io.upm.spi.EnginePlugin#proxy}. */
  default Optional<ProxyDescriptor> proxy() {
    return Optional.empty();
  }

  /** See {@link io.upm.spi.EnginePlugin#group}. */
  default Optional<SetGroup> group(String set, String mode, Map<String, String> env) {
    return Optional.empty();
  }

  /** Returns the servers of other sets that the units of a set with these variables verify. */
  default Optional<PeerServers> peerServers(Map<String, String> env) {
    return Optional.empty();
  }

  /**
   * Returns the ordinals of the other units that hold the same data as the given one.
   *
   * @param mode {@code spec.topology.mode}
   */
  Set<Integer> copies(String mode, int ordinal, int units);

  /**
   * Returns whether an instance advertises the same port to clients and to its peers.
   *
   * @param mode {@code spec.topology.mode}
   */
  boolean announcesOnePort(String mode);

  /** Returns the names of the parameters that limit who may log in. */
  default Set<String> accessParameters() {
    return Set.of();
  }

  /** Returns the names of the other ports that applications connect to in this mode. */
  default Set<String> additionalClientPorts(String mode) {
    return Set.of();
  }

  /**
   * Returns whether a set of several units must stay in this mode, because its members form a
   * quorum.
   */
  default boolean membersVote(String mode) {
    return false;
  }

  /** Returns whether the two accounts with these purposes may be the same user. */
  default boolean sharesUser(Set<String> purposes) {
    return false;
  }

  /** Returns the alternative to an unknown parameter, if the plugin knows one. */
  default Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return Optional.empty();
  }

  /** Returns the values that the engine reads differently from how people mean them. */
  default List<Problem> misreadParameters(Map<String, String> values, EngineVersion version) {
    return List.of();
  }

  /**
   * Returns what is allowed instead, if data of one version cannot be used by another. Returns
   * empty if the change may be attempted.
   */
  default Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return Optional.empty();
  }

  /** Returns the problems that prevent rendering a configuration, such as too little memory. */
  List<Problem> checkConfig(ConfigInput input);

  /**
   * Returns warnings about values that are allowed but likely to cause an outage. The size is 0 if
   * it is unknown.
   */
  default List<String> configWarnings(ConfigInput input, long dataVolumeBytes) {
    return List.of();
  }

  /** Returns whether an instance keeps its data across a restart. */
  default boolean keepsData(ConfigInput input) {
    return true;
  }

  /**
   * Validates an action's name and parameters.
   *
   * @param parameters JSON object
   */
  List<Problem> checkAction(String action, JsonNode parameters);

  /** Returns the engine's actions. */
  default List<ActionSummary> actions() {
    return List.of();
  }

  /** Returns, for each backup action, the action that deletes its backups. */
  Map<String, BackupRemoval> backups();

  /**
   * Returns, for each backup action that supports test restores, the action that checks the data.
   */
  Map<String, DataCheck> checks();

  /** Returns the actions for declared databases and users. Unsupported subjects are absent. */
  Map<Subject, Provision> provisions();

  /** Returns the topology kinds of the plugin. */
  default List<EngineSpec.Topology> topologyKinds() {
    return List.of();
  }

  /** Returns the parameter names of each action that restores into an empty data volume. */
  Map<String, Set<String>> restorers();

  /**
   * Returns the image of an engine version: the runtime's override if there is one, or else the
   * plugin's.
   */
  String image(EngineVersion version);

  /**
   * Returns the image name without a default registry, as Pods that an older runtime created still
   * have it.
   */
  default String legacyImage(EngineVersion version) {
    return image(version);
  }

  /** See {@link io.upm.spi.EnginePlugin#revisedDefaults}. */
  default List<RevisedDefault> revisedDefaults() {
    return List.of();
  }

  /** See {@link io.upm.spi.EnginePlugin#backupProfileOfNewSets}. */
  default Optional<BackupProfile> backupProfileOfNewSets(String mode) {
    return Optional.empty();
  }

  /** See {@link io.upm.spi.EnginePlugin#isIrreversibleUpgrade}. */
  default boolean isIrreversibleUpgrade(EngineVersion from, EngineVersion to) {
    return versionObstacle(to, from).isPresent();
  }

  /** See {@link io.upm.spi.EnginePlugin#reclonesConvertedUnits}. */
  default boolean reclonesConvertedUnits(String mode, int units) {
    return false;
  }

  /** See {@link io.upm.spi.EnginePlugin#refillsEmptyUnits}. */
  default boolean refillsEmptyUnits(String mode) {
    return false;
  }

  /** See {@link io.upm.spi.EnginePlugin#supportsStandby}. */
  default boolean supportsStandby(String mode) {
    return false;
  }

  /** Returns the modes in which a set can be a standby, or have one. */
  default List<String> standbyModes() {
    return descriptor().modes().stream().map(Mode::name).filter(this::supportsStandby).toList();
  }

  /** Whether its volumes can be backed up and restored as snapshots. */
  default boolean takesSnapshots() {
    return !actionParameters(SnapshotCapability.TAKE_ACTION).isEmpty();
  }
}
