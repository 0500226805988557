package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Names;
import io.upm.spi.engine.SetGroup;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupRolloutsTest {
  private final GroupRollouts rollouts = new GroupRollouts();
  private final SetWorld first = new SetWorld();
  private final SetWorld second = new SetWorld();

  GroupRolloutsTest() {
    first.run();
    second.run();
  }

  private GroupMembership member(SetWorld world) {
    int order = List.of(first, second).indexOf(world);
    world.set.getMetadata().setUid("uid-" + order);
    return new GroupMembership(world.set, new SetGroup("group", SetGroup.Role.MEMBER, order));
  }

  private RollingOrder.Rollout roll(SetWorld world, SetWorld... group) {
    Map<String, String> holds =
        rollouts.heldBackUnits(
            member(world),
            Stream.of(group).map(this::member).toList(),
            world.view().units(),
            DecideUnitSet.decide(world.view()).rollout().updateNow());
    return DecideUnitSet.decide(world.view(), holds).rollout();
  }

  private void restartBoth() {
    List.of(first, second)
        .forEach(world ->
            world.set.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_RESTART, "now")));
    assertThat(roll(first, first, second).updateNow()).hasSize(1);
    assertThat(roll(second, first, second).waitingFor()).contains("is restarting a unit");
  }

  @Test
  void servingSetStaysInItsGroup() {
    first.engine.withGroupsAndEditions();
    assertThat(first.edit("spec/env/+={name: GROUP, value: other}").step().problems())
        .singleElement()
        .asString()
        .contains("the cluster \"db\"");
  }

  @Test
  void editionAndVersionMustMatch() {
    first.engine.withGroupsAndEditions();
    assertThat(first.edit("spec/edition=fork").step().problems())
        .singleElement()
        .asString()
        .contains("use a version of the edition fork: 2.x");
    assertThat(first.edit("spec/version='2.1'").step().problems())
        .singleElement()
        .asString()
        .contains("spec.edition is missing");
    first.edit("spec/version='2.1'", "spec/edition=fork").run();
    assertThat(first.unit(0).getSpec().template().spec().getContainers().getFirst().getImage())
        .isEqualTo("acme:2.1");
  }

  @Test
  void setsThatChangeTogetherRestartOneAfterTheOther() {
    restartBoth();
    first.step();
    roll(first, first, second);
    assertThat(roll(second, first, second).updateNow()).isEmpty();
    first.run();
    roll(first, first, second);
    assertThat(roll(second, first, second).updateNow()).hasSize(1);
  }

  @Test
  void deletedSetLosesItsTurn() {
    restartBoth();
    assertThat(roll(second, second).updateNow()).hasSize(1);
  }
}
