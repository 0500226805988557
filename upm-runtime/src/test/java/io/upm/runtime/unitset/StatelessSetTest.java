package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.connection.ClientEndpoint;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatelessSetTest {
  private static final String CACHE = "spec={type: acme, version: 1.2.3, units: 2}";
  private static final String VOLUME = "spec/storageSize=5Gi";
  private static final String PERSISTENCE = "spec/parameters={buffer: 2M}";

  private static SetWorld cache(String... changes) {
    var world = new SetWorld(changes);
    world.engine.asCache();
    return world;
  }

  private static String conditions(SetWorld world) {
    return world.set.getStatus().conditions().toString();
  }

  @Test
  void getsAServiceAndNoPvc() {
    SetWorld world = cache(CACHE);
    world.run();
    assertThat(world.unit(0).getSpec().volumeClaimTemplates()).isEmpty();
    assertThat(world.unit(0).getSpec().template().spec().getVolumes())
        .singleElement()
        .matches(volume -> volume.getEmptyDir() != null);
    assertThat(world.set.effectiveSpec().externalService()).isNotNull();
    assertThat(new ClientEndpoint(world.set, world.engine, Map.of()).host())
        .isEqualTo("db-svc.demo.svc");
  }

  @Test
  void getsThePvcThatItsSpecAsksFor() {
    SetWorld world = cache(CACHE, VOLUME);
    world.run();
    assertThat(world.unit(0).getSpec().volumeClaimTemplates()).hasSize(1);
    assertThat(world.set.effectiveSpec().externalService()).isNotNull();
  }

  @Test
  void anExistingSetKeepsItsPvcsPodsAndHost() {
    SetWorld world = cache(CACHE, VOLUME);
    world.engine.keepsData(true);
    world.run();
    var recorded = world.set.recordedDefaults();
    world.engine.keepsData(false);
    world.step();
    assertThat(world.changing()).isEmpty();
    assertThat(world.set.recordedDefaults()).isEqualTo(recorded);
    assertThat(new ClientEndpoint(world.set, world.engine, Map.of()).host()).startsWith("db-0.");
  }

  @Test
  void persistenceNeedsAVolumeFromTheStart() {
    SetWorld world = cache(CACHE, PERSISTENCE);
    world.step();
    assertThat(conditions(world)).contains("spec.storageSize, such as 10Gi");
  }

  @Test
  void persistenceThatIsEnabledLaterWaitsForAVolume() {
    SetWorld world = cache(CACHE);
    world.run();
    world.edit(CACHE, PERSISTENCE).step();
    assertThat(world.changing()).isEmpty();
    assertThat(conditions(world)).contains("spec.storageSize, such as 10Gi");

    world.edit(CACHE, PERSISTENCE, VOLUME).run();
    assertThat(world.unit(0).getSpec().volumeClaimTemplates()).hasSize(1);
  }

  @Test
  void anEngineWithATopologyStillNeedsAVolume() {
    var world = new SetWorld(CACHE);
    world.engine.keepsData(false);
    world.step();
    assertThat(conditions(world)).contains("spec.storageSize, such as 10Gi");
  }
}
