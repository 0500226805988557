package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Volume;
import io.upm.api.Names;
import io.upm.api.Unit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests unmodified manifests that were written for unit-operator. */
class LegacyLabelsTest {
  private static SetWorld labelled(SetWorld world, String mode) {
    var labels = new HashMap<>(world.set.getMetadata().getLabels());
    labels.put(Names.LABEL_MODE, mode);
    world.set.getMetadata().setLabels(labels);
    return world;
  }

  private static List<String> modes(SetWorld world) {
    world.step();
    world.settle();
    return world.units.values().stream()
        .map(unit -> Objects.requireNonNullElse(unit.getSpec().mode(), "none"))
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"pair, pair", "Pair, pair", "gold, none"})
  void aNewSetHasTheModeOfItsLabel(String label, String mode) {
    assertThat(modes(labelled(new SetWorld(), label))).containsExactly(mode);
  }

  @Test
  void theSpecGoesBeforeTheLabel() {
    assertThat(modes(labelled(new SetWorld("spec/topology={mode: quorum}"), "pair")))
        .containsExactly("quorum");
    assertThat(
            modes(
                labelled(
                    new SetWorld(
                        "spec/env=[{name: ADM_USER, value: boss}, {name: ARCH_MODE, value: quorum}]"),
                    "pair")))
        .containsExactly("none");
  }

  /** This simulates a set that was created by an older build, which ignored the label. */
  @Test
  void aSetThatRunsWithoutThatModeStaysSoAlsoWhenItGrows() {
    var world = new SetWorld();
    modes(world);

    assertThat(modes(labelled(world.edit("spec/units=4"), "pair"))).containsExactly("none");
    assertThat(world.units).hasSize(4);
    assertThat(world.set.getStatus().toString()).contains("set spec.topology.mode: pair");
  }

  @Test
  void aModeStaysWhenItsLabelGoesOrIsMistyped() {
    var world = labelled(new SetWorld(), "pair");
    modes(world);

    assertThat(modes(world.edit())).containsExactly("pair");
    assertThat(modes(labelled(world, "piar"))).containsExactly("pair");
    assertThat(modes(labelled(world, "quorum"))).containsExactly("quorum");
  }

  @Test
  void encryptedPasswordsWaitForTheKeyOfTheProjectAndGetIt() {
    var world = new SetWorld();
    world.encrypted = Set.of("boss", "replication");

    assertThat(world.step().problems())
        .singleElement()
        .satisfies(
            problem -> assertThat(problem.sentence()).contains("db-secret", "aes-secret-key"));
    assertThat(world.units).isEmpty();

    var secrets = new HashMap<>(world.secrets);
    secrets.putAll(Map.of("aes-secret-key", Set.of("AES_SECRET_KEY")));
    world.secrets = secrets;
    world.step();

    assertThat(secrets(world.unit(0))).containsExactly("db-secret", "aes-secret-key");
  }

  @Test
  void otherBytesBesidePlainPasswordsMeanNothing() {
    var world = new SetWorld();
    world.encrypted = Set.of("keystore");

    world.step();

    assertThat(secrets(world.unit(0))).containsExactly("db-secret");
  }

  private static List<String> secrets(Unit unit) {
    return unit.getSpec().template().spec().getVolumes().stream()
        .map(Volume::getSecret)
        .filter(Objects::nonNull)
        .map(secret -> secret.getSecretName())
        .toList();
  }
}
