package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.action.CutLog;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Sources that were killed, and whose agents keep them from starting until they are told what they
 * are to be. Pure.
 *
 * <p>One from which another server took over forgets what nobody else has, and follows that one
 * then. Any other starts with all that it has: what it alone has may have been acknowledged.
 */
final class KilledSources {
  private KilledSources() {}

  /**
   * Those beside a source.
   *
   * @param source known and open
   */
  static Optional<Decision> next(MysqlSituation situation, Known source) {
    return situation.seen().killed().keySet().stream()
        .filter(name -> !name.equals(source.name()) && situation.member(name).isPresent())
        .sorted()
        .findFirst()
        .map(name ->
            situation.relieved().contains(name) && !isIsolated(situation, name)
                ? call(
                    situation,
                    name,
                    Map.of(CutLog.KNOWN, source.executed().toString()),
                    "%s took over from %s, which is to forget what nobody else has"
                        .formatted(source.name(), name))
                : call(situation, name, Map.of(), "nobody took over from %s".formatted(name)));
  }

  /** Somebody may want to fetch from it what it alone has. */
  private static boolean isIsolated(MysqlSituation situation, String name) {
    return situation.member(name).filter(MysqlReplicationSpec.Member::isolated).isPresent();
  }

  /**
   * The source itself, while nobody can or is to take over from it.
   *
   * @param otherwise what is decided when it isn't kept from starting
   */
  static Decision letStart(MysqlSituation situation, String source, Decision otherwise) {
    return situation.seen().killed().containsKey(source)
        ? call(situation, source, Map.of(), "%s is still the source".formatted(source))
        : otherwise;
  }

  /**
   * For how long a source whose process has ended may start again in its place; it takes
   * connections some time before it answers. One that can forget what nobody else has isn't waited
   * for, unless somebody wants it to be.
   *
   * @param others how many other servers answer
   */
  static Duration patience(MysqlSituation situation, String source, int others) {
    MysqlReplicationSpec.Failover wish = situation.spec().failover();
    // Without it the others have to be enough for a commit.
    boolean forgets =
        situation.seen().killed().containsKey(source)
            && !wish.prefersRestart()
            && others > Acknowledgers.promise(situation.memory()).orElse(1);
    boolean startsAgain =
        !forgets
            && situation.seen().signs().attended().contains(source)
            // With other data it answers as another server.
            && situation.known(source).isEmpty();
    return startsAgain ? wish.patience() : Duration.ZERO;
  }

  /** Named after the life that ended, so that it is done once for each. */
  private static Decision call(
      MysqlSituation situation, String name, Map<String, String> known, String why) {
    String life = situation.seen().killed().getOrDefault(name, "");
    var parameters = new HashMap<>(known);
    parameters.put(CutLog.LIFE, life);
    return new Call(
        name,
        CutLog.NAME,
        parameters,
        "%s-%08x".formatted(known.isEmpty() ? "start" : "cut", life.hashCode()),
        why);
  }
}
