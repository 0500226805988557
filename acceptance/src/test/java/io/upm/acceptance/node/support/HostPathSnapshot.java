package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Copies the data volume of a set with one unit, as a CSI snapshot would. */
public record HostPathSnapshot(Cluster cluster, String set, Path copy) {
  public void take() {
    replace(copy, volume());
  }

  public void restore() {
    replace(volume(), copy);
  }

  public void whileHibernated(Runnable step) {
    cluster.edit("UnitSet", set, spec -> spec.put("hibernate", true));
    step.run();
    cluster.edit("UnitSet", set, spec -> spec.put("hibernate", false));
    cluster.awaitReady(set, 1);
  }

  private void replace(Path target, Path source) {
    cluster.await("no Pod", () -> cluster.pod(set + "-0").isEmpty());
    run("find", target.toString(), "-mindepth", "1", "-delete");
    run("cp", "-aT", source.toString(), target.toString());
  }

  private static void run(String... command) {
    try {
      assertThat(new ProcessBuilder(command).start().onExit().join().exitValue()).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The test cluster keeps its nodes' host paths next to its kubeconfig. */
  private Path volume() {
    String name =
        cluster
            .client
            .persistentVolumeClaims()
            .inNamespace(cluster.namespace)
            .withName(set + "-0-data")
            .require()
            .getSpec()
            .getVolumeName();
    var hostPath =
        cluster.client.persistentVolumes().withName(name).require().getSpec().getHostPath();
    assumeTrue(hostPath != null, "It needs the volumes of the test cluster.");
    return Path.of(System.getenv("UPM_KUBECONFIG")).resolveSibling("." + hostPath.getPath());
  }
}
