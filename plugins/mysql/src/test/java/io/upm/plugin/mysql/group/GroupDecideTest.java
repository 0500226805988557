package io.upm.plugin.mysql.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupDecideTest {
  private final GroupModel model = new GroupModel("a", "b", "c");

  private void running() {
    assertThat(model.settle()).isInstanceOf(Nothing.class);
    model.write();
  }

  private void crash(String... names) {
    for (String name : names) {
      model.server(name).stop();
    }
  }

  private void start(String... names) {
    for (String name : names) {
      model.server(name).up = true;
    }
  }

  private void decides(String kind, String node) {
    assertThat(model.decide())
        .isInstanceOfSatisfying(
            Perform.class,
            perform -> {
              assertThat(perform.step().kind()).isEqualTo(kind);
              assertThat(perform.step().node()).isEqualTo(node);
            });
  }

  private WaitFor waitsFor(String predicate) {
    Decision decision = model.decide();
    assertThat(decision)
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).contains(predicate));
    return (WaitFor) decision;
  }

  private static GtidSet transactions(String set) {
    return GtidSet.parse(GroupModel.uuid("group") + ":" + set);
  }

  @Test
  void remembersTheFounderBeforeItBeginsTheGroup() {
    Decision first = model.decide();

    assertThat(first)
        .isInstanceOfSatisfying(
            Remember.class,
            remember -> {
              assertThat(remember.memory().epoch()).isEqualTo(1);
              assertThat(remember.memory().intent().orElseThrow().target()).isEqualTo("a");
            });
    model.apply(first);
    decides(GroupSteps.BOOTSTRAP, "a");
  }

  @Test
  void beginsNoGroupWhileAServerWasNotSeen() {
    model.server("c").reachable = false;

    waitsFor("every member is available, so that the group can be bootstrapped: c is unreachable");
  }

  @Test
  void aFounderThatWasNotSeenSinceStaysTheOnlyOne() {
    model.apply(model.decide());
    model.apply(model.decide());
    model.server("a").reachable = false;

    model.apply(model.decide());

    assertThat(model.memory.intent()).isEmpty();
    waitsFor("a is unreachable");
  }

  @Test
  void comparesTransactionsAsSetsAndNotAsTexts() {
    model.server("a").executed = transactions("1-99999");
    model.server("b").executed = transactions("1-100000");
    model.server("c").executed = transactions("1-9");

    model.apply(model.decide());

    decides(GroupSteps.BOOTSTRAP, "b");
  }

  @Test
  void serversThatEachHaveWhatOthersLackAreLeftToTheUser() {
    model.server("a").executed = transactions("1-9");
    model.server("b").executed = transactions("1-8:10");

    WaitFor wait = waitsFor("a has the most, but lacks " + transactions("10"));
    assertThat(wait.unblock()).contains("upm promote NAME --to a --accept-data-loss");
  }

  @Test
  void disarmsAServerThatWouldBeginAGroupOfItsOwn() {
    running();
    model.server("b").stop();
    start("b");
    model.server("b").armed = true;

    decides(GroupSteps.CLEAR_BOOTSTRAP_FLAG, "b");
  }

  @Test
  void anObserverThatSeesNobodyOrAFewDoesNothing() {
    running();
    model.servers.values().forEach(server -> server.reachable = false);
    waitsFor("is unreachable");
    assertThat(GroupReport.report(model.situation()).message())
        .startsWith("the state of a, b, c is unknown");

    model.server("b").reachable = true;

    waitsFor("a is reachable");
    assertThat(GroupReport.report(model.situation()).message())
        .startsWith("the state of a, c is unknown");
    assertThat(GroupReport.report(model.situation()).nodes().get(1).route())
        .contains(Route.READONLY);
  }

  @Test
  void aMemberThatIsLeftGoesOnWhenTheOthersCameBackOutside() {
    running();
    crash("b", "c");
    WaitFor wait = waitsFor("The group has lost its majority");
    assertThat(wait.unblock()).contains("{to: a, epoch: 1, acceptDataLoss: true}");
    start("b", "c");

    decides(GroupSteps.FORCE_MEMBERS, "a");
    assertThat(model.settle()).isInstanceOf(Nothing.class);
  }

  @Test
  void aMemberThatIsLeftMakesWayForOneWithMore() {
    running();
    crash("b", "c");
    start("b", "c");
    model.server("b").executed = transactions("1-2");

    decides(GroupSteps.LEAVE, "a");
    model.apply(model.decide());
    model.apply(model.decide());

    decides(GroupSteps.BOOTSTRAP, "b");
  }

  @Test
  void oneWhoseDataIsGoneIsMissedAfterAnOutage() {
    running();
    crash("a", "b", "c");
    start("a", "b", "c");
    model.server("a").uuid = GroupModel.uuid("new disk");
    model.server("a").executed = GtidSet.EMPTY;

    waitsFor("a has lost its data");
  }

  @Test
  void membersOutsideOfTheSpecCountAfterAnOutage() {
    running();
    crash("b");
    start("b");
    model.spec = GroupModel.spec(List.of("b"));

    waitsFor("a was a member but is not in the spec, c was a member but is not in the spec");
  }

  @Test
  void goesOnWithOneMemberWhenTheUserSaysSoAndOnlyOnce() {
    running();
    crash("a", "b", "c");
    start("b");
    waitsFor("every member is available");

    model.promote("b", model.memory.epoch() + 1);
    waitsFor("every member is available");
    model.promote("b", model.memory.epoch());
    model.apply(model.decide());
    decides(GroupSteps.BOOTSTRAP, "b");
    model.apply(model.decide());
    model.apply(model.decide());
    assertThat(model.write()).isTrue();
    long epoch = model.memory.epoch();

    crash("b");
    start("b");

    waitsFor("every member is available");
    assertThat(model.memory.epoch()).isEqualTo(epoch);
  }

  @Test
  void ownTransactionsKeepAServerOut() {
    running();
    crash("c");
    model.expel();
    model.settle();
    start("c");
    model.server("c").executed = transactions("1:77");

    WaitFor wait =
        waitsFor("c has errant transactions that the group lacks: " + transactions("77"));

    assertThat(wait.unblock()).contains("commit empty transactions");
  }

  @Test
  void triesToJoinWithLongerAndLongerPauses() {
    running();
    crash("c");
    model.expel();
    model.settle();
    start("c");
    var begun = new ArrayList<Long>();

    for (int second = 0; second < 600; second++) {
      Decision decision = model.decide();
      if (decision instanceof Remember remember) {
        begun.add((long) second);
        model.apply(remember);
      }
      model.now = model.now.plusSeconds(1);
    }

    assertThat(begun).containsExactly(0L, 30L, 90L, 210L, 450L);
  }

  @Test
  void thePrimaryChangesWithThePreferenceAndNeverByItself() {
    running();
    model.prefer("b");
    model.apply(model.decide());
    decides(GroupSteps.SET_PRIMARY, "b");
    assertThat(model.settle()).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("b");

    crash("b");
    model.expel();
    model.settle();
    start("b");

    assertThat(model.settle()).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("a");
    assertThat(GroupReport.report(model.situation()).ready()).isTrue();
  }

  /** The spec may have preferred this member since before another one became the primary. */
  @Test
  void aDemandedPrimaryTakesOverOnceThoughItIsPreferredAlready() {
    running();
    crash("a");
    model.expel();
    model.settle();
    start("a");
    model.settle();
    assertThat(model.memory.source()).contains("b");

    model.demand("a");
    assertThat(GroupReport.report(model.situation()).message())
        .isEqualTo("a switchover to a is pending");
    assertThat(model.settle()).isInstanceOf(Nothing.class);

    assertThat(model.memory.source()).contains("a");
    crash("a");
    model.expel();
    model.settle();
    start("a");
    assertThat(model.settle()).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void anOrderToGiveUpDataDoesNotOutliveTheOutageThatItWasMeantFor() {
    running();
    crash("b", "c");
    model.promote("a", model.memory.epoch());
    start("b", "c");
    model.server("b").team = model.server("a").team;
    model.server("c").team = model.server("a").team;
    assertThat(model.settle()).as("they reach each other again").isInstanceOf(Nothing.class);

    crash("b", "c");

    waitsFor("The group has lost its majority");
    start("b", "c");
    model.settle();
    crash("c");
    model.expel();
    model.settle();
    model.promote("c", model.memory.epoch());
    model.settle();
    crash("a");
    start("c");
    waitsFor("The group has lost its majority");
  }

  @Test
  void aPrimaryThatStoodStillDoesNotCountForTheOneThatTookOver() {
    running();
    GroupMemberState before = model.server("a").state();
    crash("a");
    model.expel();

    assertThat(routes(withAnswer("a", before))).containsExactly("none", "READWRITE", "READONLY");
    assertThat(GroupDecide.decide(withAnswer("a", before)))
        .isInstanceOfSatisfying(Remember.class, remember -> model.memory = remember.memory());
    assertThat(model.memory.source()).contains("b");
    assertThat(GroupDecide.decide(withAnswer("a", before)))
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).isEqualTo("a is online"));
  }

  @Test
  void aPrimaryThatTakesNoWritesIsReported() {
    running();
    model.server("a").closed = true;

    assertThat(waitsFor("the primary a is writable").unblock()).contains("read_only=OFF");
  }

  /** The member is recovering from a donor that only the runtime can't reach. */
  @Test
  void aMemberWithAMajorityIsNotStoppedThoughTheUserWantsToGoOnWithAnother() {
    running();
    GroupMemberState before = model.server("c").state();
    GroupMemberState joining =
        seeing(
            before,
            before.group().members().stream()
                .map(peer ->
                    peer.uuid().equals(before.uuid())
                        ? peer(before, State.RECOVERING, false)
                        : peer)
                .toList());
    crash("a", "b");
    start("b");
    model.promote("b", model.memory.epoch());
    assertThat(GroupDecide.decide(withAnswer("c", joining)))
        .isInstanceOfSatisfying(Remember.class, remember -> model.memory = remember.memory());

    assertThat(GroupDecide.decide(withAnswer("c", joining)))
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).startsWith("c is online, or"));
  }

  /** Both groups descend from the same group, and no longer see each other. */
  @Test
  void aMajorityThatWasGivenUpAndIsStillThereIsLeftToTheUser() {
    running();
    GroupMemberState before = model.server("c").state();
    GroupMemberState forced = seeing(before, List.of(peer(before, State.ONLINE, true)));
    crash("c");
    model.expel();
    model.memory = model.memory.withSource("c");

    assertThat(GroupDecide.decide(withAnswer("c", forced)))
        .isInstanceOfSatisfying(Remember.class, remember -> model.memory = remember.memory());

    assertThat(GroupDecide.decide(withAnswer("c", forced)))
        .isInstanceOfSatisfying(
            WaitFor.class,
            wait ->
                assertThat(wait.predicate())
                    .contains("c and a are in different groups that both commit"));
    assertThat(routes(withAnswer("c", forced))).containsExactly("none", "none", "READWRITE");
  }

  private GroupSituation withAnswer(String name, GroupMemberState state) {
    var members = new HashMap<>(model.observe().members());
    members.put(name, Reading.of(state, model.now));
    return new GroupSituation(
        model.spec, new GroupObservation(model.now, members, Map.of(), List.of()), model.memory);
  }

  /** Returns the same member's state with these peers in its view. */
  private static GroupMemberState seeing(GroupMemberState member, List<Peer> peers) {
    GroupState group = member.group();
    MysqlServerState server = member.server();
    boolean closed =
        peers.stream().noneMatch(peer -> peer.primary() && peer.uuid().equals(member.uuid()));
    return new GroupMemberState(
        new MysqlServerState(
            server.identity(),
            closed,
            closed,
            server.gtids(),
            server.channel(),
            0,
            MysqlServerState.SemiSync.NONE),
        new GroupState(
            true, group.settings(), group.view(), peers, group.received(), group.lagSeconds()));
  }

  private static Peer peer(GroupMemberState member, State state, boolean primary) {
    return new Peer(member.uuid(), "c.db", 3306, state, primary, Optional.empty());
  }

  @Test
  void aPrimaryIsRelievedWhoeverIsPreferred() {
    running();
    model.relieve("a");
    assertThat(GroupReport.report(model.situation()).ready())
        .as("others may be restarted")
        .isTrue();

    assertThat(model.settle()).isInstanceOf(Nothing.class);
    assertThat(model.memory.source()).contains("b");
    model.relieve("b");
    assertThat(model.settle()).isInstanceOf(Nothing.class);

    assertThat(model.memory.source()).contains("a");
  }

  @Test
  void routesFollowTheGroup() {
    running();
    assertThat(routes(model.situation())).containsExactly("READWRITE", "READONLY", "READONLY");

    crash("a");
    assertThat(routes(model.situation()))
        .as("until the group has elected")
        .doesNotContain("READWRITE");
    model.expel();

    assertThat(routes(model.situation())).containsExactly("none", "READWRITE", "READONLY");
  }

  @Test
  void aMemberThatLagsServesNoReadsUntilItHasCaughtUp() {
    running();
    model.server("b").lag = 31;

    assertThat(routes(model.situation())).containsExactly("READWRITE", "none", "READONLY");
    assertThat(model.settle()).isInstanceOf(Nothing.class);
    model.server("b").lag = 20;
    assertThat(routes(model.situation())).as("so that it does not flap").contains("none");
    model.server("b").lag = 15;
    assertThat(routes(model.situation())).containsExactly("READWRITE", "READONLY", "READONLY");
  }

  private static List<String> routes(GroupSituation situation) {
    return GroupReport.report(situation).nodes().stream()
        .map(NodeReport::route)
        .map(route -> route.map(Route::name).orElse("none"))
        .toList();
  }
}
