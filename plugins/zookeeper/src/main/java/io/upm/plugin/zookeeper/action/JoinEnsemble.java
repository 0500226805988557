package io.upm.plugin.zookeeper.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.engine.MemberDirectory;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * Assigns a volume to an ensemble, as the topology has decided. The seed Unit keeps its data. Any
 * other Unit moves its data aside, because it has a different history, and syncs from the leader.
 */
public record JoinEnsemble(InstantSource clock) implements AgentAction<JoinEnsemble.Parameters> {
  public static final String NAME = "join";
  private static final String UNWRITABLE = "the data volume can't be written";

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "Token of the volume state that this call was decided for. The topology sets it.")
          @NotNull
          @Pattern(regexp = "[0-9a-f]{12}")
          String token,
      @JsonPropertyDescription(
              "Ensemble id. It equals token for the unit that bootstraps the ensemble.")
          @NotNull
          @Pattern(regexp = "[0-9a-f]{12}")
          String ensemble,
      @JsonPropertyDescription(
              "Servers in the syntax of ZooKeeper's dynamic configuration, separated by commas.")
          @NotNull
          @Pattern(regexp = "server\\.[0-9]{1,3}=[^,\\s]+(,server\\.[0-9]{1,3}=[^,\\s]+)*")
          String members,
      @JsonPropertyDescription("Version of that configuration, in hexadecimal.")
          @NotNull
          @Pattern(regexp = "[0-7]?[0-9a-f]{1,15}")
          String version) {}

  @Override
  public String description() {
    return "Adds the unit to an ensemble, and moves conflicting data aside. The"
        + " topology runs this automatically.";
  }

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
  public ActionResult run(Parameters parameters, ActionContext context) {
    MemberDirectory folder = MemberDirectory.of(context.instance());
    folder.exchange().finish();
    Optional<ZookeeperVolumeState> volume =
        folder.state().filter(one -> one.token().equals(parameters.token()));
    if (volume.isEmpty()) {
      return new ActionResult(
          "the volume has changed since this call was decided, so nothing was done", Map.of());
    }
    Membership members =
        Membership.parse(parameters.members(), Long.parseLong(parameters.version(), 16));
    boolean bootstraps = parameters.token().equals(parameters.ensemble());
    var result =
        new ActionResult(
            (bootstraps ? "the unit bootstraps ensemble " : "the unit joins ensemble ")
                + parameters.ensemble(),
            Map.of());
    if (bootstraps) {
      FileWork.run(UNWRITABLE, () -> folder.bootstrap(volume.get(), members, clock.instant()));
      return result;
    }
    if (!Files.exists(folder.versionDirectory())) {
      FileWork.run(UNWRITABLE, () -> folder.join(parameters.ensemble(), members));
      return result;
    }
    return folder
        .exchange()
        .replace(
            DataExchange.REPLACED,
            0,
            clock,
            (target, _) -> {
              new MemberDirectory(target).join(parameters.ensemble(), members);
              return result;
            });
  }
}
