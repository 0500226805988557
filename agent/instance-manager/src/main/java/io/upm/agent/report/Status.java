package io.upm.agent.report;

import io.upm.agent.protocol.v1.ContainerReport;
import io.upm.agent.protocol.v1.ProbationReport;
import io.upm.host.archive.PluginKey;
import io.upm.spi.Password;
import io.upm.spi.instance.Health;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of the instance's state.
 *
 * @param plugin the active plugin
 * @param revision revision of the document; 0 without one
 * @param process the engine's process
 * @param probe last probe of this run of the engine; empty before the first
 * @param config state of its configuration
 * @param accounts state of its passwords
 * @param fullVolumes volumes that are almost out of space
 * @param container missing programs and OOM kills
 * @param probation how the plugin works
 */
public record Status(
    Optional<PluginKey> plugin,
    long revision,
    EngineProcess process,
    Optional<Probe> probe,
    Config config,
    Accounts accounts,
    List<FullVolume> fullVolumes,
    ContainerReport container,
    ProbationReport probation) {
  /** The initial status. */
  public static final Status NONE =
      new Status(
          Optional.empty(),
          0,
          new EngineProcess(Phase.WAITING, "the agent is starting", 0, 0, 0),
          Optional.empty(),
          new Config("", false, List.of(), "", 0, List.of()),
          Accounts.NONE,
          List.of(),
          ContainerReport.getDefaultInstance(),
          ProbationReport.getDefaultInstance());

  public Status {
    fullVolumes = List.copyOf(fullVolumes);
  }

  /**
   * The engine's process.
   *
   * @param phase its state
   * @param reason why it is not running; empty if it is
   * @param starts starts since the container started
   * @param pid process id; 0 without one
   * @param startedMillis its start, in milliseconds since the epoch; 0 without one
   * @param cause the reason in machine-readable form
   */
  public record EngineProcess(
      Phase phase, String reason, int starts, long pid, long startedMillis, Cause cause) {

    /** A state without a known cause of failure. */
    public EngineProcess(Phase phase, String reason, int starts, long pid, long startedMillis) {
      this(phase, reason, starts, pid, startedMillis, Cause.NONE);
    }
  }

  /** Why the engine is not running, for the causes that have their own hint. */
  public enum Cause {
    NONE,
    ENGINE_KILLED,
    START_REFUSED,
    VOLUME_ACCESS_DENIED
  }

  /**
   * The result of a probe.
   *
   * @param atMillis when it ran, in milliseconds since the epoch
   * @param nanos how long it took
   */
  public record Probe(Health health, long atMillis, long nanos) {}

  /**
   * The state of the configuration.
   *
   * @param digest digest of the active files; empty without any
   * @param pendingRestart whether the running engine needs a restart to apply them
   * @param restartFor parameters that need the restart, if the plugin can report them
   * @param refused why the last configuration was refused; empty if it was not
   * @param revision revision of the last document that was rendered; 0 before the first
   * @param drift settings of the engine that differ from the files, one message each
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
  }

  /**
   * The state of password rotation.
   *
   * @param refused why the Secret's passwords were refused; empty if they were not
   * @param awaits what the rotation is waiting for; empty if nothing
   * @param formerUntilMillis until when the previous passwords stay valid, in milliseconds since
   *     the epoch; 0 if there are none
   * @param unchanged users whose password changed in the Secret although the plugin cannot rotate
   *     passwords
   */
  public record Accounts(
      String refused,
      String awaits,
      long formerUntilMillis,
      List<String> unchanged,
      Map<String, Password> outdated) {
    public static final Accounts NONE = new Accounts("", "", 0);

    public Accounts {
      unchanged = List.copyOf(unchanged);
      outdated = Map.copyOf(outdated);
    }

    /** Creates the state for a plugin that can rotate passwords. */
    public Accounts(String refused, String awaits, long formerUntilMillis) {
      this(refused, awaits, formerUntilMillis, List.of(), Map.of());
    }

    /**
     * Returns a copy with the passwords, by user, that the engine still has while the Secret has
     * others.
     */
    public Accounts withOutdated(Map<String, Password> passwords) {
      return new Accounts(refused, awaits, formerUntilMillis, unchanged, passwords);
    }
  }

  /**
   * A volume that is full or almost full.
   *
   * @param sizeBytes size of its file system
   * @param belowBytes upper bound of the available space; changes in large steps
   */
  public record FullVolume(String name, long sizeBytes, long belowBytes) {}

  public boolean ready() {
    return process.phase() == Phase.RUNNING
        && probe.map(found -> found.health().ready()).orElse(false);
  }

  /** Returns why the instance is not ready, or an empty string if it is. */
  public String reason() {
    if (process.phase() != Phase.RUNNING) {
      return process.reason();
    }
    return probe.map(found -> found.health().reason()).orElse("not probed yet");
  }

  /** Returns a copy with other full volumes. */
  public Status withFullVolumes(List<FullVolume> others) {
    return new Status(
        plugin, revision, process, probe, config, accounts, others, container, probation);
  }

  /** Returns a copy with other findings about the container. */
  public Status withContainer(ContainerReport other) {
    return new Status(
        plugin, revision, process, probe, config, accounts, fullVolumes, other, probation);
  }

  /** Returns a copy with other findings about the plugin. */
  public Status withProbation(ProbationReport other) {
    return new Status(
        plugin, revision, process, probe, config, accounts, fullVolumes, container, other);
  }

  /** Returns a copy with a newer probe. */
  public Status withProbe(Probe newer) {
    return new Status(
        plugin,
        revision,
        process,
        Optional.of(newer),
        config,
        accounts,
        fullVolumes,
        container,
        probation);
  }

  /**
   * Returns a copy without gauges and timestamps. Two such copies differ only if there is a change
   * to report.
   */
  Status withoutVolatileFields() {
    return new Status(
        plugin,
        revision,
        process,
        probe.map(Status::withoutGauges),
        config,
        accounts,
        fullVolumes,
        container,
        probation);
  }

  private static Probe withoutGauges(Probe probe) {
    Health health = probe.health();
    var stable =
        new Health(
            health.alive(),
            health.ready(),
            health.role(),
            health.reason(),
            health.facts(),
            Map.of());
    return new Probe(stable, 0, 0);
  }
}
