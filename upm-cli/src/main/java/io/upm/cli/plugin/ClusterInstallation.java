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
  Plugin want(String version, @Nullable String digest, @Nullable String source) {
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
  public int await(Plugin wanted, WaitOptions waiting, PrintWriter progress) {
    if (!waiting.waits()) {
      return ExitCodes.OK;
    }
    long generation = wanted.getMetadata().getGeneration();
    var told = new StringBuilder();
    try {
      Plugin seen =
          resource.waitUntilCondition(
              plugin -> {
                if (plugin == null) {
                  return true;
                }
                PluginLook look = PluginLook.at(plugin);
                boolean over = look.done() || look.refused();
                tell(look, over, told, progress);
                return over && plugin.getMetadata().getGeneration() >= generation;
              },
              waiting.timeout().toMillis(),
              TimeUnit.MILLISECONDS);
      return seen != null && PluginLook.at(seen).done() ? ExitCodes.OK : ExitCodes.TROUBLE;
    } catch (KubernetesClientTimeoutException e) {
      progress.printf(
          "Timed out after %d s. The operation continues; to check it, run: upm" + " plugin list%n",
          waiting.timeout().toSeconds());
      progress.flush();
      return ExitCodes.TROUBLE;
    }
  }

  private static void tell(
      PluginLook look, boolean over, StringBuilder told, PrintWriter progress) {
    String line = (over ? "" : "waiting: ") + look.told();
    if (!line.contentEquals(told)) {
      told.setLength(0);
      told.append(line);
      progress.println(line);
      progress.flush();
    }
  }
}
