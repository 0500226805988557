package io.upm.example.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.plugin.kit.snapshot.SnapshotFile;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Backups. Every member has all keys, so the snapshot of one is a backup of the set. */
final class EtcdSnapshot implements SnapshotFile {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  @Override
  public String fileName() {
    return "snapshot.db";
  }

  @Override
  public DataExchange data(Instance instance) {
    return EtcdFiles.of(instance).exchange();
  }

  /** The linearizable read makes a follower apply all acknowledged writes before its snapshot. */
  @Override
  public String save(Path file, ActionContext context) throws IOException {
    EtcdApi api = EtcdFiles.api(context.instance());
    String revision = api.countKeys().at("/header/revision").asText();
    run(context, "etcdctl", "--endpoints=" + api.url(), "snapshot", "save", file.toString());
    return revision;
  }

  /** All units derive the same member list and cluster id, so they form one cluster. */
  @Override
  public void restore(Path file, Path newData, String origin, ActionContext context) {
    Instance instance = context.instance();
    Instance.Identity self = instance.identity();
    run(
        context,
        "etcdutl",
        "snapshot",
        "restore",
        file.toString(),
        "--data-dir=" + newData,
        "--name=" + self.unit(),
        "--initial-advertise-peer-urls=" + EtcdFiles.peerUrl(self.host()),
        "--initial-cluster-token=" + self.set() + "-" + origin,
        "--initial-cluster="
            + instance.peers().stream()
                // Without a mode, each unit is a cluster of its own.
                .filter(peer -> !instance.mode().isEmpty() || peer.ordinal() == self.ordinal())
                .map(peer -> peer.unit() + "=" + EtcdFiles.peerUrl(peer.host()))
                .collect(Collectors.joining(",")));
  }

  @Override
  public void onRestored(Instance instance) {
    EtcdFiles.of(instance).writeClusterId(EtcdFiles.RESTORED);
  }

  @Override
  public String check(Optional<String> position, ActionContext context) throws IOException {
    JsonNode answer = EtcdFiles.api(context.instance()).countKeys();
    long revision = answer.at("/header/revision").asLong();
    if (revision < position.map(Long::parseLong).orElse(0L)) {
      throw PluginException.user(
          "the server has revision %d, but the backup has %s".formatted(revision, position.get()));
    }
    return "the server has %d keys at revision %d"
        .formatted(answer.path("count").asLong(), revision);
  }

  private static void run(ActionContext context, String... command) {
    var process = new ProcessSpec(List.of(command), Map.of(), context.instance().layout().data());
    ProcessRunner.Result result = context.processes().run(process, new byte[0], TIMEOUT);
    if (!result.succeeded()) {
      throw PluginException.retryable(command[0] + " failed: " + result.output().strip(), null);
    }
  }
}
