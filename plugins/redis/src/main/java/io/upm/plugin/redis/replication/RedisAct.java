package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Executes one replication step, after checking that the state it was decided on still holds. */
final class RedisAct extends GuardedStep<RedisSession, RedisServerState> {
  private static final Duration LIMIT = Duration.ofSeconds(12);

  /** The longest time that writes are paused while the switchover target catches up. */
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** The pause expires by itself, in case the runtime fails before ending it. */
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(2);

  private final Credential credential;

  RedisAct(Nodes nodes, Step step) {
    super(nodes, step, RedisSteps.SERVER, LIMIT);
    this.credential = nodes.credential(RedisLogins.MANAGEMENT);
  }

  void run(RedisReplicationSpec spec) {
    switch (step.kind()) {
      case RedisSteps.CLOSE -> alter((session, state) -> follow(session, Address.NOBODY));
      case RedisSteps.LEAVE ->
          onEach(
              names(RedisSteps.REPLICAS),
              RedisObserve.LIMIT,
              session -> follow(session, Address.NOBODY));
      case RedisSteps.OPEN -> open();
      case RedisSteps.FOLLOW -> follow();
      case RedisSteps.NEED -> alter(this::need);
      case RedisSteps.HAND_OVER -> alter((session, state) -> handOver(session));
      case RedisSteps.PREFER -> alter((session, state) -> prefer(session));
      case RedisSteps.ANNOUNCE -> alter(this::announce);
      case RedisSteps.WATCH, RedisSteps.FAIL_OVER, RedisSteps.RESET, RedisSteps.DISMISS ->
          new ActOnSentinels(nodes, spec, step).act();
      default -> throw noSuchStep();
    }
  }

  @Override
  protected RedisSession connect(Node node) throws RedisFailure {
    return RedisLogins.session(node.endpoint(), credential, RedisObserve.ANSWER);
  }

  @Override
  protected RedisServerState read(RedisSession session) throws RedisFailure {
    return RedisObserve.state(session);
  }

  @Override
  protected Optional<String> explain(Exception failure) {
    return RedisLogins.explain(failure);
  }

  private static void follow(RedisSession session, Address source) throws RedisFailure {
    session.call("REPLICAOF", source.host(), String.valueOf(source.port()));
  }

  private void open() {
    openAfter(
        lookAtOthers(RedisObserve.LIMIT, this::takesWrites, this::requireNoMaster),
        (session, state) -> {
          // The new source has no replicas yet, so it can't require any.
          session.call("CONFIG", "SET", RedisServerState.NEEDED, "0");
          session.call("CLIENT", "UNPAUSE");
          session.call("REPLICAOF", "NO", "ONE");
        });
  }

  private void requireNoMaster(Map<String, Reading<Boolean>> others) {
    List<String> masters =
        others.entrySet().stream()
            .filter(entry -> entry.getValue().value().orElse(false))
            .map(Map.Entry::getKey)
            .filter(name -> !names(RedisSteps.APART).contains(name))
            .toList();
    if (!masters.isEmpty()) {
      throw changed("%s is writable".formatted(String.join(", ", masters)));
    }
  }

  private void follow() {
    RedisLogin access =
        nodes.on(step.argument(RedisSteps.SOURCE), RedisObserve.LIMIT, this::source);
    var source =
        new Address(
            step.argument(RedisSteps.HOST), Integer.parseInt(step.argument(RedisSteps.PORT)));
    alter((session, state) -> {
      if (!isTaken(session.pairs("CONFIG", "GET", "master*"), access)) {
        session.call("CONFIG", "SET", "masteruser", access.user());
        session.call("CONFIG", "SET", "masterauth", access.password().reveal());
      }
      // Paused writes of an old source's clients would be rejected, so those clients are
      // disconnected. The pause must end, because it would also block the new source's writes.
      if (flag(RedisSteps.CUT)) {
        session.call("CLIENT", "KILL", "TYPE", "normal");
        session.call("CLIENT", "KILL", "TYPE", "pubsub");
      }
      session.call("CLIENT", "UNPAUSE");
      boolean encrypted = flag(RedisSteps.ENCRYPTED);
      if (state.tls().used() != encrypted) {
        session.call("CONFIG", "SET", RedisServerState.Tls.REPLICATION, encrypted ? "yes" : "no");
      }
      follow(session, source);
    });
  }

