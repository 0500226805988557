package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.MysqlGroupReplicationSpec.Member;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Optional;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 */
final class GroupSituation
    extends Survey<Member, GroupMemberState, GroupSituation.ReachableMember> {
  private final MysqlGroupReplicationSpec spec;
  private final GroupObservation observation;

  /** A reachable server with its state. */
  record ReachableMember(Member member, GroupMemberState state)
      implements Respondent<Member, GroupMemberState> {
    String uuid() {
      return state.uuid();
    }

    EngineVersion version() {
      return state.server().identity().release();
    }

    boolean hasAllTransactionsOf(ReachableMember other) {
      return state.received().contains(other.state.received());
    }

    /** Returns the union of these servers' transactions. */
    static GtidSet received(List<ReachableMember> servers) {
      return servers.stream().map(one -> one.state.received()).reduce(GtidSet.EMPTY, GtidSet::plus);
    }
  }

  GroupSituation(MysqlGroupReplicationSpec spec, GroupObservation observation, Memory memory) {
    super(spec.member(), observation.members(), observation.at(), memory, ReachableMember::new);
    this.spec = spec;
    this.observation = observation;
  }

  MysqlGroupReplicationSpec spec() {
    return spec;
  }

  GroupObservation observation() {
    return observation;
  }

  Optional<ReachableMember> withUuid(String uuid) {
    return first(one -> one.uuid().equals(uuid));
  }

  /** Returns the name in the spec of a member that another one reports. */
  String nameOf(Peer peer) {
    return withUuid(peer.uuid())
        .map(ReachableMember::name)
        .or(() ->
            spec.member().stream()
                .filter(member -> member.isAt(peer.host(), peer.port()))
                .map(Member::name)
                .findFirst())
        .or(() -> memory().fact(LastKnownView.MEMBER + peer.uuid()))
        .orElseGet(() -> peer.host() + ":" + peer.port());
  }
}
