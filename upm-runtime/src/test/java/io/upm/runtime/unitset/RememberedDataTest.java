package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Names;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RememberedDataTest {
  private final SetWorld world = new SetWorld("spec/units=2");

  @BeforeEach
  void serve() {
    world.data.putAll(Map.of("db-0", "first", "db-1", "second"));
    world.run();
  }

  @Test
  void aRecreatedUnitGetsItsDataIdUntilItHasAStatus() {
    assertThat(previousData(1)).isEmpty();
    var template = world.unit(1).getSpec().template();
    world.unit(1).getMetadata().setDeletionTimestamp(SetWorld.NOW.toString());
    world.step();
    world.settle();

    world.step();
    world.step();
    assertThat(previousData(1)).contains("second");
    assertThat(world.unit(1).getSpec().template()).isEqualTo(template);

    world.run();
    assertThat(previousData(1)).isEmpty();
  }

  @Test
  void aScaleInForgetsTheUnitEvenIfTheSetGrowsBeforeItIsGone() {
    world.edit("spec/units=1").step();
    assertThat(world.unit(1).isMarkedForDeletion()).isTrue();

    world.edit("spec/units=2").step();
    world.settle();
    world.step();

    assertThat(previousData(1)).isEmpty();
    assertThat(world.set.getStatus().dataClaims()).containsOnlyKeys("db-0");
  }

  @Test
  void aPausedSetForgetsNothing() {
    world.edit("spec/units=1", "spec/pause=true").step();
    world.units.clear();
    world.step();

    world.edit("spec/units=2").step();

    assertThat(previousData(0)).contains("first");
    assertThat(previousData(1)).contains("second");
  }

  @Test
  void followsWhatTheUnitsReport() {
    world.data.put("db-0", "replaced");
    world.data.remove("db-1");

    world.run();

    assertThat(world.set.getStatus().dataClaims()).isEqualTo(Map.of("db-0", "replaced"));
  }

  private Optional<String> previousData(int ordinal) {
    return Optional.ofNullable(
        world.unit(ordinal).getMetadata().getAnnotations().get(Names.ANNOTATION_PREVIOUS_DATA));
  }
}
