package io.upm.plugin.kafka.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kit.Directories;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.testkit.engine.BenchContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeVolumesTest {
  private static final String CLUSTER = "c".repeat(22);

  @TempDir Path root;

  @Test
  void aCopyOfAnotherUnitsVolumeIsNotPlaced() {
    place(instance("original", "combined"));
    Instance copy = instance("copy", "combined");
    KafkaVolumeState before = note(copy);

    assertThatThrownBy(() -> place(copy))
        .hasMessageContaining("belongs to original")
        .hasMessageNotContaining("empty");

    assertThat(note(copy))
        .isEqualTo(before)
        .extracting(KafkaVolumeState::roles)
        .isEqualTo(KafkaVolumeState.MISMATCH);
  }

  @Test
  void neitherItsModeNorAUsedVolumeCanBeTakenAway() {
    place(instance("host", "combined", "disk2"));

    assertThat(new NodeVolumes(instance("host", "broker", "disk2")).mismatch().orElseThrow())
        .contains("mode combined");
    assertThat(new NodeVolumes(instance("host", "combined")).mismatch().orElseThrow())
        .contains("disk2");
    assertThat(new NodeVolumes(instance("host", "combined", "disk2")).mismatch()).isEmpty();
  }

  @Test
  void anAddedVolumeIsTakenAtOnceAndAnEmptiedOneWaitsForTheTopology() throws IOException {
    place(instance("host", "combined"));
    Instance larger = instance("host", "combined", "disk2");
    KafkaVolumeState before = note(larger);
    assertThat(before.blank()).isFalse();
    new NodeVolumes(larger).addVolumes(before);

    Directories.deleteAll(root.resolve("disk2"), "");

    assertThat(note(larger).blank()).isTrue();
    place(larger);
    assertThat(note(larger))
        .matches(note -> !note.blank() && note.directoryId().equals(before.directoryId()));
  }

  @Test
  void aNodeThatHasLostOnlyPartitionsKeepsVotingAndNamesThoseThatItHas() throws IOException {
    Instance node = instance("host", "combined", "disk2");
    place(node);
    var volumes = new NodeVolumes(node);
    Files.createDirectory(root.resolve("data/kafka/logs/orders-1"));
    Files.createDirectory(root.resolve("data/kafka/logs/orders-2.0123abc-delete"));
    assertThat(volumes.runsOnlyController()).isFalse();

    Directories.deleteAll(root.resolve("disk2"), "");

    assertThat(volumes.runsOnlyController()).isTrue();
    assertThat(volumes.facts()).containsEntry(KafkaVolumeState.INTACT_PARTITIONS, "orders-1");
  }

  @Test
  void aRestoredVoterStartsNoBrokerUntilItIsPlaced() {
    for (String mode : List.of("combined", "controller")) {
      root = root.resolve(mode);
      Instance node = instance("host", mode);
      var volumes = new NodeVolumes(node);
      volumes.initialize();

      volumes.restoreVoter(CLUSTER, "previous", 7);

      assertThat(note(node).blank()).isEqualTo(mode.equals("combined"));
      assertThat(volumes.runsOnlyController()).isEqualTo(mode.equals("combined"));
      place(node);
      assertThat(note(node))
          .matches(note -> !note.blank() && note.directoryId().equals("previous"));
    }
  }

  private static KafkaVolumeState note(Instance instance) {
    return new NodeVolumes(instance).state().orElseThrow();
  }

  private static void place(Instance instance) {
    var volumes = new NodeVolumes(instance);
    if (volumes.state().isEmpty()) {
      volumes.initialize();
    }
    new PlaceNode()
        .run(
            new PlaceNode.Parameters(note(instance).token(), CLUSTER, "zone,,0,0"),
            new BenchContext(
                instance,
                Map.of(),
                (_, _, _) -> {
                  throw new AssertionError("only a founder runs a program");
                }));
  }

  private Instance instance(String host, String mode, String... disks) {
    Map<String, Path> volumes =
        Stream.concat(Stream.of("data"), Stream.of(disks))
            .collect(Collectors.toMap(name -> name, root::resolve));
    return new Instance(
        new Instance.Identity("shop", "kf", "kf-1", 1, host),
        EngineVersion.parse("4.4.0"),
        mode,
        Limits.NONE,
        new Layout(root.resolve("data"), root.resolve("conf"), root.resolve("run"), volumes),
        Map.of(),
        Map.of(),
        List.of());
  }
}
