package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.redis.account.SentinelAccount;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import java.util.ArrayList;
import java.util.List;

/** Executes the steps that are sent to Sentinels. All of them are idempotent. */
public final class SentinelAct {
  private final Nodes nodes;
  private final RedisReplicationSpec spec;
  private final Step step;
  private final Credential credential;

  public SentinelAct(Nodes nodes, RedisReplicationSpec spec, Step step) {
    this.nodes = nodes;
    this.spec = spec;
    this.step = step;
    this.credential = nodes.credential(RedisLogins.MANAGEMENT);
  }

  public void act() {
    switch (step.kind()) {
      case RedisSteps.CONFIGURE_SENTINELS ->
          NamesFact.split(step.argument(RedisSteps.REPLICAS))
              .forEach(name -> on(name, this::configureMonitoring));
      case RedisSteps.FAIL_OVER -> sendCommand("FAILOVER");
      case RedisSteps.RESET -> sendCommand("RESET");
      case RedisSteps.RELEASE_SENTINEL ->
          on(
              step.node(),
              (session, target) -> {
                if (isMonitoring(session, target)) {
                  session.call("SENTINEL", "REMOVE", target.name());
                }
              });
      default -> throw PluginException.internal("unknown step \"" + step.kind() + "\"", null);
    }
  }

  /** Commands to run in a session with a Sentinel. */
  @FunctionalInterface
  private interface SentinelCommand {
    void run(RedisSession session, SentinelTarget target) throws RedisFailure;
  }

  private void sendCommand(String command) {
    on(step.node(), (session, target) -> session.call("SENTINEL", command, target.name()));
  }

  private void on(String name, SentinelCommand change) {
    nodes.on(
        name,
        RedisObserve.TIMEOUT,
        node -> {
          SentinelTarget target =
              SentinelTarget.of(node, spec)
                  .orElseThrow(() -> failure(name, "the node has no Sentinel"));
          try (RedisSession session =
              RedisLogins.sessionAt(node, target.at(), credential, RedisObserve.REPLY_TIMEOUT)) {
            change.run(session, target);
            return true;
          } catch (RedisFailure e) {
            throw failure(name, e.message());
          }
        });
  }

  private PluginException failure(String name, String reason) {
    return PluginException.retryable(
        "step %s failed on the Sentinel of %s: %s".formatted(step.kind(), name, reason), null);
  }

  private static boolean isMonitoring(RedisSession session, SentinelTarget target)
      throws RedisFailure {
    return session.records("SENTINEL", "MASTERS").stream()
        .anyMatch(master -> target.name().equals(master.get("name")));
  }

  /**
   * Configures a Sentinel. The source's address is set only if it monitors nothing yet, because
   * otherwise it may know of a newer source. All options are set in one command, because a Sentinel
   * that has its options counts as configured.
   */
  private void configureMonitoring(RedisSession session, SentinelTarget target)
      throws RedisFailure {
    String quorum = step.argument(RedisSteps.QUORUM);
    SentinelUser user = SentinelUser.desiredFor(nodes.all());
    Credential login = user.loginFor(session);
    boolean changesUser = !user.isUsedBy(session);
    if (changesUser && !credential.former().isEmpty()) {
      requireAcceptedByServers(login);
    }
    if (!isMonitoring(session, target)) {
      String host = step.argument(RedisSteps.HOST);
      session.call(
          "SENTINEL", "MONITOR", target.name(), host, step.argument(RedisSteps.PORT), quorum);
    }
    var command = new ArrayList<>(List.of("SENTINEL", "SET", target.name(), "quorum", quorum));
    command.addAll(List.of("auth-user", login.user(), "auth-pass", login.password().reveal()));
    target.options().forEach((name, value) -> command.addAll(List.of(name, value)));
    session.call(command.toArray(String[]::new));
    if (changesUser) {
      SentinelAccount.setPeerLogin(session, login.user(), login.password());
    }
  }

  /** During a password rotation, a Sentinel may have the new password before the servers do. */
  private void requireAcceptedByServers(Credential login) throws RedisFailure {
    for (Node node : nodes.all()) {
      if (node.attendant().isEmpty() && node.health().filter(Health::alive).isPresent()) {
        RedisLogins.session(node, login, RedisObserve.REPLY_TIMEOUT).close();
      }
    }
  }
}
