package io.upm.cli.plugin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Plugin;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.Poller;
import io.upm.operations.plugin.PluginInstallProgress;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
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
  public int await(Plugin desired, WaitOptions waiting, PrintWriter progress)
      throws InterruptedException {
    if (!waiting.waits()) {
      return ExitCodes.OK;
    }
    Poller.Result<Integer> result =
        new Poller(new GrowingPause(), progress)
            .pollUntilDone(waiting.timeout(), () -> checkProgress(desired));
    if (!result.done()) {
      progress.printf(
          "Timed out after %d s. The operation continues; to check it, run: upm plugin list%n",
          waiting.timeout().toSeconds());
      progress.flush();
    }
    return result.value();
  }

  /** The result's value is the exit code. */
  private Poller.Result<Integer> checkProgress(Plugin desired) {
    String step = "until version %s is active".formatted(desired.getSpec().version());
    Plugin plugin;
    try {
      plugin = resource.get();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED
          || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      // A canary's pause may outlast a restart of the API server.
      return Poller.Result.blocked(ExitCodes.FAILURE, step, String.valueOf(e.getMessage()));
    }
    if (plugin == null) {
      return new Poller.Result<>(ExitCodes.FAILURE, /* done= */ true, "the Plugin was deleted");
    }
    PluginInstallProgress state = PluginInstallProgress.of(plugin);
    return PluginInstallProgress.isRetrying(plugin)
        ? Poller.Result.blocked(ExitCodes.FAILURE, step, state.message())
        : new Poller.Result<>(
            state.done() ? ExitCodes.OK : ExitCodes.FAILURE,
            state.done() || state.rejected(),
            state.message());
  }
}
