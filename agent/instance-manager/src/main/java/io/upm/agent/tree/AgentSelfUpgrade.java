package io.upm.agent.tree;

import io.upm.agent.report.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exits the agent when a new installation has been placed next to its own, so that the launcher
 * starts the new agent. It waits for running operations and transitions to finish. The engine keeps
 * running.
 */
public final class AgentSelfUpgrade {
  private static final Logger LOG = LoggerFactory.getLogger(AgentSelfUpgrade.class);

  /** The agent must not exit during these phases. */
  private static final Set<Phase> BUSY_PHASES =
      EnumSet.of(Phase.INITIALIZING, Phase.STARTING, Phase.STOPPING);

  private final AgentInstallation tree;
  private final Path run;
  private final Dependencies dependencies;

  /**
   * What the upgrade needs from the rest of the agent.
   *
   * @param phase the engine's phase
   * @param closeOperations refuses further operations; returns false while one is running
   * @param exitForUpgrade exits the agent
   */
  public record Dependencies(
      Supplier<Phase> phase, BooleanSupplier closeOperations, Runnable exitForUpgrade) {}

  /**
   * @param run the directory in which the launcher checks that the agent is serving
   */
  public AgentSelfUpgrade(AgentInstallation tree, Path run, Dependencies dependencies) {
    this.tree = tree;
    this.run = run;
    this.dependencies = dependencies;
  }

  /** Returns the installation that this agent runs from. */
  public AgentInstallation tree() {
    return tree;
  }

  /** Signals to the launcher that this agent is serving. */
  public void markServing() throws IOException {
    Path marker = run.resolve("serves-" + tree.id());
    Files.deleteIfExists(marker);
    Files.createFile(marker);
  }

  /** Exits the agent if a new installation exists and the agent is idle. */
  public void exitIfUpgradeAvailable() {
    Optional<String> next = nextInstallationId();
    if (next.isEmpty()
        || BUSY_PHASES.contains(dependencies.phase().get())
        || !dependencies.closeOperations().getAsBoolean()) {
      return;
    }
    LOG.info("exiting so that the next agent can start from installation {}", next.get());
    dependencies.exitForUpgrade().run();
  }

  /** Returns the installation that the launcher will choose, unless it is the current one. */
  private Optional<String> nextInstallationId() {
    try {
      return Optional.of(Files.readString(tree.root().resolve("tree")).strip())
          .filter(id -> id.matches("[a-z0-9]{1,40}"))
          .filter(id -> !id.equals(tree.id()))
          .filter(id -> !tree.refused().contains(id))
          .filter(id -> Files.isDirectory(tree.root().resolve("trees").resolve(id)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      LOG.warn("cannot check for a new agent installation: {}", e.toString());
      return Optional.empty();
    }
  }
}
