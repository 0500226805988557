package io.upm.runtime.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.host.plugin.PluginKey;
import io.upm.spi.Problem;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.SetGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One engine, served by one loaded plugin. Calls cross into the plugin and are counted and
 * contained; a fault arrives as {@link io.upm.host.plugin.PluginFault}.
 */
public interface Engine {
  PluginKey plugin();

  /** Versions of the plugin that are there, newest first. */
  default List<String> versions() {
    return List.of(plugin().version());
  }

  /** The engine as another version of its plugin serves it; empty when that one isn't there. */
  default Optional<Engine> inVersion(String pluginVersion) {
    return pluginVersion.equals(plugin().version()) ? Optional.of(this) : Optional.empty();
  }

  /** The plugin's zip, to be pushed to agents. */
  Path archive();

  EngineDescriptor descriptor();

  ParameterCatalog parameters(EngineVersion version);

  /** As {@link io.upm.spi.EnginePlugin#edition}. */
  default Optional<String> edition(EngineVersion version) {
    return Optional.empty();
  }

  /** As {@link io.upm.spi.EnginePlugin#proxy}. */
  default Optional<ProxyDescriptor> proxy() {
    return Optional.empty();
  }

  /** As {@link io.upm.spi.EnginePlugin#group}. */
  default Optional<SetGroup> group(String set, String mode, Map<String, String> env) {
    return Optional.empty();
  }

  /**
   * Other units of a set that hold the same data as one of them, by their numbers.
   *
   * @param mode {@code spec.topology.mode}
   */
  Set<Integer> copies(String mode, int ordinal, int units);

  /**
   * Whether an instance tells clients and the others of its set one port number.
   *
   * @param mode {@code spec.topology.mode}
   */
  boolean announcesOnePort(String mode);

  /** Whether a set of several units has to stay in this mode, as they count on their votes. */
  default boolean membersVote(String mode) {
    return false;
  }

  /** Whether the two accounts with these purposes may be one user. */
  default boolean sharesUser(Set<String> purposes) {
    return false;
  }

  /**
   * What to do instead of setting a parameter that isn't known; empty when the engine can't say.
   */
  default Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return Optional.empty();
  }

  /**
   * Why data that one version served can't be served by another, as what is allowed instead; empty
   * when it can be tried.
   */
  default Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return Optional.empty();
  }

  /** What stands in the way of rendering a configuration, such as too little memory. */
  List<Problem> checkConfig(ConfigInput input);

  /** Values that are allowed but likely to cause an outage; the size is 0 when it is unknown. */
  default List<String> configWarnings(ConfigInput input, long dataVolumeBytes) {
    return List.of();
  }

  /** Whether an instance has its data again after a restart. */
  default boolean keepsData(ConfigInput input) {
    return true;
  }

  /**
   * What is wrong with an action's name or parameters.
   *
   * @param parameters JSON object
   */
  List<Problem> checkAction(String action, JsonNode parameters);

  /**
   * Parameters of an action in the form that agents of every build take.
   *
   * @param parameters JSON object with nothing wrong
   */
  default JsonNode exactParameters(String action, JsonNode parameters) {
    return parameters;
  }

  /** What can be done beside it. */
  default List<ActionSummary> actions() {
    return List.of();
  }

  /** How backups are removed, by the name of each action that makes some. */
  Map<String, BackupRemoval> backups();

  /** How backups are proven, by the name of each action that makes such. */
  Map<String, DataCheck> checks();

  /** The actions for databases and users that objects declare; without those it has none for. */
  Map<Subject, Provision> provisions();

  /**
   * The actions that fill an empty data volume: names of their parameters by that of the action.
   */
  Map<String, Set<String>> restorers();

  /** Image of an engine version: the runtime's override if there is one, else the plugin's. */
  String image(EngineVersion version);

  /** The same image as earlier builds of the runtime named it, in Pods that run on. */
  default String formerImage(EngineVersion version) {
    return image(version);
  }
}
