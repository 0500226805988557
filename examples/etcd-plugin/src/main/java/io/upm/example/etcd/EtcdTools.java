package io.upm.example.etcd;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs {@code etcdctl} and {@code etcdutl} for an action. */
record EtcdTools(ActionContext context) {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

  /** Saves a snapshot of this member. */
  void save(Path file) {
    Instance instance = context.instance();
    String endpoint =
        "--endpoints=http://%s:%d"
            .formatted(instance.identity().host(), EtcdFiles.clientPort(instance));
    run("etcdctl", endpoint, "snapshot", "save", file.toString());
  }

  /** Checks the integrity of a snapshot, and returns its revision. */
  String revision(Path file) {
    String status = run("etcdutl", "snapshot", "status", file.toString(), "--write-out=json");
    Matcher revision = REVISION.matcher(status);
    if (!revision.find()) {
      throw PluginException.retryable("etcdutl reported no revision: " + status, null);
    }
    return revision.group(1);
  }

  /**
   * Creates the data directory of this member of a new cluster.
   *
   * @param origin names the snapshot. It must be the same on all units, because the cluster id is
   *     derived from it
   */
  void restore(Path file, Path data, String origin) {
    Instance instance = context.instance();
    Instance.Identity self = instance.identity();
    run(
        "etcdutl",
        "snapshot",
        "restore",
        file.toString(),
        "--data-dir=" + data,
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

  private String run(String... command) {
    var process = new ProcessSpec(List.of(command), Map.of(), context.instance().layout().data());
    ProcessRunner.Result result = context.processes().run(process, new byte[0], TIMEOUT);
    if (!result.succeeded()) {
      throw PluginException.retryable(command[0] + " failed: " + result.output().strip(), null);
    }
    return result.output();
  }
}
