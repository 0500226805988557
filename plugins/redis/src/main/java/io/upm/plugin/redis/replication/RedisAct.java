package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.importing.ImportHold;
import io.upm.plugin.redis.replication.sentinel.SentinelAct;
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
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  /** The longest time that writes are paused while the switchover target catches up. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

  /** The pause expires by itself, in case the runtime fails before ending it. */
  private static final Duration WRITE_PAUSE = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final Credential credential;

  RedisAct(Nodes nodes, Step step) {
    super(nodes, step, RedisSteps.SERVER, TIMEOUT);
    this.credential = nodes.credential(RedisLogins.MANAGEMENT);
  }

  void run(RedisReplicationSpec spec) {
    switch (step.kind()) {
      case RedisSteps.MAKE_READ_ONLY ->
          alter((session, state) -> replicateFrom(session, Address.NO_SOURCE));
      case RedisSteps.DETACH_REPLICAS ->
          onEach(
              names(RedisSteps.REPLICAS),
              RedisObserve.TIMEOUT,
              session -> replicateFrom(session, Address.NO_SOURCE));
      case RedisSteps.MAKE_WRITABLE -> makeWritable();
      case RedisSteps.REPLICATE -> replicateFrom();
      case RedisSteps.REQUIRE_REPLICAS -> alter(this::setRequiredReplicas);
      case RedisSteps.HAND_OVER -> alter((session, state) -> handOver(session));
      case RedisSteps.SET_PRIORITY -> alter((session, state) -> setPriority(session));
      case RedisSteps.ANNOUNCE -> alter(this::announce);
      case RedisSteps.CONFIGURE_SENTINELS,
          RedisSteps.FAIL_OVER,
          RedisSteps.RESET,
          RedisSteps.RELEASE_SENTINEL ->
          new SentinelAct(nodes, spec, step).act();
      default -> throw noSuchStep();
    }
  }

  @Override
  protected RedisSession connect(Node node) throws RedisFailure {
    return RedisLogins.session(node, credential, RedisObserve.REPLY_TIMEOUT);
  }

  @Override
  protected RedisServerState read(RedisSession session) throws RedisFailure {
    return RedisObserve.state(session);
  }

  @Override
  protected Optional<String> explain(Exception failure) {
    return RedisLogins.explain(failure);
  }

  private static void replicateFrom(RedisSession session, Address source) throws RedisFailure {
    session.call("REPLICAOF", source.host(), String.valueOf(source.port()));
  }

  private void makeWritable() {
    openAfter(
        lookAtOthers(RedisObserve.TIMEOUT, this::isWritable, this::requireNoOtherWriter),
        (session, state) -> {
          // The new source has no replicas yet, so it can't require any.
          session.call("CONFIG", "SET", RedisServerState.MIN_REPLICAS, "0");
          session.call("CLIENT", "UNPAUSE");
          if (ImportHold.isRequired(session)) {
            ImportHold.apply(session);
          } else {
            session.call("REPLICAOF", "NO", "ONE");
          }
        });
  }

  private void requireNoOtherWriter(Map<String, Reading<Boolean>> others) {
    List<String> masters =
        others.entrySet().stream()
            .filter(entry -> entry.getValue().value().orElse(false))
            .map(Map.Entry::getKey)
            .filter(name -> !names(RedisSteps.FOREIGN).contains(name))
            .toList();
    if (!masters.isEmpty()) {
      throw changed("%s is writable".formatted(String.join(", ", masters)));
    }
  }

  private void replicateFrom() {
    RedisLogin sourceLogin =
        nodes.on(step.argument(RedisSteps.SOURCE), RedisObserve.TIMEOUT, this::loginForSource);
    var source =
        new Address(
            step.argument(RedisSteps.HOST), Integer.parseInt(step.argument(RedisSteps.PORT)));
    alter((session, state) -> {
      if (!sourceAcceptsLogin(session.pairs("CONFIG", "GET", "master*"), sourceLogin)) {
        session.call("CONFIG", "SET", "masteruser", sourceLogin.user());
        session.call("CONFIG", "SET", "masterauth", sourceLogin.password().reveal());
      }
      // Paused writes of an old source's clients would be rejected, so those clients are
      // disconnected. The pause must end, because it would also block the new source's writes.
      if (flag(RedisSteps.DISCONNECT_CLIENTS)) {
        session.call("CLIENT", "KILL", "TYPE", "normal");
        session.call("CLIENT", "KILL", "TYPE", "pubsub");
      }
      session.call("CLIENT", "UNPAUSE");
      boolean encrypted = flag(RedisSteps.ENCRYPTED);
      if (state.tls().used() != encrypted) {
        session.call("CONFIG", "SET", RedisServerState.Tls.REPLICATION, encrypted ? "yes" : "no");
      }
      replicateFrom(session, source);
    });
  }

  /**
   * Whether the source accepts the replica's current replication credentials. The two may use
   * different Secrets during a rolling change.
   */
  private static boolean sourceAcceptsLogin(Map<String, String> replica, RedisLogin source)
      throws RedisFailure {
    String password = replica.getOrDefault("masterauth", "");
    String user = replica.getOrDefault("masteruser", "");
    if (password.isEmpty()) {
      return false;
    }
    var replicaLogin =
        new RedisLogin(
            source.host(),
            source.port(),
            user.isEmpty() ? "default" : user,
            Password.of(password),
            source.tls());
    try (RedisSession session = RedisSession.open(replicaLogin, RedisObserve.REPLY_TIMEOUT)) {
      return session.user().equals(replicaLogin.user());
    } catch (RedisFailure e) {
      if (e.kind() != RedisFailure.Kind.LOGIN) {
        throw e;
      }
      return false;
    }
  }

  /** Checks that the node is still the source, and returns credentials that it accepts. */
  private RedisLogin loginForSource(Node node) throws RedisFailure {
    try (RedisSession session = connect(node)) {
      RedisServerState state = RedisObserve.state(session);
      if (!state.isMaster() || !state.runId().equals(step.argument(RedisSteps.SOURCE_RUN_ID))) {
        throw changed("%s is not the source".formatted(node.name()));
      }
      return new RedisLogin(
          node.endpoint().host(),
          node.endpoint().port(),
          session.user(),
          session.password(),
          session.tlsAccess().verifiedWith(ReportedCas.of(node)));
    }
  }

  /**
   * Sets {@code min-replicas-to-write}. A shorter {@code min-replicas-max-lag} is the user's choice
   * and is kept.
   */
  private void setRequiredReplicas(RedisSession session, RedisServerState state)
      throws RedisFailure {
    if (state.minReplicas().lag() == 0 || state.minReplicas().lag() > FencingDelay.MAX_LAG) {
      session.call("CONFIG", "SET", RedisServerState.MAX_LAG, String.valueOf(FencingDelay.MAX_LAG));
    }
    session.call("CONFIG", "SET", RedisServerState.MIN_REPLICAS, step.argument(RedisSteps.COUNT));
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

  private void setPriority(RedisSession session) throws RedisFailure {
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
      session.call("CLIENT", "PAUSE", String.valueOf(WRITE_PAUSE.toMillis()), "WRITE");
      try {
        awaitOffset(successor, session.info().number("master_repl_offset"));
        replicateFrom(session, Address.NO_SOURCE);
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
    Instant deadline = nodes.now().plus(CATCH_UP_TIMEOUT);
    while (successor.info().number("slave_repl_offset") < offset) {
      if (nodes.now().isAfter(deadline)) {
        throw PluginException.retryable(
            "%s did not catch up with %s within %d s"
                .formatted(step.argument(RedisSteps.TO), step.node(), CATCH_UP_TIMEOUT.toSeconds()),
            null);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private boolean isWritable(Node node) throws RedisFailure {
    if (node.attendant().isPresent()) {
      return false;
    }
    try (RedisSession session = connect(node)) {
      return RedisObserve.state(session).isMaster();
    }
  }
}
