package io.upm.cli.plugin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Plugin;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.view.operation.Patches;
import io.upm.view.plugin.PluginInstallProgress;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Changes one Plugin object for the plugin commands, and waits for the runtime to apply the change.
 */
public final class ClusterInstallation {
  private final String id;
  private final Resource<Plugin> resource;

  public ClusterInstallation(KubernetesClient client, String id) {
    this.id = id;
    this.resource = client.resources(Plugin.class).withName(id);
  }

  /**
   * Reads the Plugin.
   *
   * @throws CliException if it doesn't exist
   */
  Plugin find() {
    Plugin plugin = resource.get();
    if (plugin == null) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "plugin %s is not installed. To list the installed plugins, run: upm plugin list"
              .formatted(id));
    }
    return plugin;
  }

  boolean exists() {
    return resource.get() != null;
  }

  /**
   * Sets the desired version.
   *
   * @param digest null to accept whatever the source has for that version
   * @param source null to keep the current source
   */
  Plugin setDesiredVersion(String version, @Nullable String digest, @Nullable String source) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode spec = patch.putObject("spec");
    spec.put("version", version);
    // Null removes the digest of the previous version.
    spec.put("digest", digest);
    if (source != null) {
      spec.put("source", source);
    }
    return resource.patch(
        new PatchContext.Builder()
            .withPatchType(PatchType.JSON_MERGE)
            .withFieldManager(Patches.FIELD_MANAGER)
            .build(),
        patch.toString());
  }

  void remove() {
    resource.delete();
  }

  /**
   * Waits until the desired version is active or rejected, and prints progress.
   *
   * @return the exit code
   */
  public int await(Plugin desired, WaitOptions waiting, PrintWriter progress) {
    if (!waiting.waits()) {
      return ExitCodes.OK;
    }
    long generation = desired.getMetadata().getGeneration();
    var lastLine = new StringBuilder();
    try {
      Plugin latest =
          resource.waitUntilCondition(
              plugin -> {
                if (plugin == null) {
                  return true;
                }
                PluginInstallProgress state = PluginInstallProgress.of(plugin);
                boolean finished = state.done() || state.rejected();
                printProgress(state, finished, lastLine, progress);
                return finished && plugin.getMetadata().getGeneration() >= generation;
              },
              waiting.timeout().toMillis(),
              TimeUnit.MILLISECONDS);
      return latest != null && PluginInstallProgress.of(latest).done()
          ? ExitCodes.OK
          : ExitCodes.FAILURE;
    } catch (KubernetesClientTimeoutException e) {
      progress.printf(
          "Timed out after %d s. The operation continues; to check it, run: upm" + " plugin list%n",
          waiting.timeout().toSeconds());
      progress.flush();
      return ExitCodes.FAILURE;
    }
  }

  private static void printProgress(
      PluginInstallProgress state, boolean finished, StringBuilder lastLine, PrintWriter progress) {
    String line = (finished ? "" : "waiting: ") + state.message();
    if (!line.contentEquals(lastLine)) {
      lastLine.setLength(0);
      lastLine.append(line);
      progress.println(line);
      progress.flush();
    }
  }
}
