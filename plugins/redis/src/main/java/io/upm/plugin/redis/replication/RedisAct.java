package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.redis.client.ConnectedClient;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.importing.ImportHold;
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

  /** Gives a Service's update time to arrive, because clients tolerate only a few reconnects. */
  private static final Duration REDIRECT_DELAY = Duration.ofMillis(150);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final Credential credential;

  RedisAct(Nodes nodes, Step step) {
    super(nodes, step, RedisSteps.SERVER, TIMEOUT);
    this.credential = nodes.credential(RedisLogins.MANAGEMENT);
  }

  void run(RedisReplicationSpec spec) {
    switch (step.kind()) {
      case RedisSteps.MAKE_READ_ONLY -> alter(RedisAct::makeReadOnly);
      case RedisSteps.DETACH_REPLICAS ->
          onEach(
              names(RedisSteps.REPLICAS),
              RedisObserve.TIMEOUT,
              session -> WriteHold.begin(session, repoint(session, Address.NO_SOURCE)));
      case RedisSteps.MAKE_WRITABLE -> makeWritable();
      case RedisSteps.REPLICATE -> replicateFrom();
      case RedisSteps.REQUIRE_REPLICAS -> alter(this::setRequiredReplicas);
      case RedisSteps.HAND_OVER -> alter(this::handOver);
      case RedisSteps.REDIRECT_CLIENTS -> alter(this::redirectClients);
      case RedisSteps.KILL_SERVER -> nodes.killEngine(step.node(), step.reason());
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

  /** Returns the commands that change a replica's source. Readers that aren't blocked stay. */
  private static List<List<String>> repoint(RedisSession session, Address source)
      throws RedisFailure {
    return WriteHold.concat(
        ConnectedClient.commandsToDisconnectBlocked(session), replicaOf(source));
  }

  /** Returns the commands that change the source of a server that may have writers. */
  private static List<List<String>> demote(Address source) {
    return WriteHold.concat(WriteHold.DISCONNECT_ALL, replicaOf(source));
  }

  private static List<List<String>> replicaOf(Address source) {
    return List.of(List.of("REPLICAOF", source.host(), String.valueOf(source.port())));
  }

  private static void makeReadOnly(RedisSession session, RedisServerState state)
      throws RedisFailure {
    boolean mayHaveWriters = state.isMaster() || state.hold().active();
    WriteHold.end(
        session,
        state,
        mayHaveWriters ? demote(Address.NO_SOURCE) : repoint(session, Address.NO_SOURCE));
  }

  private void redirectClients(RedisSession session, RedisServerState state)
      throws RedisFailure, InterruptedException {
    if (!state.hold().active()) {
      throw changed("it holds no writes");
    }
    Thread.sleep(REDIRECT_DELAY);
    session.pipeline(WriteHold.DISCONNECT_ALL);
  }

  private void makeWritable() {
    openAfter(
        lookAtOthers(RedisObserve.TIMEOUT, this::isWritable, this::requireNoOtherWriter),
        (session, state) -> {
          // The new source has no replicas yet, so it can't require any.
          session.call("CONFIG", "SET", RedisServerState.MIN_REPLICAS, "0");
          if (ImportHold.isRequired(session)) {
            WriteHold.end(session, state, List.of());
            ImportHold.apply(session);
          } else {
            WriteHold.end(session, state, List.of(List.of("REPLICAOF", "NO", "ONE")));
            nodes.reportWritable(step.node());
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
      boolean encrypted = flag(RedisSteps.ENCRYPTED);
      if (state.tls().used() != encrypted) {
        session.call("CONFIG", "SET", RedisServerState.Tls.REPLICATION, encrypted ? "yes" : "no");
      }
      WriteHold.end(
          session,
          state,
          flag(RedisSteps.DISCONNECT_CLIENTS) ? demote(source) : repoint(session, source));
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
    // A Sentinel that makes it a replica doesn't set the protocol. A replica has it already.
    boolean encrypted = flag(RedisSteps.ENCRYPTED);
    if (state.tls().used() != encrypted && (state.isMaster() || state.isDetached())) {
      session.call("CONFIG", "SET", RedisServerState.Tls.REPLICATION, encrypted ? "yes" : "no");
    }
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
   * Pauses writes, waits for the target to catch up, and demotes the source. After the pause, the
   * source's offset covers every acknowledged write. Its clients are disconnected. Until the target
   * is promoted and the Service has changed, they may reach either server, so both hold writes.
   */
  private void handOver(RedisSession session, RedisServerState state)
      throws RedisFailure, InterruptedException {
    if (!state.isMaster()) {
      throw changed("it is not the source");
    }
    Node to =
        nodes
            .find(step.argument(RedisSteps.TO))
            .orElseThrow(() -> changed("the switchover target is not in the spec"));
    try (RedisSession successor = connect(to)) {
      // A Sentinel promotes it with the value that it had when it was last the source.
      successor.call("CONFIG", "SET", RedisServerState.MIN_REPLICAS, "0");
      boolean caughtUp = false;
      WriteHold.pause(session);
      try {
        awaitOffset(successor, session.info().number("master_repl_offset"));
        caughtUp = true;
      } finally {
        if (!caughtUp) {
          WriteHold.end(session, state, List.of());
        }
      }
      WriteHold.begin(session, demote(Address.NO_SOURCE));
      if (flag(RedisSteps.HOLD_TARGET)) {
        WriteHold.begin(successor, List.of());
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
