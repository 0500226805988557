package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.group.GroupState.State;

/** The state that one server reports about itself and its group. */
public record GroupMemberState(MysqlServerState server, GroupState group) {
  String uuid() {
    return server.identity().uuid();
  }

  State memberState() {
    return group.stateOf(uuid());
  }

  /** Whether the server itself reports that it is in no group. */
  boolean isOutsideGroup() {
    return memberState() == State.OFFLINE || memberState() == State.ERROR;
  }

  /** Returns its executed transactions, plus those received from the group and not yet applied. */
  GtidSet received() {
    return server.gtids().executed().plus(group.received());
  }
}
