package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.SharedPodTemplate;
import io.upm.api.TestManifests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TemplateRolloutTest {
  private final List<SetWorld> worlds =
      Stream.of("a", "b", "c").map(name -> new SetWorld("metadata/namespace=" + name)).toList();
  private final List<SharedPodTemplate> templates = new ArrayList<>();
  private TemplateRollout rollout = newLeader();

  @BeforeEach
  void startSets() {
    worlds.forEach(SetWorld::run);
  }

  @Test
  void theNextBatchWaitsForEverySetAlsoUnderAnotherLeader() {
    declare("{pod: {priorityClassName: high}}");
    worlds.forEach(this::reconcile);
    finish(worlds.get(0));
    finish(worlds.get(2));
    rollout = newLeader();
    finish(worlds.get(2));
    assertThat(priorityOf(worlds.get(0))).isEqualTo("high");
    assertThat(priorityOf(worlds.get(2))).isNull();

    worlds.forEach(this::finish);
    assertThat(priorityOf(worlds.get(2))).isEqualTo("high");

    templates.clear();
    worlds.forEach(this::finish);
    assertThat(worlds).allMatch(world -> priorityOf(world) == null);
  }

  @Test
  void aSetThatWasRolledBackHaltsTheRolloutUntilTheTemplateIsCorrected() {
    SetWorld first = worlds.getFirst();
    declare("{maxConcurrentSets: 1, pod: {priorityClassName: high}}");
    reconcile(first);
    first.reportsFailedStarts = true;
    first.broken.add("acme:1.2.3");
    first.settle(2);
    reconcile(first);
    first.broken.clear();

    worlds.forEach(this::finish);
    assertThat(worlds).allMatch(world -> priorityOf(world) == null);

    declare("{maxConcurrentSets: 1, pod: {priorityClassName: low}}");
    worlds.forEach(this::finish);
    assertThat(priorityOf(worlds.get(1))).isEqualTo("low");
  }

  @Test
  void aSetWhoseWindowClosesMidwayIsNotReportedAsUpdated() {
    SetWorld world =
        worlds
            .getFirst()
            .edit(
                "metadata/namespace=a",
                "spec/maintenanceWindow={schedule: '0 12 * * *', duration: 1h}");
    declare("{pod: {priorityClassName: high}}");
    reconcile(world);

    world.now = world.now.plus(Duration.ofHours(2));
    finish(world);
    assertThat(Objects.requireNonNull(rollout.follow(templates.getFirst()).get("a/db")).awaited())
        .contains("opens at");

    world.now = world.now.plus(Duration.ofHours(22));
    finish(world);
    assertThat(priorityOf(world)).isEqualTo("high");
    assertThat(Objects.requireNonNull(rollout.follow(templates.getFirst()).get("a/db")).awaited())
        .isEmpty();
  }

  @Test
  void anInvalidTemplateChangesNothing() {
    declare("{pod: {priorityClassName: high}}");
    finish(worlds.getFirst());
    declare("{pod: {priorityClassName: 'Very High'}}");
    finish(worlds.getFirst());

    assertThat(priorityOf(worlds.getFirst())).isEqualTo("high");
  }

  @Test
  void aVersionSelectsByWholeNumbers() {
    declare("{selector: {versions: ['1.2']}, pod: {}}");

    assertThat(SharedTemplates.selects(templates.getFirst(), TestManifests.set())).isTrue();
    assertThat(
            SharedTemplates.selects(
                templates.getFirst(), TestManifests.set("spec/version='1.20.1'")))
        .isFalse();
  }

  private TemplateRollout newLeader() {
    var next = new TemplateRollout(_ -> {});
    next.watchSets(() -> worlds.stream().map(world -> world.set).toList());
    next.watchTemplates(() -> templates);
    return next;
  }

  private void declare(String spec) {
    templates.clear();
    templates.add(
        TestManifests.SERIALIZATION.unmarshal(
            "metadata: {name: site}\nspec: " + spec, SharedPodTemplate.class));
  }

  private void reconcile(SetWorld world) {
    ObservedSet view = world.view().withSharedTemplates(rollout.choose(world.view()));
    var previous = world.set.getStatus();
    world.step(view);
    var next = world.set.getStatus();
    world.set.setStatus(previous);
    world.set.setStatus(rollout.report(view, next));
  }

  private void finish(SetWorld world) {
    for (int round = 0; round < 5; round++) {
      reconcile(world);
      world.settle();
    }
  }

  private static String priorityOf(SetWorld world) {
    return world.unit(0).getSpec().template().spec().getPriorityClassName();
  }
}
