package io.upm.acceptance.node;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What can happen to a replicated set while clients write. {@link FailoverScenario} has some of
 * them happen once, {@code bench/failover/run} all or any as often as one likes.
 */
enum StagedFault {
  /** None at all: what clients notice when it is planned. */
  SWITCHED_OVER {
    @Override
    void happen(FaultStage stage, int round) {
      String wanted = stage.replica().getMetadata().getName();
      stage.prefer(wanted);
      stage.cluster().await("another source", () -> stage.set().source().equals(wanted));
      stage.awaitRows(20);
    }
  },

  /** Its agent starts it again. */
  SERVER_KILLED {
    @Override
    void happen(FaultStage stage, int round) {
      stage.pods().kill(stage.source());
      stage.awaitPause();
    }
  },

  POD_KILLED {
    @Override
    void happen(FaultStage stage, int round) {
      stage.cluster().client.resource(stage.source()).withGracePeriod(0).delete();
      stage.awaitPause();
    }
  },

  SERVER_FROZEN {
    @Override
    void happen(FaultStage stage, int round) {
      stage.pods().freeze(stage.source());
      stage.awaitPause();
    }
  },

  NETWORK_CUT {
    @Override
    void happen(FaultStage stage, int round) {
      stage.pods().cutBothWays(stage.source());
      stage.awaitPause();
    }
  },

  NETWORK_CUT_ONE_WAY {
    @Override
    void happen(FaultStage stage, int round) {
      stage.pods().cutOutgoing(stage.source());
      stage.awaitPause();
    }
  },

  /** The network of one and the same Pod goes and comes, whoever is the source meanwhile. */
  NETWORK_FLAPS {
    @Override
    void happen(FaultStage stage, int round) {
      Pod source = stage.source();
      for (int cut = 0; cut < 4; cut++) {
        stage.pods().cutBothWays(source);
        last(Duration.ofSeconds(3));
        stage.pods().join(source);
        last(Duration.ofSeconds(1));
      }
      stage.awaitRows(20);
    }
  },

  /** A runtime that doesn't reach the source is no reason to take it from its clients. */
  RUNTIME_CUT_OFF(Duration.ofSeconds(5)) {
    @Override
    void happen(FaultStage stage, int round) {
      Pod source = stage.source();
      stage.pods().cutFrom(source, stage.runtimes().addresses());
      stage.awaitWaitingFor(stage.engine().heard());
      stage.awaitRows(50);
      stage.expect(
          stage.set().source().equals(source.getMetadata().getName()),
          "the source stays, which only the runtime doesn't hear");
    }
  },

  /** In the first round once the old source is fenced, and before anybody has taken over. */
  RUNTIME_KILLED_IN_FAILOVER(Duration.ofMinutes(2)) {
    @Override
    void happen(FaultStage stage, int round) {
      try (var kill = new RuntimeKill(stage.cluster(), stage.epoch(), round % STEPS)) {
        stage.pods().freeze(stage.source());
        stage.remark("killed after " + kill.await());
      }
      stage.awaitPause();
    }
  },

  /** The next runtime ends the switchover, or gives it up when it comes too late. */
  RUNTIME_KILLED_IN_SWITCHOVER(Duration.ofMinutes(2)) {
    @Override
    void happen(FaultStage stage, int round) {
      String before = stage.set().source();
      String wanted = stage.replica().getMetadata().getName();
      try (var kill = new RuntimeKill(stage.cluster(), stage.epoch(), round % STEPS)) {
        stage.prefer(wanted);
        stage.remark("killed after " + kill.await());
      }
      stage.awaitNothingUnderWay();
      if (!stage.set().source().equals(wanted)) {
        stage.remark("switchover given up");
        stage.prefer(before);
      }
      stage.awaitRows(20);
    }
  },

  /**
   * Nobody can know whether the one that is left has everything. Time counts from when the replica
   * is back, without the source.
   */
  SOURCE_AND_REPLICA_CUT {
    @Override
    void happen(FaultStage stage, int round) {
      Pod source = stage.source();
      Pod replica = stage.replica();
      stage.pods().cutBothWays(source);
      stage.pods().cutBothWays(replica);
      stage.awaitWaitingFor(stage.engine().unsure());
      stage.expect(
          stage.set().source().equals(source.getMetadata().getName()),
          "nobody takes over while two of three are away");
      stage.pods().join(replica);
      stage.countFromNow();
      stage.awaitRows(20);
    }
  },

  /** Another node than that of the runtime that leads. */
  NODE_LOST {
    @Override
    void prepare(FaultStage stage) {
      stage.placeSource(false);
    }

    @Override
    void happen(FaultStage stage, int round) {
      stage.nodes().crash(stage.source().getSpec().getNodeName());
      stage.awaitPause();
    }
  },

