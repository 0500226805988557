package io.upm.runtime.agent;

import io.upm.api.FailureCause;
import io.upm.spi.Password;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What the runtime knows of one agent.
 *
 * @param connected whether reports arrive; false when the connection ended or nothing was heard for
 *     too long
 * @param since since when it is so
 * @param problem why it is not connected, or what could not be handed over; empty when all is well
 * @param report what it said last; empty before the first time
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
   * @param plugin version of the plugin in use; empty for none
   * @param pluginDigest its digest; empty for none
   * @param revision revision of the instance document that it holds
   * @param process state of the engine's process
   * @param reason why the engine doesn't run or isn't ready; empty when it does
   * @param engineStarts starts of the engine since the container started
   * @param health what the last probe found
   * @param config its configuration
   * @param accounts its passwords
   * @param tree what it runs from; empty when it can't be changed while its engine runs
   * @param run the engine's process; empty when there is none
   * @param fullVolumes volumes on which there is hardly any room left
   * @param failureCause the reason, for programs; empty if it has no code, or the agent is older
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
      Optional<FailureCause> failureCause) {
    public Report {
      fullVolumes = List.copyOf(fullVolumes);
    }

    /** Of an agent that can't be changed while its engine runs, and tells of no process. */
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
          Optional.empty());
    }
  }

  /**
   * A volume on which the engine soon can't write any more, if it still can.
   *
   * @param sizeBytes of its file system
   * @param belowBytes the engine can write less than this there
   */
  public record FullVolume(String name, long sizeBytes, long belowBytes) {}

  /**
   * One process of an engine, which is never another one.
   *
   * @param pid its id in the Pod
   * @param startedMillis when it was started, in milliseconds since the epoch
   */
  public record EngineRun(long pid, long startedMillis) {}

  /**
   * What an agent runs from.
   *
   * @param running id of its tree; empty for the one that its container began with
   * @param refused ids of those whose agents failed to serve
   */
  public record Tree(String running, List<String> refused) {
    public Tree {
      refused = List.copyOf(refused);
    }
  }

  /**
   * Whether an engine takes the passwords of its Secret.
   *
   * @param refused why it doesn't until the Secret changes; empty when it does
   * @param awaits what that waits for; empty when it doesn't wait
   * @param formerUntil until when it takes the former ones as well; empty when it doesn't
   * @param unchanged users whose passwords in the Secret aren't the first ones, while the plugin
   *     changes none
   * @param outdated by user, the passwords that it still has while the Secret has others
   */
  public record Accounts(
      String refused,
      String awaits,
      Optional<Instant> formerUntil,
      List<String> unchanged,
      Map<String, Password> outdated) {
    /** It takes them, and no others. */
    public static final Accounts TAKEN = new Accounts("", "", Optional.empty());

    public Accounts {
      unchanged = List.copyOf(unchanged);
      outdated = Map.copyOf(outdated);
    }

    /** Without outdated passwords. */
    public Accounts(
        String refused, String awaits, Optional<Instant> formerUntil, List<String> unchanged) {
      this(refused, awaits, formerUntil, unchanged, Map.of());
    }

    /** With a plugin that changes passwords. */
    public Accounts(String refused, String awaits, Optional<Instant> formerUntil) {
      this(refused, awaits, formerUntil, List.of());
    }
  }

  /**
   * The configuration of an engine.
   *
   * @param digest SHA-256 over the one in force
   * @param pendingRestart whether the running engine needs a restart for it
   * @param restartFor parameters that it needs one for; empty when the plugin can't tell
   * @param refused why the last one was refused; empty when it wasn't
   * @param revision revision of the document that one was made for last
   * @param drift what somebody changed in the engine beside it, a sentence each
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

    /** Nothing waits, was refused or drifted. */
    public static Config applied(String digest, long revision) {
      return new Config(digest, false, List.of(), "", revision, List.of());
    }
  }

  public AgentView {
    Objects.requireNonNull(since, "since");
    Objects.requireNonNull(problem, "problem");
    Objects.requireNonNull(report, "report");
  }

  /** Whether the engine serves clients, as far as is known now. */
  public boolean ready() {
    return connected && report.map(last -> last.health().ready()).orElse(false);
  }
}
