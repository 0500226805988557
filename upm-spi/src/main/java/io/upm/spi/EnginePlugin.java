package io.upm.spi;

import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.capability.ActivityCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Ownership;
import io.upm.spi.engine.PeerServers;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.RequiredSetting;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The plugin for one database engine. It is the only extension point, and is found through {@link
 * java.util.ServiceLoader}.
 *
 * <p>An implementation has a public constructor without arguments, and is stateless and
 * thread-safe. Methods are pure unless they say otherwise, and must be cheap, because the host may
 * call them for every reconciliation. The host catches any {@link Throwable} that a method throws,
 * and reports it against the plugin. New features are added as default methods, so an older plugin
 * keeps working.
 */
public interface EnginePlugin {
  /**
   * The version of this SPI. A plugin states the range that it needs as {@code plugin.requires}.
   */
  String SPI_VERSION = "0.1.5";

  /** Describes the engine. Every call must return the same value. */
  EngineDescriptor descriptor();

  /**
   * Returns the parameters that a user may set for one engine version.
   *
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   */
  ParameterCatalog parameters(EngineVersion version);

  /**
   * Returns a hint for a parameter that isn't in the {@linkplain #parameters catalog}, such as one
   * that users know from their own configuration files. A name with a hint is refused even if it
   * matches a wildcard, so an open catalog reserves the settings that UPM owns here.
   *
   * @param name the name as the user wrote it
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   * @return part of a sentence, such as "leave it out, because UPM sets it"; empty for any other
   *     name
   */
  default Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return Optional.empty();
  }

  /**
   * Returns the values that the engine reads differently from how people mean them, such as an
   * octal {@code 0100}. The host refuses a new one. A UnitSet that has one keeps running with it,
   * and its status reports it, so {@link ConfigRenderer#check} must accept it.
   *
   * @param values the parameters, by the user's spelling of their names; they may be invalid
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   * @return problems that say how the engine reads the value, and what to write instead
   */
  default List<Problem> misreadParameters(Map<String, String> values, EngineVersion version) {
    return List.of();
  }

  /**
   * Returns the replicas of a unit: the other units of its set that hold the same data. They should
   * run on other nodes, so that the loss of one node loses no data. By default these are all other
   * units of a set whose mode has a topology. An engine with shards returns the units of the same
   * shard.
   *
   * @param mode {@code spec.topology.mode}
   * @param ordinal the unit's ordinal, starting at 0
   * @param units the number of units in the set
   * @return the ordinals of the replicas
   */
  default Set<Integer> copies(String mode, int ordinal, int units) {
    return descriptor().mode(mode).filter(one -> !one.topologyKind().isEmpty()).isPresent()
        ? IntStream.range(0, units)
            .filter(other -> other != ordinal)
            .boxed()
            .collect(Collectors.toSet())
        : Set.of();
  }

  /**
   * Whether an instance in this mode advertises a single port number to both clients and its peers.
   * If clients connect through node ports, which have their own numbers, each unit then also gets a
   * Service inside Kubernetes that exposes it at those numbers ({@link
   * io.upm.spi.topology.Outside#relay}).
   *
   * @param mode {@code spec.topology.mode}
   */
  default boolean announcesOnePort(String mode) {
    return false;
  }

  /**
   * Returns the names of the parameters that limit who may log in, or from where. A copy of a set
   * gets the original's values of those that its own spec omits.
   */
  default Set<String> accessParameters() {
    return Set.of();
  }

  /**
   * Returns the names of the ports that applications connect to in this mode, although the
   * descriptor doesn't mark them as client ports. A set's NetworkPolicy admits its clients to them.
   *
   * @param mode {@code spec.topology.mode}
   */
  default Set<String> additionalClientPorts(String mode) {
    return Set.of();
  }

  /**
   * Whether the instances in this mode form a voting quorum, from which only their topology can
   * remove a member. The host doesn't let a set leave that mode while it has more than one unit.
   *
   * @param mode {@code spec.topology.mode}
   */
  default boolean membersVote(String mode) {
    return false;
  }

  /**
   * Whether two {@linkplain EngineDescriptor#accounts() accounts} may share one user, which then
   * has the privileges of both. The host refuses a UnitSet that gives any other two accounts the
   * same name.
   *
   * @param purposes the purposes of the two accounts
   */
  default boolean sharesUser(Set<String> purposes) {
    return false;
  }

  /**
   * Checks an upgrade or downgrade path. It is unsupported if an intermediate version is required,
   * or if the data can't be downgraded. The host then doesn't change the version of the set.
   *
   * @param from a version that {@link EngineDescriptor#serves(EngineVersion)}, as is {@code to}
   * @return what is allowed instead, as part of a sentence; empty if the change can be attempted
   */
  default Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return Optional.empty();
  }

  /**
   * Whether a change of the version converts the data, so that the previous version can't open them
   * afterwards. The host then backs up the set first, or needs the user's consent if it has no
   * backups. By default that is so if the way back has a {@linkplain #versionObstacle obstacle}.
   *
   * @param from a version that {@link EngineDescriptor#serves(EngineVersion)}, as is {@code to}
   */
  default boolean isIrreversibleUpgrade(EngineVersion from, EngineVersion to) {
    return versionObstacle(to, from).isPresent();
  }

  /**
   * Whether a replica in this mode is re-cloned from its primary if its {@linkplain
   * EngineLifecycle#dataVersion data} are too new for its version. The host then accepts the revert
   * of an upgrade for as long as the primary's data are not converted.
   *
   * @param mode {@code spec.topology.mode}
   * @param units the number of units in the set
   */
  default boolean reclonesConvertedUnits(String mode, int units) {
    return false;
  }

  /**
   * Returns the {@code spec.edition} that a version belongs to, for an edition with its own
   * versions and images. The host then requires that edition, and doesn't add it to the image's
   * tag.
   *
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   */
  default Optional<String> edition(EngineVersion version) {
    return Optional.empty();
  }

  /**
   * Returns the editions that {@link #edition} can name, so that users can choose one without
   * knowing its versions. The engine's standard edition is not among them.
   */
  default List<Edition> editions() {
    return List.of();
  }

  /**
   * Returns the last day on which the vendor maintains a version's release series; empty if it
   * isn't known. After that day the host warns about UnitSets with this version, and still runs
   * them.
   *
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   */
  default Optional<LocalDate> endOfLife(EngineVersion version) {
    return Optional.empty();
  }

  /**
   * Returns the cluster that a UnitSet is part of, for an engine that needs certificates from the
   * host or spans several sets. It must be present for all sets of the engine, or for none.
   *
   * @param set the name of the UnitSet
   * @param mode {@code spec.topology.mode}; empty for none
   * @param settings the UnitSet's environment variables
   */
  default Optional<SetGroup> group(String set, String mode, Map<String, String> settings) {
    return Optional.empty();
  }

  /**
   * Returns the servers of other sets that a UnitSet's units have to verify. Unlike the sets of a
   * {@link #group}, each keeps its own certificate.
   *
   * @param settings the UnitSet's environment variables
   */
  default Optional<PeerServers> peerServers(Map<String, String> settings) {
    return Optional.empty();
  }

  /**
   * Returns the environment variables that a UnitSet must have in this mode.
   *
   * @param mode one of the descriptor's modes; empty for an engine that has none
   */
  default List<RequiredSetting> requiredSettings(String mode) {
    return List.of();
  }

  /**
   * Returns the values for the fields that a new UnitSet omits. Without them a manifest must name
   * its version, and gets the first mode that has a topology, the engine's minimum resources and no
   * certificate.
   */
  default Optional<SetDefaults> unitSetDefaults() {
    return Optional.empty();
  }

  /**
   * Describes how a client connects. Without this, a connection Secret has only the host, the
   * client port and the credentials.
   */
  default Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.empty();
  }

  /**
   * Returns what makes a user the owner of a declared database; empty if the engine has no owners.
   */
  default Optional<Ownership> ownership(String database, String user) {
    return Optional.empty();
  }

  /**
   * Returns whether a declared user with these options connects to the engine itself, even if the
   * set has a proxy. A reader of the replication stream does.
   */
  default boolean bypassesProxy(Map<String, String> userOptions) {
    return false;
  }

  /**
   * Returns the options of a declared user whose values are other accounts or roles, separated by
   * commas. The host refuses a system account there, and warns that a missing one is created.
   */
  default Set<String> userOptionsWithAccounts() {
    return Set.of();
  }

  /**
   * Describes the engine's own client for {@code upm connect}; empty if it has none. The command
   * line tool calls this on the user's machine, so it must not read the instance's files.
   *
   * @throws PluginException if this instance can't have a shell, with what to do instead
   */
  default Optional<ClientShell> shell(ShellRequest request) {
    return Optional.empty();
  }

  /**
   * Returns the statements that {@code upm selftest} sends to the {@linkplain #shell shell}; empty
   * if the engine stores no data. The command line tool calls this on the user's machine.
   */
  default Optional<SelfTestProfile> selfTest() {
    return Optional.empty();
  }

  /**
   * Returns the backups that a UnitSet's {@code spec.backup} turns on; empty if one action can't
   * back up a whole set in this mode.
   *
   * @param mode {@code spec.topology.mode}; empty for none
   */
  default Optional<BackupProfile> backupProfile(String mode) {
    return Optional.empty();
  }

  /** Describes this engine as a proxy; empty if it isn't one. */
  default Optional<ProxyDescriptor> proxy() {
    return Optional.empty();
  }

  /** Returns the renderer of the configuration files, which must be pure. */
  ConfigRenderer config();

  /**
   * Agent side: returns how an instance is initialized, started, stopped and probed. The runtime
   * only asks the result whether it has {@link EngineLifecycle#liveAccounts}, and closes it.
   */
  EngineLifecycle lifecycle(AgentContext context);

  /**
   * Returns the engine's capabilities, at most one of each kind. The runtime calls this too, with a
   * context that has only a clock.
   *
   * <p>For the other kinds, the host recognizes the {@link #actions} of SPI 0.1.4. It can't
   * recognize activity, so the default declares that. Override it if the engine has none.
   */
  default List<Capability> capabilities(AgentContext context) {
    return List.of(ActivityCapability.readOnly());
  }

  /**
   * Agent side: returns the actions that can run in the database's Pod, besides those of its {@link
   * #capabilities}.
   */
  default List<AgentAction<?>> actions(AgentContext context) {
    return List.of();
  }

  /** Runtime side: returns the managers of replication or clusters, one for each CRD. */
  default List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of();
  }

  /**
   * Returns the profile of the sets that are created from now on, if it differs from {@link
   * #backupProfile}. Existing sets keep that one, so an upgrade of the plugin replaces no Pod. If
   * this profile has both archive settings and a log action, the action is used only for a set with
   * a {@code logSchedule}.
   */
  default Optional<BackupProfile> backupProfileOfNewSets(String mode) {
    return Optional.empty();
  }

  /**
   * Whether the topology refills a unit that starts on empty volumes in this mode. The host may
   * then replace volumes one unit at a time. Unless every unit has all data, also implement {@link
   * TopologyManager#replacementObstacle}.
   */
  default boolean refillsEmptyUnits(String mode) {
    return false;
  }

  /** Returns the engine's word for what a Database declares, in the singular and in lower case. */
  default String databaseTerm() {
    return "database";
  }

  /**
   * Whether sets in this mode implement the {@link io.upm.spi.topology.StandbyProtocol} with
   * actions of their own. A {@link io.upm.spi.capability.StandbyCapability} replaces it.
   */
  default boolean supportsStandby(String mode) {
    return false;
  }

  /**
   * Runtime side: returns the parameter defaults that were introduced after the plugin's first
   * release, oldest first. A later entry overrides an earlier one.
   */
  default List<RevisedDefault> revisedDefaults() {
    return List.of();
  }
}