  /** No kubelet says that the runtime has ended: another one leads when the lease has run out. */
  NODE_LOST_WITH_RUNTIME {
    @Override
    void prepare(FaultStage stage) {
      stage.placeSource(true);
    }

    @Override
    void happen(FaultStage stage, int round) throws IOException, SQLException {
      String node = stage.source().getSpec().getNodeName();
      stage.expect(node.equals(stage.cluster().nodeOfTheLeader()), "the runtime leads on " + node);
      NODE_LOST.happen(stage, round);
    }
  },

  /**
   * The source answers, and commits nothing. Time counts from when there is room again, which MySQL
   * looks for once a minute.
   */
  DISK_FULL(Duration.ofMinutes(2)) {
    @Override
    void happen(FaultStage stage, int round) {
      String source = stage.set().source();
      stage.volumes().fill(source);
      stage.awaitStandstill();
      boolean told = stage.isSoon(Duration.ofSeconds(10), () -> stage.tellsOfFullVolume(source));
      stage.volumes().free();
      stage.countFromNow();
      stage.awaitRows(20);
      stage.expect(told, "status of the source says that its volume is full");
    }
  },

  KILLED_IN_LARGE_TRANSACTION {
    @Override
    void happen(FaultStage stage, int round) throws SQLException {
      new LargeTransaction(stage).interruptWith(stage.pods()::kill);
    }
  },

  FROZEN_IN_LARGE_TRANSACTION {
    @Override
    void happen(FaultStage stage, int round) throws SQLException {
      new LargeTransaction(stage).interruptWith(stage.pods()::freeze);
    }
  },

  /** Odd rounds kill the server, which is back soon. Even rounds kill its Pod. */
  KILLED_WITH_BLOCKED_REPLAY {
    @Override
    void happen(FaultStage stage, int round) throws IOException, SQLException {
      new PostgresLoad(stage).blockReplayOnStandbys();
      stage.countFromNow();
      long epoch = stage.epoch();
      (round % 2 == 1 ? SERVER_KILLED : POD_KILLED).happen(stage, round);
      // On a busy machine, a short pause doesn't prove that the fault has taken effect.
      stage.cluster().await("a new epoch", () -> stage.epoch() > epoch);
      stage.awaitRows(20);
    }
  },

  SWITCHED_OVER_WITH_STALLED_READER {
    @Override
    void happen(FaultStage stage, int round) throws IOException, SQLException {
      new PostgresLoad(stage).stallLogicalReader();
      stage.countFromNow();
      SWITCHED_OVER.happen(stage, round);
    }
  },

  LEADER_RESTARTED {
    @Override
    void happen(FaultStage stage, int round) throws IOException {
      new LeaderRestart(stage).run(round);
    }
  };

  /** What a runtime tells of on the way to another source; it varies by one or two. */
  private static final int STEPS = 5;

  private final Duration most;

  /** For a machine that does other things too; how long it takes is for bench/failover to say. */
  StagedFault() {
    this(Duration.ofSeconds(60));
  }

  /**
   * @param most how long writes may stop
   */
  StagedFault(Duration most) {
    this.most = most;
  }

  Duration most() {
    return most;
  }

  /** Returns the faults that can be injected into an engine. */
  static Set<StagedFault> allFor(Replicated engine) {
    Set<StagedFault> faults = EnumSet.allOf(StagedFault.class);
    faults.removeIf(fault -> !fault.appliesTo(engine));
    return faults;
  }

  private boolean appliesTo(Replicated engine) {
    return switch (this) {
      case KILLED_IN_LARGE_TRANSACTION, FROZEN_IN_LARGE_TRANSACTION -> engine == Replicated.MYSQL;
      case KILLED_WITH_BLOCKED_REPLAY, SWITCHED_OVER_WITH_STALLED_READER ->
          engine == Replicated.POSTGRESQL;
      case LEADER_RESTARTED -> engine == Replicated.ZOOKEEPER;
      default -> engine != Replicated.ZOOKEEPER;
    };
  }

  FaultStage.Setup setup() {
    return switch (this) {
      case DISK_FULL -> FaultStage.Setup.SMALL_VOLUMES;
      case KILLED_WITH_BLOCKED_REPLAY, SWITCHED_OVER_WITH_STALLED_READER ->
          FaultStage.Setup.POSTGRES_LOAD;
      default -> FaultStage.Setup.DEFAULT;
    };
  }

  /** Before time counts. */
  void prepare(FaultStage stage) {}

  /** Until clients write again, by themselves or as what was done is undone. */
  abstract void happen(FaultStage stage, int round) throws IOException, SQLException;

  /** Part of the fault, not a wait for a condition. */
  private static void last(Duration time) {
    try {
      TimeUnit.NANOSECONDS.sleep(time.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
