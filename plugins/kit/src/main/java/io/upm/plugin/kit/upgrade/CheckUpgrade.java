package io.upm.plugin.kit.upgrade;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import jakarta.validation.constraints.NotBlank;
import java.util.Map;

/** The action {@link UpgradeActions#CHECK}, with an engine's checks of its live data. */
public final class CheckUpgrade implements AgentAction<CheckUpgrade.Parameters> {
  private final EngineDescriptor engine;
  private final Checks checks;

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("The future spec.version.") @NotBlank String version) {}

  /** An engine's read-only checks. */
  @FunctionalInterface
  public interface Checks {
    /**
     * Returns a message for the user if nothing prevents the upgrade.
     *
     * @param to a version that the engine serves
     * @throws PluginException of kind USER with each obstacle and its remedy
     */
    String run(EngineVersion to, ActionContext context);
  }

  public CheckUpgrade(EngineDescriptor engine, Checks checks) {
    this.engine = engine;
    this.checks = checks;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        UpgradeActions.CHECK, Parameters.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Checks the running server's data for obstacles to an upgrade to the given version,"
        + " and changes nothing.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    EngineVersion to =
        EngineVersion.tryParse(parameters.version().strip())
            .filter(engine::serves)
            .orElseThrow(() ->
                PluginException.user(
                    new Problem(
                            "spec.parameters.version",
                            parameters.version(),
                            "a supported version of " + engine.displayName())
                        .sentence()));
    return new ActionResult(checks.run(to, context), Map.of("version", to.toString()));
  }
}
