package io.upm.plugin.mysql.simulation;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.PluginException;
import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Simulates how agents restart servers. A killed source is held back until the runtime decides on
 * its role, or until the timeout of the plugin's {@code HeldStart}.
 *
 * @param holds whether agents hold back killed sources at all
 * @param names gives a data directory a new {@code server_uuid}
 * @param ids gives a data directory a new {@code server_id}
 */
record Starts(
    World world,
    boolean holds,
    ToIntFunction<SimulatedMysql> names,
    ToIntFunction<SimulatedMysql> ids) {
  private static final Duration MOST = Duration.ofSeconds(10);

  /** One in this many binary logs has changes that the server can't roll back. */
  private static final int UNSURE = 10;

  /** Restarts a server that has exited, or holds it back, as its agent does. */
  void again(SimulatedMysql server) {
    if (!holds || !server.wasSource()) {
      server.start();
      return;
    }
    server.held = true;
    world.network().setUp(server.name, false);
    int life = server.life;
    world.after(
        MOST,
        () -> {
          if (life == server.life) {
            let(server);
          }
        });
  }

  private void let(SimulatedMysql server) {
    if (server.held) {
      server.held = false;
      world.network().setUp(server.name, true);
      server.start();
    }
  }

  /** Returns the held servers whose agent the runtime can reach, each with its run id. */
  Map<String, String> killed(Iterable<SimulatedMysql> servers) {
    var killed = new HashMap<String, String>();
    for (SimulatedMysql server : servers) {
      if (server.held && world.network().refuses(World.RUNTIME, server.name)) {
        killed.put(server.name, String.valueOf(server.life));
      }
    }
    return killed;
  }

  /** Simulates the action {@code cut-log}. */
  void decide(SimulatedMysql server, Map<String, String> parameters) {
    if (!world.network().refuses(World.RUNTIME, server.name) && server.held) {
      throw PluginException.retryable("its agent does not answer", null);
    }
    if (!server.held || !String.valueOf(server.life).equals(parameters.get("life"))) {
      return;
    }
    String known = parameters.get("known");
    if (known != null && !world.chance().oneIn(UNSURE)) {
      cut(server, GtidSet.parse(known));
    }
    let(server);
  }

  private void cut(SimulatedMysql server, GtidSet known) {
    List<Transaction> file = server.log.subList(server.began, server.log.size());
    int at = 0;
    while (at < file.size() && known.contains(SimulatedGtids.name(file.get(at)))) {
      at++;
    }
    boolean later =
        file.subList(at, file.size()).stream()
            .anyMatch(one -> known.contains(SimulatedGtids.name(one)));
    if (at < file.size() && !later) {
      server.cut(server.began + at, names.applyAsInt(server), ids.applyAsInt(server));
      world.count("cut");
    }
  }
}
