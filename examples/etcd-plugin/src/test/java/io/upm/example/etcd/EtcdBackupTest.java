package io.upm.example.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.FolderStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Backs up a real server and restores three members from it, all in one container. It needs root,
 * Docker and {@code -Detcd.image=upm.local/etcd:3.6.5}.
 */
class EtcdBackupTest {
  private static final String IMAGE = System.getProperty("etcd.image", "");
  private static final InstantSource CLOCK = InstantSource.system();

  @Test
  void threeMembersStartFromOneBackup() throws IOException {
    assumeFalse(IMAGE.isEmpty(), "etcd.image names no image");
    try (var box = new EngineBox(IMAGE, "etcd", 1024, 0)) {
      var store = new FolderStore(box);
      Instance source = unit(box, "source", 0, List.of(new Peer("source-0", 0, box.address())));
      start(box, source, "--initial-cluster=source-0=" + EtcdFiles.peerUrl(box.address()));
      etcdctl(box, source, "put", "before", "1");
      ActionContext atSource = new BenchContext(source, Map.of(), box).withStore(store);

      ActionResult backup =
          new EtcdBackup(CLOCK)
              .run(new BackupParameters("s3://bucket/all", null, null, null, null), atSource);

      assertThat(backup.values()).containsEntry("revision", "2");
      var check = new EtcdDataCheck();
      assertThat(check.run(new EtcdDataCheck.Parameters(Optional.of(2L)), atSource).values())
          .containsEntry("keys", "1");
      assertThatThrownBy(() -> check.run(new EtcdDataCheck.Parameters(Optional.of(3L)), atSource))
          .hasMessageContaining("revision 2, but the backup has 3");
      etcdctl(box, source, "put", "later", "2");

      var from =
          new RestoreParameters(backup.values().get(BackupDescriptor.LOCATION), null, null, null);
      assertThatThrownBy(() -> new EtcdRestore(CLOCK).run(from, atSource))
          .hasMessageContaining("overwrite");
      List<Peer> peers =
          IntStream.range(0, 3)
              .mapToObj(at -> new Peer("copy-" + at, at, "127.0.1." + (at + 1)))
              .toList();
      var copies = new ArrayList<Instance>();
      for (Peer peer : peers) {
        Instance copy = unit(box, "copy", peer.ordinal(), peers);
        new EtcdRestore(CLOCK).run(from, new BenchContext(copy, Map.of(), box).withStore(store));
        assertThat(new EtcdLifecycle().isInitialized(copy)).isTrue();
        start(box, copy);
        copies.add(copy);
      }

      etcdctl(box, copies.getFirst(), "put", "restored", "3");
      for (Instance copy : copies) {
        assertThat(etcdctl(box, copy, "get", "", "--prefix", "--keys-only"))
            .contains("before", "restored")
            .doesNotContain("later");
      }
    }
  }

  private static Instance unit(EngineBox box, String set, int ordinal, List<Peer> peers)
      throws IOException {
    Peer self = peers.get(ordinal);
    Path data = Files.createDirectories(box.root().resolve(self.unit()));
    return new Instance(
        new Instance.Identity("default", set, self.unit(), ordinal, self.host()),
        EngineVersion.parse("3.6.5"),
        EtcdPlugin.CLUSTER,
        Limits.NONE,
        new Layout(data, data.resolve("conf"), box.root().resolve("run"), Map.of("data", data)),
        Map.of(),
        Map.of(),
        peers);
  }

  /** The rendered flags listen on all addresses, which only one server in a container can. */
  private static void start(EngineBox box, Instance unit, String... flags) {
    String peerUrl = EtcdFiles.peerUrl(unit.identity().host());
    var command =
        new ArrayList<>(
            List.of(
                "etcd",
                "--name=" + unit.identity().unit(),
                "--data-dir=" + EtcdFiles.of(unit).data(),
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--listen-client-urls=" + clientUrl(unit),
                "--advertise-client-urls=" + clientUrl(unit)));
    command.addAll(List.of(flags));
    box.start(new ProcessSpec(command, Map.of(), box.root()));
  }

  /** The client waits until the server has started and has a leader. */
  private static String etcdctl(EngineBox box, Instance unit, String... arguments) {
    var command =
        new ArrayList<>(
            List.of(
                "etcdctl",
                "--endpoints=" + clientUrl(unit),
                "--dial-timeout=60s",
                "--command-timeout=60s"));
    command.addAll(List.of(arguments));
    ProcessRunner.Result result =
        box.run(new ProcessSpec(command, Map.of(), box.root()), new byte[0], Duration.ofMinutes(2));
    assertThat(result.succeeded()).as("%s%n%s", result.output(), box.log()).isTrue();
    return result.output();
  }

  private static String clientUrl(Instance unit) {
    return "http://%s:%d".formatted(unit.identity().host(), EtcdFiles.clientPort(unit));
  }
}
