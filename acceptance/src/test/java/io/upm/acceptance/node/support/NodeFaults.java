package io.upm.acceptance.node.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/** Injects node faults with {@code hack/cluster}. It touches only the cluster under test. */
public final class NodeFaults implements AutoCloseable {
  private final Path state;
  private final String name;
  private final String octet;
  private String cut = "";
  private String crashed = "";

  private NodeFaults(Path state, String name, String octet) {
    this.state = state;
    this.name = name;
    this.octet = octet;
  }

  /** Skips the test if {@code hack/cluster} didn't create the nodes. */
  public static NodeFaults ofClusterUnderTest() {
    Path kubeconfig = Path.of(Objects.requireNonNull(System.getenv("UPM_KUBECONFIG")));
    try {
      Path state = kubeconfig.toRealPath().getParent();
      Assumptions.assumeTrue(
          Files.exists(state.resolve("cluster")), "the cluster is not one of hack/cluster");
      String[] words = Files.readString(state.resolve("cluster")).strip().split(" ", -1);
      return new NodeFaults(state, words[0], words[1]);
    } catch (IOException e) {
      throw new AssertionError("state of the cluster under test", e);
    }
  }

  /** Takes the node's network link down. The node keeps running, but is unreachable. */
  public void cut(String node) {
    cut = node;
    run("cut-node", node);
  }

  /** Simulates a power failure: all of the node's processes stop without notice. */
  public void crash(String node) {
    cut(node);
    crashed = node;
    run("crash-node", node);
  }

  /** Reconnects the node, and restarts it if it was crashed. */
  public void heal() {
    if (!cut.isEmpty()) {
      run("heal-node", cut);
      cut = "";
    }
    if (!crashed.isEmpty()) {
      run("start-node", crashed);
      crashed = "";
    }
  }

  /** Returns the UIDs of the Pods for which the node's kubelet still has a directory. */
  public Set<String> podsOn(String node) {
    try (var folders = Files.list(state.resolve("nodes/" + node + "/var/lib/kubelet/pods"))) {
      return folders.map(folder -> folder.getFileName().toString()).collect(Collectors.toSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public List<String> names() {
    try (var folders = Files.list(state.resolve("nodes"))) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the prefix that runs a command in the node's mount namespace. */
  public List<String> inMountsOf(String node) {
    return List.of("nsenter", "--mount=" + state.resolve("mounts").resolve(node), "--");
  }

  /** Loads an image archive into every node. */
  void loadImage(Path archive) {
    run("load-image", archive.toString());
  }

  /** Adds a tag to an image on every node. */
  public void tagImage(String image, String name) {
    run("tag-image", image, name);
  }

  /** Maps the hostPath of a PersistentVolume to its path on this machine. */
  public Path volume(String hostPath) {
    return state.resolve("tmp").resolve(Path.of("/tmp").relativize(Path.of(hostPath)));
  }

  @Override
  public void close() {
    heal();
  }

  private void run(String... command) {
    var builder = new ProcessBuilder(Path.of("..", "hack", "cluster", "cluster").toString());
    builder.command().addAll(List.of(command));
    builder.environment().put("UPM_CLUSTER", name);
    builder.environment().put("UPM_OCTET", octet);
    builder.environment().put("UPM_STATE", state.toString());
    builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.INHERIT);
    try {
      Process process = builder.start();
      if (!process.waitFor(180, TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new AssertionError(String.join(" ", builder.command()) + " failed");
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
