package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Injects faults into one Pod's server or network. It acts from this machine, which hosts all nodes
 * of {@code hack/cluster}.
 */
public final class PodFaults implements AutoCloseable {
  private static final String AGENT = "java";
  private static final String CHAIN = "upm-fault";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Name of the server's process. */
  private final String server;

  private final List<Long> frozen = new ArrayList<>();

  /**
   * The partitioned Pods, by UID. A process id would not do, because the server may restart during
   * the partition.
   */
  private final Map<String, Pod> cut = new LinkedHashMap<>();

  public PodFaults(String server) {
    this.server = server;
  }

  /** Kills the server. Its agent restarts it. */
  public void kill(Pod pod) {
    kill(PodProcesses.get(pod, server));
  }

  /** For a fault that has no time to look up the process. */
  void kill(long process) {
    run(List.of("kill", "-KILL", String.valueOf(process)));
  }

  /** Suspends the server. The kernel still accepts connections for it. */
  void freeze(Pod pod) {
    freeze(PodProcesses.get(pod, server));
  }

  void freeze(long process) {
    run(List.of("kill", "-STOP", String.valueOf(process)));
    frozen.add(process);
    // PostgreSQL has a process for each connection.
    for (ProcessHandle child :
        ProcessHandle.of(process).stream().flatMap(ProcessHandle::children).toList()) {
      run(List.of("kill", "-STOP", String.valueOf(child.pid())));
      frozen.add(child.pid());
    }
  }

  /** Drops the Pod's outgoing packets. Incoming packets still arrive. */
  void cutOutgoing(Pod pod) {
    cut(pod, List.of("OUTPUT"), List.of());
  }

  /** Drops the Pod's incoming and outgoing packets. */
  void cutBothWays(Pod pod) {
    cut(pod, List.of("OUTPUT", "INPUT"), List.of());
  }

  /** Drops the packets between the Pod and these addresses, in both directions. */
  void cutFrom(Pod pod, List<String> addresses) {
    cut(pod, List.of("OUTPUT", "INPUT"), addresses);
  }

  private void cut(Pod pod, List<String> hooks, List<String> addresses) {
    long process = inhabitant(pod).orElseThrow();
    cut.put(pod.getMetadata().getUid(), pod);
    network(process, "-N", CHAIN);
    if (addresses.isEmpty()) {
      network(process, "-A", CHAIN, "-s", "127.0.0.0/8", "-j", "RETURN");
      network(process, "-A", CHAIN, "-j", "DROP");
    }
    for (String address : addresses) {
      network(process, "-A", CHAIN, "-s", address, "-j", "DROP");
      network(process, "-A", CHAIN, "-d", address, "-j", "DROP");
    }
    for (String hook : hooks) {
      network(process, "-I", hook, "-j", CHAIN);
    }
  }

  /** Undoes all partitions and suspensions in the Pods that still exist. */
  void heal() {
    List.copyOf(cut.values()).forEach(this::join);
    for (long process : frozen) {
      if (Files.exists(Path.of("/proc", String.valueOf(process)))) {
        run(List.of("kill", "-CONT", String.valueOf(process)));
      }
    }
    frozen.clear();
  }

  /** Reconnects a partitioned Pod. */
  void join(Pod pod) {
    if (cut.remove(pod.getMetadata().getUid()) == null) {
      return;
    }
    OptionalLong process = inhabitant(pod);
    if (process.isPresent()) {
      network(process.getAsLong(), "-F");
      network(process.getAsLong(), "-X", CHAIN);
    }
  }

  @Override
  public void close() {
    heal();
  }

  /** Returns a process in the Pod's network namespace, or empty if the Pod is gone. */
  private OptionalLong inhabitant(Pod pod) {
    OptionalLong agent = PodProcesses.find(pod, AGENT);
    return agent.isPresent() ? agent : PodProcesses.find(pod, server);
  }

  private static void network(long process, String... rule) {
    var command =
        new ArrayList<>(
            List.of("nsenter", "--net=/proc/%d/ns/net".formatted(process), "iptables", "-w"));
    command.addAll(List.of(rule));
    run(command);
  }

  private static void run(List<String> command) {
    Programs.run(Path.of("."), LIMIT, command).orFail(command);
  }
}
