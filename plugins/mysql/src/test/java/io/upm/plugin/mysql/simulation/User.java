package io.upm.plugin.mysql.simulation;

import io.upm.spi.topology.Decision;
import io.upm.testkit.simulation.World;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * A user who follows the advice in {@code waitingFor}: compares the data of the servers that it
 * names, and re-clones one that lacks acknowledged writes or has errant transactions.
 */
final class User {
  private static final Pattern REBUILD = Pattern.compile("rebuild \\w+|restore its data");

  private final List<SimulatedMysql> servers;
  private final World world;
  private final ToIntFunction<SimulatedMysql> ids;

  User(List<SimulatedMysql> servers, World world, ToIntFunction<SimulatedMysql> ids) {
    this.servers = servers;
    this.world = world;
    this.ids = ids;
  }

  void help(Decision.WaitFor awaited) {
    if (!REBUILD.matcher(awaited.unblock()).find()) {
      return;
    }
    String told = awaited.predicate() + " " + awaited.unblock();
    SimulatedMysql best =
        servers.stream()
            .max(
                Comparator.comparing(this::isComplete)
                    .thenComparing(server -> !server.readOnly)
                    .thenComparing(server -> !isNamed(server, told)))
            .orElseThrow();
    servers.stream()
        .filter(server -> server != best && isNamed(server, told))
        .filter(server ->
            hasMore(server, best)
                || !server.rows.equals(best.rows)
                || (isReplacedSource(server, awaited) && hasMore(best, server))
                || awaited.unblock().contains("delete"))
        // "a" is also an English word, so a message may seem to name more servers than it does.
        .min(Comparator.comparing(this::isComplete).thenComparing(server -> !hasMore(server, best)))
        .ifPresent(server -> {
          if (hasOnlyFlushed(server, best) && !isReplacedSource(server, awaited)) {
            throw new IllegalStateException(
                "%s is to be re-cloned, but its only errant transactions are FLUSH: %s"
                    .formatted(server.name, awaited.predicate()));
          }
          world.note("the user re-clones %s from %s", server.name, best.name);
          world.count("re-cloned by the user");
          server.copy(best, ids.applyAsInt(server));
        });
  }

  /** Whether it is a source with a new data directory, which is restored for what it lacks. */
  private static boolean isReplacedSource(SimulatedMysql server, Decision.WaitFor awaited) {
    return awaited.predicate().startsWith(server.name + " has the data that it had as the source");
  }

  /** Whether the server has GTIDs that the best one lacks, even if they changed no rows. */
  private static boolean hasMore(SimulatedMysql server, SimulatedMysql best) {
    return !best.executed.set().contains(server.received());
  }

  /** Whether FLUSH transactions are the only difference, which doesn't justify a re-clone. */
  private static boolean hasOnlyFlushed(SimulatedMysql server, SimulatedMysql best) {
    return hasMore(server, best)
        && server.rows.equals(best.rows)
        && server.flushes.set().contains(server.received().minus(best.executed.set()));
  }

  private boolean isComplete(SimulatedMysql server) {
    return world.writes().missingIn(server.rows).isEmpty();
  }

  private static boolean isNamed(SimulatedMysql server, String text) {
    return text.matches(".*\\b" + server.name + "\\b.*");
  }
}
