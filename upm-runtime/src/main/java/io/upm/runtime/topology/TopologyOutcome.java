package io.upm.runtime.topology;

import io.upm.runtime.topology.catalog.ServiceOptions;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What one plugin version makes of a topology, in terms that can be compared with another
 * version's.
 *
 * @param description the report and the decision, for messages
 */
record TopologyOutcome(
    Map<String, NodeReport.Route> routes,
    Set<String> unreachable,
    ServiceOptions services,
    Plan plan,
    String description) {

  /** What the version wants to do. */
  enum Plan {
    /** The topology is ready. */
    NOTHING,
    WAIT,
    /** Only the plugin knows whether a step affects clients. */
    STEP,
    /** It changes the primary, or runs an action such as a re-clone. */
    DISRUPTION
  }

  static TopologyOutcome of(ReconcileResult result, Memory memory) {
    var routes = new TreeMap<String, NodeReport.Route>();
    result
        .report()
        .nodes()
        .forEach(node -> node.route().ifPresent(route -> routes.put(node.name(), route)));
    String decided =
        switch (result.decision()) {
          case Decision.Nothing _ -> "nothing";
          case Decision.WaitFor wait -> "to wait until " + wait.predicate();
          case Decision.Perform perform ->
              "%s on %s".formatted(perform.step().kind(), perform.step().node());
          case Decision.Remember remember -> "a change (%s)".formatted(remember.reason());
          case Decision.Call call -> "%s on %s".formatted(call.action(), call.node());
        };
    return new TopologyOutcome(
        routes,
        result.unreachableNodeNames(),
        result.services(),
        result.switchingOver() ? Plan.DISRUPTION : plan(result, memory),
        "it reports \"%s\", routes clients to %s, and decides %s"
            .formatted(
                result.report().message(),
                routes.isEmpty() ? "no unit" : String.join(", ", routes.keySet()),
                decided));
  }

  private static Plan plan(ReconcileResult result, Memory memory) {
    return switch (result.decision()) {
      case Decision.Nothing _ -> result.report().ready() ? Plan.NOTHING : Plan.WAIT;
      case Decision.WaitFor _ -> Plan.WAIT;
      case Decision.Perform _ -> Plan.STEP;
      case Decision.Remember(Memory next, _) ->
          next.withFacts(memory.facts()).equals(memory) ? Plan.WAIT : Plan.DISRUPTION;
      case Decision.Call _ -> Plan.DISRUPTION;
    };
  }

  /** Whether acting on this outcome could disturb clients that the earlier one served. */
  boolean isWorseThan(TopologyOutcome earlier) {
    return !routes.entrySet().containsAll(earlier.routes.entrySet())
        || !earlier.unreachable.containsAll(unreachable)
        || !services.equals(earlier.services)
        || (plan == Plan.DISRUPTION && earlier.plan != Plan.DISRUPTION);
  }
}
