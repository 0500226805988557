package io.upm.agent.rpc;

import io.upm.agent.protocol.v1.AccountsReport;
import io.upm.agent.protocol.v1.ConfigReport;
import io.upm.agent.protocol.v1.FailureCause;
import io.upm.agent.protocol.v1.FullVolume;
import io.upm.agent.protocol.v1.HealthReport;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.protocol.v1.PluginRef;
import io.upm.agent.protocol.v1.ProcessState;
import io.upm.agent.protocol.v1.TreeReport;
import io.upm.agent.report.Phase;
import io.upm.agent.report.ReportLimits;
import io.upm.agent.report.Status;
import io.upm.agent.tree.AgentInstallation;
import io.upm.host.archive.PluginKey;
import io.upm.records.log.QuotedErrors;
import io.upm.spi.EnginePlugin;
import io.upm.spi.instance.Health;
import java.util.Optional;
import java.util.UUID;

/** Converts the agent's status to protocol messages. Thread-safe. */
final class AgentReports {
  private final String agentId = UUID.randomUUID().toString();
  private final String agentVersion;
  private final Optional<AgentInstallation> tree;
  private long sequence;

  AgentReports(String agentVersion, Optional<AgentInstallation> tree) {
    this.agentVersion = agentVersion;
    this.tree = tree;
  }

  synchronized InstanceReport report(Status status) {
    sequence++;
    var report =
        InstanceReport.newBuilder()
            .setSequence(sequence)
            .setAgentId(agentId)
            .setAgentVersion(agentVersion)
            .setSpiVersion(EnginePlugin.SPI_VERSION)
            .setRevision(status.revision())
            .setProcess(state(status.process().phase()))
            .setReason(ReportLimits.shorten(QuotedErrors.mask(status.reason())))
            .setFailureCause(cause(status.process().cause()))
            .setEngineStarts(status.process().starts())
            .setEnginePid(status.process().pid())
            .setEngineStartedMillis(status.process().startedMillis())
            .setConfig(config(status.config()))
            .setContainer(status.container())
            .setProbation(status.probation())
            .setAccounts(accounts(status.accounts()));
    status.plugin().ifPresent(key -> report.setPlugin(ref(key)));
    status.fullVolumes().forEach(volume -> report.addFullVolumes(fullVolume(volume)));
    tree.ifPresent(known ->
        report.setTree(
            TreeReport.newBuilder().setRunning(known.id()).addAllRefused(known.refused())));
    status.probe().ifPresent(probe -> report.setHealth(health(probe)));
    return report.build();
  }

  /** Returns a heartbeat for a client that has the previous report. */
  synchronized InstanceReport unchanged() {
    sequence++;
    return InstanceReport.newBuilder().setSequence(sequence).setUnchanged(true).build();
  }

  private static FailureCause cause(Status.Cause cause) {
    return switch (cause) {
      case NONE -> FailureCause.FAILURE_CAUSE_UNSPECIFIED;
      case ENGINE_KILLED -> FailureCause.ENGINE_KILLED;
      case START_REFUSED -> FailureCause.START_REFUSED;
      case VOLUME_ACCESS_DENIED -> FailureCause.VOLUME_ACCESS_DENIED;
    };
  }

  static PluginRef ref(PluginKey key) {
    return PluginRef.newBuilder()
        .setId(key.id())
        .setVersion(key.version())
        .setDigest(key.digest())
        .build();
  }

  /**
   * @throws IllegalArgumentException if the digest is invalid
   */
  static PluginKey key(PluginRef ref) {
    return new PluginKey(ref.getId(), ref.getVersion(), ref.getDigest());
  }

  private static HealthReport health(Status.Probe probe) {
    Health health = probe.health();
    return HealthReport.newBuilder()
        .setAlive(health.alive())
        .setReady(health.ready())
        .setRole(health.role())
        .setReason(ReportLimits.shorten(QuotedErrors.mask(health.reason())))
        .putAllFacts(health.facts())
        .putAllGauges(health.gauges())
        .setAtMillis(probe.atMillis())
        .build();
  }

  private static ConfigReport config(Status.Config config) {
    return ConfigReport.newBuilder()
        .setDigest(config.digest())
        .setPendingRestart(config.pendingRestart())
        .addAllRestartFor(config.restartFor())
        .setRefused(ReportLimits.shorten(config.refused()))
        .setRevision(config.revision())
        .addAllDrift(config.drift())
        .build();
  }

  private static AccountsReport accounts(Status.Accounts accounts) {
    AccountsReport.Builder report = AccountsReport.newBuilder();
    accounts
        .outdated()
        .forEach((user, password) -> report.putOutdatedPasswords(user, password.reveal()));
    return report
        .setRefused(ReportLimits.shorten(QuotedErrors.mask(accounts.refused())))
        .setAwaits(accounts.awaits())
        .setFormerUntilMillis(accounts.formerUntilMillis())
        .addAllUnchanged(accounts.unchanged())
        .build();
  }

  private static FullVolume fullVolume(Status.FullVolume volume) {
    return FullVolume.newBuilder()
        .setName(volume.name())
        .setSizeBytes(volume.sizeBytes())
        .setBelowBytes(volume.belowBytes())
        .build();
  }

  private static ProcessState state(Phase phase) {
    return switch (phase) {
      case WAITING -> ProcessState.WAITING;
      case INITIALIZING -> ProcessState.INITIALIZING;
      case AWAITING_RESTORE -> ProcessState.AWAITING_RESTORE;
      case STARTING -> ProcessState.STARTING;
      case RUNNING -> ProcessState.RUNNING;
      case STOPPING -> ProcessState.STOPPING;
      case STOPPED -> ProcessState.STOPPED;
      case CRASHED -> ProcessState.CRASHED;
      case BLOCKED -> ProcessState.BLOCKED;
    };
  }
}
