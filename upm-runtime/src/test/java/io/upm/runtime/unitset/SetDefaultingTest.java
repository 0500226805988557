package io.upm.runtime.unitset;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.upm.api.StorageSpec;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SetDefaultingTest {
  private static final String ONE = "spec={type: acme, units: 1, storageSize: 5Gi}";
  private static final String THREE = "spec={type: acme, units: 3, storageSize: 5Gi}";

  private static SetWorld running(String... changes) {
    var world = new SetWorld(changes);
    world.engine.offers("1.2.3");
    world.run();
    return world;
  }

  private static Optional<TopologyState> topology(boolean ready, String... nodes) {
    return Optional.of(new TopologyState(ready, "", "db-0", Set.of(nodes), Set.of()));
  }

  private static List<String> volumes(SetWorld world) {
    return world.unit(0).getSpec().template().spec().getVolumes().stream()
        .map(Volume::getName)
        .toList();
  }

  @Test
  void typeUnitsAndSizeAreEnough() {
    SetWorld world = running(ONE);
    UnitSetSpec spec = world.set.effectiveSpec();
    assertThat(spec.version()).isEqualTo("1.2.3");
    assertThat(spec.storages())
        .containsExactly(new StorageSpec("data", "/DATA_MOUNT", "5Gi", null));
    assertThat(requireNonNull(spec.resources()).limits())
        .isEqualTo(Map.of("memory", new Quantity("768Mi")));
    assertThat(requireNonNull(spec.secret()).name()).isEqualTo("db-secret");
    assertThat(volumes(world)).containsExactly("data", "secret", "certificate");
    assertThat(world.unit(0).getSpec().mode()).isEqualTo("growing");
    assertThat(world.topologyStep).isInstanceOf(SetDecision.TopologyStep.Apply.class);
  }

  @Test
  void aPluginWithOtherDefaultsChangesNothingEvenIfTheStatusIsLost() {
    SetWorld world = running(ONE);
    world.engine.offers("2.0.0");
    world.set.setStatus(null);
    world.step();
    assertThat(world.changing()).isEmpty();
    assertThat(world.set.getStatus().version()).isEqualTo("1.2.3");
  }

  @Test
  void aRecreatedSetRunsTheVersionOfItsRetainedVolumes() {
    var world = new SetWorld(ONE);
    world.retained = running(ONE).set.recordedDefaults();
    world.engine.offers("2.0.0");
    world.run();
    assertThat(world.set.getStatus().version()).isEqualTo("1.2.3");
  }

  @Test
  void removingTheVersionAfterAnUpgradeIsNoDowngrade() {
    SetWorld world = running(ONE);
    world.topology = topology(true, "db-0");
    world.edit(ONE, "spec/version='1.4.0'").run();
    world.edit(ONE).step();
    assertThat(world.changing()).isEmpty();
    assertThat(world.set.effectiveSpec().version()).isEqualTo("1.4.0");
  }

  @Test
  void aSetBecomesReplicatedOnceItsNewUnitsAreReadyAndStaysSo() {
    SetWorld world = running(ONE);
    world.topology = topology(true, "db-0");
    String template = CanonicalJson.hash(world.unit(0).getSpec().template());
    world.edit(THREE).run();
    assertThat(world.unit(0).getSpec().mode()).isEqualTo("growing");

    world.topology = topology(true, "db-0", "db-1", "db-2");
    world.run();
    world.topology = topology(false, "db-0", "db-1", "db-2");
    world.run();

    assertThat(world.units.values())
        .extracting(unit -> unit.getSpec().mode())
        .containsExactly("pair", "pair", "pair");
    assertThat(CanonicalJson.hash(world.unit(0).getSpec().template())).isEqualTo(template);
  }

  @Test
  void aSetOfThreeIsReplicatedFromTheStartAndCanShrinkToOne() {
    SetWorld world = running(THREE);
    assertThat(world.unit(0).getSpec().mode()).isEqualTo("pair");
    world.topology = topology(true, "db-0");
    world.edit(ONE).run();
    assertThat(world.units.values())
        .extracting(unit -> unit.getSpec().mode())
        .containsExactly("growing");
  }

  @Test
  void aCompleteManifestWithoutATopologyStaysIndependentAndGetsOnlyACertificate() {
    SetWorld world = running("spec/resources=");
    assertThat(world.set.effectiveSpec().topology()).isNull();
    assertThat(world.set.effectiveSpec().resources()).isNull();
    assertThat(volumes(world)).contains("certificate");
  }

  @Test
  void anExistingSetGetsACertificateOnlyOnRequest() {
    var world = new SetWorld("spec/units=1");
    world.run();
    world.engine.offers("1.2.3");
    world.step();
    assertThat(world.changing()).isEmpty();
    assertThat(world.view().defaults().tls()).isNull();

    world.edit("spec/units=1", "spec/tls={enabled: true}").run();
    assertThat(volumes(world)).contains("certificate");
  }

  @Test
  void theCertificateCanBeDeclined() {
    assertThat(volumes(running(ONE, "spec/tls={enabled: false}"))).doesNotContain("certificate");
  }

  @Test
  void anExistingSetThatLosesItsSecretOrVersionIsInvalidAndGetsNoNewOnes() {
    SetWorld world = running();
    assertThat(world.edit("spec/secret=", "spec/version=").step().problems())
        .extracting(Problem::field)
        .containsExactly("spec.version", "spec.secret");
  }

  @Test
  void anInvalidNewSetRecordsNothingAndNamesTheFieldAsWritten() {
    SetWorld world = running(ONE, "spec/storageSize=5 GB");
    assertThat(world.step().problems())
        .extracting(Problem::field)
        .containsExactly("spec.storageSize");
    assertThat(world.set.getStatus().defaults()).isNull();
    assertThat(world.set.getStatus().state()).isEqualTo("Invalid");
  }

  @Test
  void aPluginWithoutDefaultsNeedsOnlyTheVersion() {
    assertThat(new SetWorld(THREE).step().problems())
        .extracting(Problem::field)
        .containsExactly("spec.version");
    var world = new SetWorld(THREE, "spec/version='1.2.3'");
    world.run();
    assertThat(world.unit(0).getSpec().mode()).isEqualTo("pair");
    assertThat(volumes(world)).containsExactly("data", "secret");
  }
}
