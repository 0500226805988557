package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.VersionPath;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Member;
import io.upm.spi.topology.Memory;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 */
final class MysqlSituation
    extends Survey<Member, MysqlServerState, MysqlSituation.ReachableServer> {
  /** The key in {@link Memory#facts()} for the {@code server_uuid} of the recorded source. */
  static final String SOURCE_UUID = "sourceUuid";

  /** A key whose presence means that the source has had data, so an empty source has lost it. */
  static final String HAS_DATA = "data";

  /**
   * The old source and the replicas that a failover passed over. Their extra transactions don't
   * count. A server stays listed until it is observed to have none.
   */
  static final NamesFact SUPERSEDED = new NamesFact("relieved");

  private final MysqlReplicationSpec spec;
  private final MysqlObservation observation;

  /** A reachable server with its state. */
  record ReachableServer(Member member, MysqlServerState state)
      implements Respondent<Member, MysqlServerState> {
    String uuid() {
      return state.identity().uuid();
    }

    boolean hasOlderSeriesThan(ReachableServer other) {
      return VersionPath.SERIES.compare(
              state.identity().release(), other.state.identity().release())
          < 0;
    }

    GtidSet executed() {
      return state.gtids().executed();
    }

    /** Whether it has a replication channel that matches the condition. */
    boolean hasChannel(Predicate<Channel> condition) {
      return state.channel().filter(condition).isPresent();
    }

    /**
     * Returns the transactions that it has executed or received, and the other has not executed.
     */
    GtidSet transactionsMissingOn(ReachableServer other) {
      return state.received().minus(other.executed());
    }

    boolean isFullyExecutedOn(ReachableServer other) {
      return transactionsMissingOn(other).isEmpty();
    }
  }

  MysqlSituation(MysqlReplicationSpec spec, MysqlObservation observation, Memory memory) {
    super(spec.members(), observation.servers(), observation.at(), memory, ReachableServer::new);
    this.spec = spec;
    this.observation = observation;
  }

  MysqlReplicationSpec spec() {
    return spec;
  }

  MysqlObservation observation() {
    return observation;
  }

  /** Returns the name of the source that the spec prefers. */
  String preferredSource() {
    return spec.source().name();
  }

  boolean semiSync() {
    return spec.mode().equals(MysqlEngine.SEMI_SYNC);
  }

  /** Whether this source may stay, because it is preferred or the preference hasn't changed. */
  boolean mayStaySource(ReachableServer source) {
    return new SourceWish(memory()).isContent(preferredSource(), source.name());
  }

  Optional<String> recordedSourceUuid() {
    return memory().fact(SOURCE_UUID);
  }

  Set<String> superseded() {
    return SUPERSEDED.in(memory());
  }

  /** Returns the memory with this server no longer listed as superseded. */
  static Memory withoutSuperseded(Memory memory, String name) {
    Set<String> rest = SUPERSEDED.in(memory);
    rest.remove(name);
    return SUPERSEDED.into(memory, rest);
  }

  /**
   * Whether this is a superseded source with commits that wait for replicas which have left it. It
   * can't be made read-only, because that would wait for those commits.
   */
  boolean isOldSourceWithHangingCommits(ReachableServer server) {
    return superseded().contains(server.name())
        && !server.state().isReadOnly()
        && server.state().semiSync().waiting() > 0;
  }
}
