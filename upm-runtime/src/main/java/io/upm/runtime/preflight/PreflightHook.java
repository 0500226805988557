package io.upm.runtime.preflight;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.kube.LeanClient;
import java.nio.file.Path;

/** The program of the chart's pre-upgrade Job. */
public final class PreflightHook {
  /**
   * The argument that makes the runtime's image run this instead of the runtime. The directory of
   * its plugins follows.
   */
  public static final String ARGUMENT = "preflight";

  private PreflightHook() {}

  /** Prints the result, and returns the exit code. */
  public static int run(Path plugins) {
    try (KubernetesClient client = LeanClient.builder().build();
        var bundled = new PluginDirectory(plugins, Path.of("/tmp/upm"), ImageOverrides.NONE)) {
      UpgradePreflight result = UpgradePreflight.of(CurrentInstallation.read(client), bundled);
      System.out.print(result.text());
      return result.passed() ? 0 : 1;
    } catch (KubernetesClientException e) {
      System.out.println("The installation can't be checked. " + e.getMessage());
      return 1;
    }
  }
}
