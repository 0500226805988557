package io.upm.plugin.kit.proxy;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Keeps each proxy's {@link BackendCaFile} at the CAs of the database that it follows. */
public final class BackendTrust {
  /** The kind of the step for {@link #send}. */
  public static final String STEP = "set-database-ca";

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private BackendTrust() {}

  /**
   * Returns the proxies that have other CAs. Those without an agent's report are left as they are.
   */
  public static List<String> findOutdated(Nodes nodes, Reading<FollowedTopology> database) {
    if (database.value().isEmpty()) {
      return List.of();
    }
    String desired = BackendCaFile.idOf(desiredCas(nodes, database.value().get()));
    return nodes.all().stream()
        .filter(proxy -> proxy.fact(BackendCaFile.ID).filter(id -> !id.equals(desired)).isPresent())
        .map(Node::name)
        .filter(proxy -> isStillOutdated(nodes, proxy, desired))
        .toList();
  }

  /** The agent's report may be from before the last step. */
  private static boolean isStillOutdated(Nodes nodes, String proxy, String desired) {
    try {
      return !nodes
          .on(proxy, TIMEOUT, node -> nodes.control(node, Map.of(BackendCaFile.ID, "")))
          .containsValue(desired);
    } catch (PluginException unreachable) {
      return false;
    }
  }

  /** Returns the step for the result of {@link #findOutdated}. */
  public static Decision step(List<String> proxies) {
    return ProxySteps.of(STEP, proxies, "The proxies need the database's current CAs.");
  }

  /** Performs the step. */
  public static void send(Step step, Nodes nodes, FollowedTopology database) {
    Map<String, String> request = Map.of(BackendCaFile.CAS, desiredCas(nodes, database));
    ProxySteps.run(step, nodes, node -> nodes.control(node, request));
  }

  /**
   * A proxy has one setting for all servers, so it verifies only if each has a CA. A unit that is
   * listed before it exists doesn't count.
   */
  private static String desiredCas(Nodes nodes, FollowedTopology database) {
    List<Node> servers =
        database.endpoints().stream()
            .map(nodes::followedNode)
            .filter(server -> server.managed() || !database.unreachable().contains(server.name()))
            .toList();
    return servers.stream().anyMatch(server -> ReportedCas.ofNode(server).isEmpty())
        ? ""
        : ReportedCas.ofAll(servers).encode();
  }
}
