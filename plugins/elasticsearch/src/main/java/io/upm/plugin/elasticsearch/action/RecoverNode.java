package io.upm.plugin.elasticsearch.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.ToolOutput;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.engine.ElasticsearchStart;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the tool {@code elasticsearch-node} after the cluster has permanently lost its quorum. */
public final class RecoverNode implements AgentAction<RecoverNode.Parameters> {
  public static final String NAME = ElasticsearchStart.RECOVER_ACTION;
  public static final String BOOTSTRAP = "unsafe-bootstrap";
  public static final String DETACH = "detach-cluster";

  /** The parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "unsafe-bootstrap for the one node that starts the new cluster, and detach-cluster for the others.")
          @NotNull
          @Pattern(regexp = BOOTSTRAP + "|" + DETACH)
          String command,
      @JsonPropertyDescription(
              "The UUID of the lost cluster. A node of any other cluster is not changed.")
          @NotBlank
          String cluster) {}

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, true, ActionDescriptor.Engine.STOPPED, false);
  }

  @Override
  public String description() {
    return "Takes a node out of a cluster that has lost its quorum. The topology runs it after you have accepted data loss.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    Optional<VolumeState> volume =
        VolumeState.read(instance)
            .filter(state -> state.clusterUuid().equals(parameters.cluster()));
    if (volume.isEmpty()) {
      return new ActionResult(
          "The node is not part of cluster %s, so nothing was changed."
              .formatted(parameters.cluster()),
          Map.of());
    }
    var files = new NodeFiles(instance);
    new ElasticsearchStart(files).writeConfiguration();
    ProcessRunner.Result result =
        context
            .processes()
            .run(
                files.command("-node", files.config(""), List.of(parameters.command())),
                "y\n".getBytes(UTF_8),
                Duration.ofMinutes(10));
    if (!result.succeeded()) {
      throw PluginException.retryable(
          "%s failed: %s".formatted(parameters.command(), ToolOutput.error(result)), null);
    }
    new VolumeState(volume.get().id(), "", volume.get().version(), 0).write(instance);
    return new ActionResult(parameters.command() + " succeeded.", Map.of());
  }
}
