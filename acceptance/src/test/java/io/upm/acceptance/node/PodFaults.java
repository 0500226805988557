package io.upm.acceptance.node;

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
 * What can happen to one Pod's server and network, done from this machine, which all nodes of
 * {@code hack/cluster} share.
 */
final class PodFaults implements AutoCloseable {
  private static final String AGENT = "java";
  private static final String CHAIN = "upm-fault";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Name of the server's process. */
  private final String server;

  private final List<Long> frozen = new ArrayList<>();

  /** Pods by uid: a server may be started anew while its Pod is cut off. */
  private final Map<String, Pod> cut = new LinkedHashMap<>();

  PodFaults(String server) {
    this.server = server;
  }

  /** Ends the server; its agent starts it again. */
  void kill(Pod pod) {
    kill(PodProcesses.get(pod, server));
  }

  /** For a fault that has no time to look up the process. */
  void kill(long process) {
    run(List.of("kill", "-KILL", String.valueOf(process)));
  }

  /** The server stands still, and the kernel goes on taking connections for it. */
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

  /** Nothing that the Pod sends arrives; it hears everybody. */
  void cutOutgoing(Pod pod) {
    cut(pod, List.of("OUTPUT"), List.of());
  }

  /** Nobody hears the Pod, nor it anybody. */
  void cutBothWays(Pod pod) {
    cut(pod, List.of("OUTPUT", "INPUT"), List.of());
  }

  /** It and these addresses don't hear each other. */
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

  /** Ends all of it where the Pod is still there. */
  void heal() {
    List.copyOf(cut.values()).forEach(this::join);
    for (long process : frozen) {
      if (Files.exists(Path.of("/proc", String.valueOf(process)))) {
        run(List.of("kill", "-CONT", String.valueOf(process)));
      }
    }
    frozen.clear();
  }

  /** Lets a Pod that was cut off hear and be heard again. */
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

  /** Any process that has the Pod's network; none when the Pod is gone. */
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
