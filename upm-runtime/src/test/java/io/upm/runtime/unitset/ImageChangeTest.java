package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code spec.image} is validated and rolled out. */
class ImageChangeTest {
  private static final String IMAGE = "spec/image=vendor/acme:one";
  private static final String NEXT_SERIES = "spec/version='2.0'";
  private static final String PAIR = "spec/topology={mode: pair}";

  @ParameterizedTest
  @ValueSource(strings = {"spec/hibernate=false", "spec/hibernate=true"})
  void refusesAnotherSeriesWithTheSameImage(String state) {
    SetWorld world = running(IMAGE);
    world.edit(IMAGE, state).run();

    assertThat(world.edit(IMAGE, state, NEXT_SERIES).step().problems())
        .extracting(Problem::sentence)
        .singleElement()
        .asString()
        .contains("spec.image", "contains version 2.0", "run 1.2.3");
    assertThat(world.changing()).isEmpty();
    assertThat(world.edit(IMAGE, state).step().problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"a:one, a:two, 2.0", "a:{version}, a:{version}, 2.0", "a:one, a:one, 1.2.4"})
  void acceptsAnotherImageOrTheSameSeries(String before, String after, String version) {
    SetWorld world = running("spec/image=" + before);
    world.edit("spec/image=" + after, "spec/version='%s'".formatted(version)).run();
    assertThat(world.units.values()).extracting(UnitObjects::version).containsOnly(version);
  }

  @Test
  void aVersionThatNeverStartedCanBeCorrected() {
    var world = new SetWorld(IMAGE);
    world.broken.add("docker.io/vendor/acme:one");
    world.run();
    assertThat(world.edit(IMAGE, NEXT_SERIES).step().problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1.2.3, 2.0", "2.0, 1.2.3"})
  void theVersionCanBeCorrectedToTheOneThatRuns(String declared, String real) {
    var world = new SetWorld(IMAGE, "spec/version='%s'".formatted(declared));
    world.runningVersion = Optional.of(real);
    world.run();
    assertThat(world.step().problems()).isEmpty();
    assertThat(world.edit(IMAGE, "spec/version='%s'".formatted(real)).step().problems()).isEmpty();
  }

  @Test
  void aChangeThatAnEarlierReleaseBeganStaysValid() {
    SetWorld world = running(IMAGE);
    world.unit(2).getMetadata().getAnnotations().put(Names.ANNOTATION_ENGINE_VERSION, "2.0");
    assertThat(world.edit(IMAGE, NEXT_SERIES).step().problems()).isEmpty();
  }

  @Test
  void aPreparationContinuesARolloutThatStoppedAtAReplica() {
    SetWorld world = replicated();
    world.broken.add("example.com/acme:two");
    world.edit(PAIR, "spec/image=example.com/acme:two").run();
    assertThat(images(world)).containsOnlyOnce("example.com/acme:two");

    world.prepared.put("db-1", "1.2.3");
    world.settle();
    world.step();
    assertThat(world.changing()).containsExactly("db-0");
    world.settle();
    assertThat(world.step().rollout().steppingDown()).isEmpty();
    assertThat(images(world)).containsOnly("example.com/acme:two");
  }

  @Test
  void aPreparationDoesNotAffectOtherRollouts() {
    SetWorld world = replicated();
    world.prepared.put("db-1", "1.2.3");
    world.settle();
    world.edit(PAIR, IMAGE, "spec/nodeSelector={disk: ssd}").step();
    assertThat(world.changing()).containsExactly("db-2");
  }

  @Test
  void aNewSetGetsAFullyQualifiedImage() {
    assertThat(images(running(IMAGE))).containsOnly("docker.io/vendor/acme:one");
  }

  @Test
  void anExistingSetKeepsItsShortImageName() {
    SetWorld world = running(IMAGE);
    world.units.values().forEach(unit -> container(unit).setImage("vendor/acme:one"));
    world.settle();
    world.step();
    assertThat(world.changing()).isEmpty();

    world.edit(IMAGE, "spec/units=4", "spec/nodeSelector={disk: ssd}").run();
    assertThat(images(world)).hasSize(4).containsOnly("vendor/acme:one");
  }

  private static SetWorld running(String image) {
    var world = new SetWorld(image);
    world.run();
    return world;
  }

  private static SetWorld replicated() {
    var world = new SetWorld(PAIR, IMAGE);
    world.topology = Optional.of(new TopologyState(true, "", "db-1"));
    world.successor = Optional.of("db-0");
    world.run();
    return world;
  }

  private static List<String> images(SetWorld world) {
    return world.units.values().stream().map(unit -> container(unit).getImage()).toList();
  }

  private static Container container(Unit unit) {
    return unit.getSpec().template().spec().getContainers().getFirst();
  }
}
