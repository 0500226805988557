package io.upm.plugin.kit.proxy;

import io.upm.plugin.kit.topology.NodeReports;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyReport;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The reports of a topology of proxies. Pure. */
public final class ProxyReports {
  public static final String ROLE = "Proxy";

  private ProxyReports() {}

  /** Reports a reachable proxy, which is ready if the problem is empty. */
  public static NodeReport node(String name, String problem, Map<String, Object> details) {
    return new NodeReport(
        name,
        ROLE,
        problem.isEmpty(),
        problem,
        OptionalLong.empty(),
        "",
        Optional.empty(),
        details);
  }

  /**
   * Reports all proxies.
   *
   * @param topology name of the database's topology object
   * @param problem what is wrong apart from single proxies
   */
  public static <T> TopologyReport of(
      String topology,
      Reading<FollowedTopology> database,
      Map<String, Reading<T>> proxies,
      BiFunction<String, T, NodeReport> reachable,
      Optional<String> problem) {
    var nodes = new ArrayList<NodeReport>();
    new TreeMap<>(proxies)
        .forEach((name, reading) ->
            nodes.add(
                reading
                    .value()
                    .map(state -> reachable.apply(name, state))
                    .orElseGet(() ->
                        NodeReports.absent(name, false, "It is unreachable: " + reading.why()))));
    Optional<String> first =
        database.known()
            ? problem
                .or(() -> explainDisconnection(topology, database))
                .or(() -> NodeReports.firstProblem(nodes))
            : Optional.of(
                "The roles in %s are unknown, so the proxies keep their routing: %s."
                    .formatted(topology, database.why()));
    return new TopologyReport(
        nodes, first.isEmpty(), first.orElse("All proxies follow %s.".formatted(topology)));
  }

  private static Optional<String> explainDisconnection(
      String topology, Reading<FollowedTopology> database) {
    return database
        .value()
        .filter(ProxyTarget::servesNothing)
        .map(one ->
            "The proxies serve no clients, because no unit of %s does. %s"
                .formatted(topology, one.report().message()));
  }

  /** Returns where a proxy sends writes, as a word for its status. */
  public static String describeWrites(WriteRouting writes, Reading<FollowedTopology> database) {
    return writes == WriteRouting.PRIMARY
            && database.value().filter(ProxyTarget::isStandby).isPresent()
        ? "standby"
        : writes.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the wait for a database that has no report. */
  public static Decision awaitDatabase(String topology) {
    return Decision.WaitFor.forUser(
        "the topology %s reports its roles".formatted(topology),
        "Check the name, and run: upm status " + topology);
  }
}
