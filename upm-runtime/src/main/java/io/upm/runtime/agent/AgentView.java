package io.upm.runtime.agent;

import io.upm.api.FailureCause;
import io.upm.spi.EnginePlugin;
import io.upm.spi.Password;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What the runtime knows about one agent.
 *
 * @param connected whether reports arrive; false after the connection ended or heartbeats stopped
 * @param since when {@code connected} last changed
 * @param problem why it is not connected, or what could not be pushed; empty if there is no problem
 * @param report its last report; empty before the first
 */
public record AgentView(boolean connected, Instant since, String problem, Optional<Report> report) {
  /** State of the engine's process. */
  public enum Process {
    WAITING,
    INITIALIZING,
    AWAITING_RESTORE,
    STARTING,
    RUNNING,
    STOPPING,
    STOPPED,
    CRASHED,
    BLOCKED
  }

  /**
   * One report of an agent.
   *
   * @param agentVersion version of the agent
   * @param plugin version of the active plugin; empty for none
   * @param pluginDigest its digest; empty for none
   * @param revision revision of its instance document
   * @param process state of the engine's process
   * @param reason why the engine is not running or not ready; empty if it is ready
   * @param engineStarts starts of the engine since the container started
   * @param health result of the last probe
   * @param config state of its configuration
   * @param accounts state of its passwords
   * @param tree its installation; empty if it cannot be upgraded while the engine runs
   * @param run the engine's process, if there is one
   * @param fullVolumes volumes that are almost out of space
   * @param failureCause the reason in machine-readable form; empty if it has no code
   * @param container what the agent observes about its container
   * @param probation how the plugin works there
   * @param spiVersion the agent's SPI version; empty if it reports none
   */
  public record Report(
      String agentVersion,
      String plugin,
      String pluginDigest,
      long revision,
      Process process,
      String reason,
      int engineStarts,
      Health health,
      Config config,
      Accounts accounts,
      Optional<Tree> tree,
      Optional<EngineRun> run,
      List<FullVolume> fullVolumes,
      Optional<FailureCause> failureCause,
      ContainerFindings container,
      AgentProbation probation,
      String spiVersion) {
    public Report {
      fullVolumes = List.copyOf(fullVolumes);
    }

    /** Creates the report of an agent that cannot upgrade itself and reports no process. */
    public Report(
        String agentVersion,
        String plugin,
        String pluginDigest,
        long revision,
        Process process,
        String reason,
        int engineStarts,
        Health health,
        Config config,
        Accounts accounts) {
      this(
          agentVersion,
          plugin,
          pluginDigest,
          revision,
          process,
          reason,
          engineStarts,
          health,
          config,
          accounts,
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          ContainerFindings.NONE,
          AgentProbation.NONE,
          EnginePlugin.SPI_VERSION);
    }
  }

  /**
   * A volume that is full or almost full.
   *
   * @param sizeBytes size of its file system
   * @param belowBytes upper bound of the available space
   */
  public record FullVolume(String name, long sizeBytes, long belowBytes) {}

  /**
   * Identifies one run of an engine.
   *
   * @param pid its process id in the Pod
   * @param startedMillis when it was started, in milliseconds since the epoch
   */
  public record EngineRun(long pid, long startedMillis) {}

  /**
   * The installation that an agent runs from.
   *
   * @param running its id; empty for the one that the container started with
   * @param refused ids of installations whose agent failed to start serving
   */
  public record Tree(String running, List<String> refused) {
    public Tree {
      refused = List.copyOf(refused);
    }
  }

  /**
   * The state of password rotation.
   *
   * @param refused why the Secret's passwords were refused; empty if they were not
   * @param awaits what the rotation is waiting for; empty if nothing
   * @param formerUntil until when the previous passwords stay valid, if there are any
   * @param unchanged users whose password changed in the Secret although the plugin cannot rotate
   *     passwords
   * @param outdated by user, the passwords that the engine still has while the Secret has others
   */
  public record Accounts(
      String refused,
      String awaits,
      Optional<Instant> formerUntil,
      List<String> unchanged,
      Map<String, Password> outdated) {
    /** The engine accepts exactly the Secret's passwords. */
    public static final Accounts APPLIED = new Accounts("", "", Optional.empty());

    public Accounts {
      unchanged = List.copyOf(unchanged);
      outdated = Map.copyOf(outdated);
    }

    /** Creates the state without outdated passwords. */
    public Accounts(
        String refused, String awaits, Optional<Instant> formerUntil, List<String> unchanged) {
      this(refused, awaits, formerUntil, unchanged, Map.of());
    }

    /** Creates the state for a plugin that can rotate passwords. */
    public Accounts(String refused, String awaits, Optional<Instant> formerUntil) {
      this(refused, awaits, formerUntil, List.of());
    }
  }

  /**
   * The state of an engine's configuration.
   *
   * @param digest SHA-256 of the active configuration
   * @param pendingRestart whether the running engine needs a restart to apply it
   * @param restartFor parameters that need the restart; empty if the plugin cannot report them
   * @param refused why the last configuration was refused; empty if it was not
   * @param revision revision of the last document that was rendered
   * @param drift settings of the engine that differ from the configuration, one message each
   */
  public record Config(
      String digest,
      boolean pendingRestart,
      List<String> restartFor,
      String refused,
      long revision,
      List<String> drift) {
    public Config {
      restartFor = List.copyOf(restartFor);
      drift = List.copyOf(drift);
    }

    /** Returns a state without pending changes, refusal or drift. */
    public static Config applied(String digest, long revision) {
      return new Config(digest, false, List.of(), "", revision, List.of());
    }
  }

  public AgentView {
    Objects.requireNonNull(since, "since");
    Objects.requireNonNull(problem, "problem");
    Objects.requireNonNull(report, "report");
  }

  /** Returns whether the engine is currently known to serve clients. */
  public boolean ready() {
    return connected && report.map(last -> last.health().ready()).orElse(false);
  }
}
