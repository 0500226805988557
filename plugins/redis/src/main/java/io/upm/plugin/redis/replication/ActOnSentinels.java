package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import java.util.ArrayList;
import java.util.List;

/** Executes the steps that are sent to Sentinels. All of them are idempotent. */
final class ActOnSentinels {
  private final Nodes nodes;
  private final RedisReplicationSpec spec;
  private final Step step;
  private final Credential credential;

  ActOnSentinels(Nodes nodes, RedisReplicationSpec spec, Step step) {
    this.nodes = nodes;
    this.spec = spec;
    this.step = step;
    this.credential = nodes.credential(RedisLogins.MANAGEMENT);
  }

  void act() {
    switch (step.kind()) {
      case RedisSteps.WATCH ->
          NamesFact.split(step.argument(RedisSteps.REPLICAS))
              .forEach(name -> on(name, this::watch));
      case RedisSteps.FAIL_OVER -> order("FAILOVER");
      case RedisSteps.RESET -> order("RESET");
      case RedisSteps.DISMISS ->
          on(
              step.node(),
              (session, watch) -> {
                if (watches(session, watch)) {
                  session.call("SENTINEL", "REMOVE", watch.name());
                }
              });
      default -> throw PluginException.internal("unknown step \"" + step.kind() + "\"", null);
    }
  }

  /** Commands to run in a session with a Sentinel. */
  @FunctionalInterface
  private interface Change {
    void on(RedisSession session, Watch watch) throws RedisFailure;
  }

  private void order(String command) {
    on(step.node(), (session, watch) -> session.call("SENTINEL", command, watch.name()));
  }

  private void on(String name, Change change) {
    nodes.on(
        name,
        RedisObserve.LIMIT,
        node -> {
          Watch watch =
              Watch.of(node, spec).orElseThrow(() -> failed(name, "the node has no Sentinel"));
          try (RedisSession session =
              RedisLogins.session(watch.at(), credential, RedisObserve.ANSWER)) {
            change.on(session, watch);
            return true;
          } catch (RedisFailure e) {
            throw failed(name, e.sentence());
          }
        });
  }

  private PluginException failed(String name, String why) {
    return PluginException.retryable(
        "step %s failed on the Sentinel of %s: %s".formatted(step.kind(), name, why), null);
  }

  private static boolean watches(RedisSession session, Watch watch) throws RedisFailure {
    return session.records("SENTINEL", "MASTERS").stream()
        .anyMatch(master -> watch.name().equals(master.get("name")));
  }

  /**
   * Configures a Sentinel. The source's address is set only if it monitors nothing yet, because
   * otherwise it may know of a newer source. All options are set in one command, because a Sentinel
   * that has its options counts as configured.
   */
  private void watch(RedisSession session, Watch watch) throws RedisFailure {
    String quorum = step.argument(RedisSteps.QUORUM);
    if (!watches(session, watch)) {
      String host = step.argument(RedisSteps.HOST);
      session.call(
          "SENTINEL", "MONITOR", watch.name(), host, step.argument(RedisSteps.PORT), quorum);
    }
    var command = new ArrayList<>(List.of("SENTINEL", "SET", watch.name(), "quorum", quorum));
    command.addAll(List.of("auth-user", session.user(), "auth-pass", session.password().reveal()));
    watch.options().forEach((name, value) -> command.addAll(List.of(name, value)));
    session.call(command.toArray(String[]::new));
  }
}
