package io.upm.spi;

import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.topology.TopologyManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One database type. The only extension point; found through {@link java.util.ServiceLoader}.
 *
 * <p>An implementation has a public constructor without arguments, is stateless and safe for
 * concurrent calls. Methods are pure unless they say otherwise, and cheap: the host may call them
 * for every reconciliation. A {@link Throwable} that leaves a method is contained by the host and
 * reported against the plugin. New abilities arrive as default methods, so an older plugin keeps
 * working.
 */
public interface EnginePlugin {
  /** Version of this contract; a plugin states the range it needs as {@code plugin.requires}. */
  String SPI_VERSION = "0.1.2";

  /** What this engine is. The same for every call. */
  EngineDescriptor descriptor();

  /**
   * The parameters that a user may set for one engine version.
   *
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   */
  ParameterCatalog parameters(EngineVersion version);

  /**
   * What to do instead of setting a parameter that isn't in the {@linkplain #parameters catalogue},
   * such as one that users have in a configuration file of their own.
   *
   * @param name as the user wrote it
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   * @return part of a sentence, such as "leave it out, as UPM sets it"; empty for any other name
   */
  default Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return Optional.empty();
  }

  /**
   * Other units of a set that hold the same data as one of them: they had better run on other
   * nodes, so that the loss of one takes no data away. By default these are all others of a set
   * whose mode has a topology; an engine with shards names those of the unit's own.
   *
   * @param mode {@code spec.topology.mode}
   * @param ordinal number of the unit, from 0 on
   * @param units how many the set has
   * @return their numbers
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
   * Whether an instance of a mode tells clients and the others of its set one port number, the same
   * to all. Where clients come by node ports, which have numbers of their own, each unit then gets
   * a Service inside Kubernetes, too, that leads to it at those numbers ({@link
   * io.upm.spi.topology.Outside#relay}).
   *
   * @param mode {@code spec.topology.mode}
   */
  default boolean announcesOnePort(String mode) {
    return false;
  }

  /**
   * Whether the instances of a mode count on each other's votes, which only their topology can take
   * from them. The host doesn't let a set leave that mode while it has more than one unit.
   *
   * @param mode {@code spec.topology.mode}
   */
  default boolean membersVote(String mode) {
    return false;
  }

  /**
   * Whether two {@linkplain EngineDescriptor#accounts() accounts} may be one user, who then may do
   * what both may. The host refuses a UnitSet that gives others the same name.
   *
   * @param purposes of the two
   */
  default boolean sharesUser(Set<String> purposes) {
    return false;
  }

  /**
   * Why data that one version served can't be served by another: a version has to come between, or
   * there is no way back. The host doesn't change the version of a set then.
   *
   * @param from a version that {@link EngineDescriptor#serves(EngineVersion)}, as is the other
   * @return what is allowed instead, as part of a sentence; empty when it can be tried
   */
  default Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return Optional.empty();
  }

  /**
   * The {@code spec.edition} that a version belongs to, for an edition with versions and images of
   * its own. The host then requires that edition, and doesn't add it to the image's tag.
   *
   * @param version a version that {@link EngineDescriptor#serves(EngineVersion)}
   */
  default Optional<String> edition(EngineVersion version) {
    return Optional.empty();
  }

  /**
   * The cluster that a UnitSet is part of, for an engine that needs certificates from the host or
   * spans several sets. It must be present for all sets of the engine, or for none.
   *
   * @param set the name of the UnitSet
   * @param mode {@code spec.topology.mode}; empty for none
   * @param settings the UnitSet's environment variables
   */
  default Optional<SetGroup> group(String set, String mode, Map<String, String> settings) {
    return Optional.empty();
  }

  /** Describes this engine as a proxy; empty if it isn't one. */
  default Optional<ProxyDescriptor> proxy() {
    return Optional.empty();
  }

  /** Renders configuration files; pure. */
  ConfigRenderer config();

  /** Agent side: how an instance is initialised, started, stopped and probed. */
  EngineLifecycle lifecycle(AgentContext context);

  /** Agent side: what can be done beside the database. */
  default List<AgentAction<?>> actions(AgentContext context) {
    return List.of();
  }

  /** Runtime side: managers of replication or clusters, one for each resource kind. */
  default List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of();
  }
}
