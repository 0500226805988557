package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.MysqlGroupReplicationSpec.Member;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Optional;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 */
final class GroupSituation extends Survey<Member, GroupMemberState, GroupSituation.Known> {
  private final MysqlGroupReplicationSpec spec;
  private final GroupObservation seen;

  /** A reachable server with its state. */
  record Known(Member member, GroupMemberState state)
      implements Respondent<Member, GroupMemberState> {
    String uuid() {
      return state.uuid();
    }

    boolean covers(Known other) {
      return state.received().contains(other.state.received());
    }

    /** Returns the union of these servers' transactions. */
    static GtidSet received(List<Known> servers) {
      return servers.stream().map(one -> one.state.received()).reduce(GtidSet.EMPTY, GtidSet::plus);
    }
  }

  GroupSituation(MysqlGroupReplicationSpec spec, GroupObservation seen, Memory memory) {
    super(spec.member(), seen.members(), seen.at(), memory, Known::new);
    this.spec = spec;
    this.seen = seen;
  }

  MysqlGroupReplicationSpec spec() {
    return spec;
  }

  GroupObservation seen() {
    return seen;
  }

  Optional<Known> withUuid(String uuid) {
    return first(one -> one.uuid().equals(uuid));
  }

  /** Returns the name in the spec of a member that another one reports. */
  String nameOf(Peer peer) {
    return withUuid(peer.uuid())
        .map(Known::name)
        .or(() ->
            spec.member().stream()
                .filter(member -> member.isAt(peer.host(), peer.port()))
                .map(Member::name)
                .findFirst())
        .or(() -> memory().fact(GroupRecollection.MEMBER + peer.uuid()))
        .orElseGet(() -> peer.host() + ":" + peer.port());
  }
}