  /**
   * Whether the source accepts the replica's current replication credentials. The two may use
   * different Secrets during a rolling change.
   */
  private static boolean isTaken(Map<String, String> replica, RedisLogin source)
      throws RedisFailure {
    String password = replica.getOrDefault("masterauth", "");
    String user = replica.getOrDefault("masteruser", "");
    if (password.isEmpty()) {
      return false;
    }
    var own =
        new RedisLogin(
            source.host(), source.port(), user.isEmpty() ? "default" : user, Password.of(password));
    try (RedisSession session = RedisSession.open(own, RedisObserve.ANSWER)) {
      return session.user().equals(own.user());
    } catch (RedisFailure e) {
      if (e.kind() != RedisFailure.Kind.LOGIN) {
        throw e;
      }
      return false;
    }
  }

  /** Checks that the node is still the source, and returns credentials that it accepts. */
  private RedisLogin source(Node node) throws RedisFailure {
    try (RedisSession session = connect(node)) {
      RedisServerState state = RedisObserve.state(session);
      if (!state.isMaster() || !state.runId().equals(step.argument(RedisSteps.SOURCE_RUN))) {
        throw changed("%s is not the source".formatted(node.name()));
      }
      return new RedisLogin(
          node.endpoint().host(), node.endpoint().port(), session.user(), session.password());
    }
  }

  /**
   * Sets {@code min-replicas-to-write}. A shorter {@code min-replicas-max-lag} is the user's choice
   * and is kept.
   */
  private void need(RedisSession session, RedisServerState state) throws RedisFailure {
    if (state.need().lag() == 0 || state.need().lag() > ShutOut.LAG) {
      session.call("CONFIG", "SET", RedisServerState.LAG, String.valueOf(ShutOut.LAG));
    }
    session.call("CONFIG", "SET", RedisServerState.NEEDED, step.argument(RedisSteps.COUNT));
  }

  /**
   * A replica announces its address when it connects, so it is made to reconnect. It resumes with a
   * partial resync.
   */
  private void announce(RedisSession session, RedisServerState state) throws RedisFailure {
    session.call(
        "CONFIG",
        "SET",
        RedisObserve.ANNOUNCED_HOST,
        step.argument(RedisSteps.HOST),
        RedisObserve.ANNOUNCED_PORT,
        step.argument(RedisSteps.PORT));
    // The agent reads the address from the rewritten file, and keeps it for the next start.
    session.call("CONFIG", "REWRITE");
    if (!state.isMaster()) {
      session.call("CLIENT", "KILL", "TYPE", "master");
    }
  }

  private void prefer(RedisSession session) throws RedisFailure {
    session.call("CONFIG", "SET", "replica-priority", step.argument(RedisSteps.PRIORITY));
  }

  /**
   * Pauses writes, waits for the target to catch up, and makes the source read-only. After the
   * pause, the source's offset covers every acknowledged write. Its clients stay paused until a
   * later step disconnects them, and then reconnect to the new source.
   */
  private void handOver(RedisSession session) throws RedisFailure, InterruptedException {
    Node to =
        nodes
            .find(step.argument(RedisSteps.TO))
            .orElseThrow(() -> changed("the switchover target is not in the spec"));
    try (RedisSession successor = connect(to)) {
      boolean done = false;
      session.call("CLIENT", "PAUSE", String.valueOf(PAUSE.toMillis()), "WRITE");
      try {
        awaitOffset(successor, session.info().number("master_repl_offset"));
        follow(session, Address.NOBODY);
        done = true;
      } finally {
        if (!done) {
          session.call("CLIENT", "UNPAUSE");
        }
      }
    }
  }

  private void awaitOffset(RedisSession successor, long offset)
      throws RedisFailure, InterruptedException {
    Instant end = nodes.now().plus(CATCH_UP);
    while (successor.info().number("slave_repl_offset") < offset) {
      if (nodes.now().isAfter(end)) {
        throw PluginException.retryable(
            "%s did not catch up with %s within %d s"
                .formatted(step.argument(RedisSteps.TO), step.node(), CATCH_UP.toSeconds()),
            null);
      }
      Thread.sleep(BETWEEN_LOOKS);
    }
  }

  private boolean takesWrites(Node node) throws RedisFailure {
    if (node.attendant().isPresent()) {
      return false;
    }
    try (RedisSession session = connect(node)) {
      return RedisObserve.state(session).isMaster();
    }
  }
}
