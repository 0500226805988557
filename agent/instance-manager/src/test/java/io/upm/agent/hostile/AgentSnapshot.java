package io.upm.agent.hostile;

import io.upm.agent.container.Pod;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.protocol.v1.InventoryRequest;
import io.upm.agent.protocol.v1.InventoryResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A snapshot of the agent's state and the engine's history.
 *
 * @param report the agent's report, without the fields that change on their own
 * @param journal the engine's journal
 * @param files the names and sizes of the agent's files, except those that it updates on its own:
 *     the log offsets, and the passwords that the engine was seen to accept
 */
record AgentSnapshot(
    InstanceReport report,
    InventoryResponse plugins,
    List<String> journal,
    Map<String, Long> files) {
  static AgentSnapshot of(Pod pod) throws IOException {
    InstanceReport report = pod.awaitReady();
    return new AgentSnapshot(
        report.toBuilder()
            .clearSequence()
            .clearHealth()
            .setContainer(report.getContainer().toBuilder().clearVolumes())
            .build(),
        pod.runtime().plugins().inventory(InventoryRequest.getDefaultInstance()),
        pod.container().journal(),
        files(pod.container().data().resolve(".upm")));
  }

  private static Map<String, Long> files(Path state) throws IOException {
    var files = new TreeMap<String, Long>();
    try (Stream<Path> all = Files.walk(state)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(state.relativize(file).toString(), Files.size(file));
      }
    }
    files.keySet().removeIf(name -> name.startsWith("logs") || name.equals("accounts"));
    return files;
  }
}
