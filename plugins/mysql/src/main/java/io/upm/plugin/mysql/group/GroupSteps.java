package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.ServerIdentity;
import io.upm.plugin.mysql.group.GroupSituation.ReachableMember;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.spi.topology.Step;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Builds the steps that change one server, as data. {@link GroupAct} runs them. */
final class GroupSteps {
  /** Bootstraps a group. */
  static final String BOOTSTRAP = "found-group";

  /** Joins the group, after leaving an old one if necessary. */
  static final String JOIN = "join-group";

  /** Leaves a group that can't commit. */
  static final String LEAVE = "leave-group";

  /**
   * Forces a smaller membership, after the group lost the majority to expel the members that left.
   */
  static final String FORCE_MEMBERS = "shrink-group";

  /** Makes the server the primary. */
  static final String SET_PRIMARY = "set-primary";

  /** Turns {@code group_replication_bootstrap_group} off. */
  static final String CLEAR_BOOTSTRAP_FLAG = "disarm";

  /**
   * The server that the step was decided for. Another server at the same address is not touched.
   */
  static final ServerIdentity<GroupMemberState> SERVER =
      new ServerIdentity<>(
          "serverUuid", GroupMemberState::uuid, "it was replaced by another server");

  static final String GROUP = "group";
  static final String ADDRESS = "address";
  static final String SEEDS = "seeds";

  /** The name of a current member. */
  static final String DONOR = "donor";

  static final String MEMBERS = "members";
  static final String TLS = "tls";
  static final String GTIDS = "gtidReceived";

  /** Whether these servers have never had a group. */
  static final String FIRST = "first";

  /** Whether the user has decided to ignore unreachable servers. */
  static final String WITHOUT_OTHERS = "withoutOthers";

  private static final int DEFAULT_PORT = 33061;

  private GroupSteps() {}

  static Step bootstrap(
      GroupSituation situation, ReachableMember server, boolean withoutOthers, String reason) {
    return SERVER.step(
        BOOTSTRAP,
        server,
        Map.of(
            GROUP, groupName(server),
            ADDRESS, address(server),
            FIRST, String.valueOf(situation.memory().fact(ActiveGroup.ORIGIN).isEmpty()),
            GTIDS, server.state().received().toString(),
            WITHOUT_OTHERS, String.valueOf(withoutOthers)),
        reason);
  }

  static Step join(ReachableMember server, ActiveGroup group, String reason) {
    boolean tls =
        group.reachable().stream().allMatch(member -> member.state().server().identity().tls());
    return SERVER.step(
        JOIN,
        server,
        Map.of(
            GROUP, groupName(group.reporter()),
            ADDRESS, address(server),
            DONOR, group.reporter().name(),
            SEEDS,
                group.reachable().stream()
                    .map(GroupSteps::address)
                    .collect(Collectors.joining(",")),
            TLS, String.valueOf(tls)),
        reason);
  }

  static Step forceMembers(
      GroupSituation situation, ReachableMember server, boolean withoutOthers, String reason) {
    String addresses =
        server.state().group().members().stream()
            .filter(Peer::isReachable)
            .flatMap(peer -> situation.withUuid(peer.uuid()).stream())
            .map(GroupSteps::address)
            .collect(Collectors.joining(","));
    return SERVER.step(
        FORCE_MEMBERS,
        server,
        Map.of(MEMBERS, addresses, WITHOUT_OTHERS, String.valueOf(withoutOthers)),
        reason);
  }

  static Step leave(ReachableMember server, String reason) {
    return SERVER.step(LEAVE, server, Map.of(), reason);
  }

  static Step setPrimary(ReachableMember server, String reason) {
    return SERVER.step(SET_PRIMARY, server, Map.of(), reason);
  }

  static Step clearBootstrapFlag(ReachableMember server, String reason) {
    return SERVER.step(CLEAR_BOOTSTRAP_FLAG, server, Map.of(), reason);
  }

  /** Derives a group name if the server has none, for example because UPM didn't configure it. */
  private static String groupName(ReachableMember server) {
    String name = server.state().group().settings().group();
    return name.isEmpty()
        ? UUID.nameUUIDFromBytes(server.uuid().getBytes(StandardCharsets.UTF_8)).toString()
        : name;
  }

  private static String address(ReachableMember server) {
    String address = server.state().group().settings().address();
    String host = server.member().host();
    String defaultAddress = (host.contains(":") ? "[" + host + "]" : host) + ":" + DEFAULT_PORT;
    return address.isEmpty() ? defaultAddress : address;
  }
}
