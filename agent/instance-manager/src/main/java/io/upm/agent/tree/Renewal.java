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
public final class Renewal {
  private static final Logger LOG = LoggerFactory.getLogger(Renewal.class);

  /** The agent must not exit during these phases. */
  private static final Set<Phase> BUSY =
      EnumSet.of(Phase.INITIALIZING, Phase.STARTING, Phase.STOPPING);

  private final Tree tree;
  private final Path run;
  private final Surroundings around;

  /**
   * What the upgrade needs from the rest of the agent.
   *
   * @param phase the engine's phase
   * @param closeOperations refuses further operations; returns false while one is running
   * @param exitForUpgrade exits the agent
   */
  public record Surroundings(
      Supplier<Phase> phase, BooleanSupplier noMoreOperations, Runnable makeWay) {}

  /**
   * @param run the directory in which the launcher checks that the agent is serving
   */
  public Renewal(Tree tree, Path run, Surroundings around) {
    this.tree = tree;
    this.run = run;
    this.around = around;
  }

  /** Returns the installation that this agent runs from. */
  public Tree tree() {
    return tree;
  }

  /** Signals to the launcher that this agent is serving. */
  public void serves() throws IOException {
    Path proof = run.resolve("serves-" + tree.id());
    Files.deleteIfExists(proof);
    Files.createFile(proof);
  }

  /** Exits the agent if a new installation exists and the agent is idle. */
  public void look() {
    Optional<String> next = next();
    if (next.isEmpty()
        || BUSY.contains(around.phase().get())
        || !around.noMoreOperations().getAsBoolean()) {
      return;
    }
    LOG.info("exiting so that the next agent can start from installation {}", next.get());
    around.makeWay().run();
  }

  /** Returns the installation that the launcher will choose, unless it is the current one. */
  private Optional<String> next() {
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
