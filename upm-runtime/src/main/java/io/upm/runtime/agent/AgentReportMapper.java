package io.upm.runtime.agent;

import io.upm.agent.protocol.v1.AccountsReport;
import io.upm.agent.protocol.v1.ConfigReport;
import io.upm.agent.protocol.v1.ContainerReport;
import io.upm.agent.protocol.v1.FullVolume;
import io.upm.agent.protocol.v1.HealthReport;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.protocol.v1.ProbationReport;
import io.upm.agent.protocol.v1.ProcessState;
import io.upm.api.FailureCause;
import io.upm.spi.Password;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts agents' protocol messages to the runtime's types. Has no side effects. */
final class AgentReportMapper {
  /** The text is copied into a Plugin's status and Events. */
  private static final int MAX_FAILURE_LENGTH = 500;

  private AgentReportMapper() {}

  static AgentView.Report of(InstanceReport message) {
    return new AgentView.Report(
        message.getAgentVersion(),
        message.getPlugin().getVersion(),
        message.getPlugin().getDigest(),
        message.getRevision(),
        process(message.getProcess()),
        message.getReason(),
        message.getEngineStarts(),
        health(message.getHealth()),
        config(message.getConfig()),
        accounts(message.getAccounts()),
        message.hasTree()
            ? Optional.of(
                new AgentView.Tree(
                    message.getTree().getRunning(), message.getTree().getRefusedList()))
            : Optional.empty(),
        message.getEnginePid() == 0
            ? Optional.empty()
            : Optional.of(
                new AgentView.EngineRun(message.getEnginePid(), message.getEngineStartedMillis())),
        message.getFullVolumesList().stream().map(AgentReportMapper::fullVolume).toList(),
        failureCause(message),
        container(message),
        probation(message),
        message.getSpiVersion());
  }

  private static AgentProbation probation(InstanceReport message) {
    ProbationReport report = message.getProbation();
    String failure = report.getFailure();
    return new AgentProbation(
        report.getVerifying(),
        report.getFallbackDigest(),
        report.getFailed().getDigest(),
        failure.substring(0, Math.min(failure.length(), MAX_FAILURE_LENGTH)));
  }

  private static ContainerFindings container(InstanceReport report) {
    ContainerReport message = report.getContainer();
    return new ContainerFindings(
        message.getMissingProgramsList().stream()
            .map(one ->
                new ContainerFindings.Missing(
                    one.getDescription(),
                    one.getFeature(),
                    List.copyOf(one.getActionsList()),
                    one.getBlocksRestore(),
                    one.getAdvice()))
            .toList(),
        message.getLastOomKillMillis() == 0
            ? Optional.empty()
            : Optional.of(Instant.ofEpochMilli(message.getLastOomKillMillis())),
        message.getVolumesList().stream()
            .collect(
                Collectors.toMap(
                    one -> one.getName(),
                    one -> new ContainerFindings.DiskSpace(one.getSizeBytes(), one.getFreeBytes()),
                    (first, _) -> first)),
        report.getEnginePid() != 0 && !message.getOutputAsConfigured(),
        EngineVersion.tryParse(message.getDataVersion()));
  }

  private static Optional<FailureCause> failureCause(InstanceReport message) {
    return switch (message.getFailureCause()) {
      case ENGINE_KILLED -> Optional.of(FailureCause.ENGINE_KILLED);
      case VOLUME_ACCESS_DENIED -> Optional.of(FailureCause.VOLUME_ACCESS_DENIED);
      case START_REFUSED -> Optional.of(FailureCause.START_REFUSED);
      case FAILURE_CAUSE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }

  /** Returns whether anything other than a gauge differs. */
  static boolean differ(AgentView before, AgentView after) {
    return !withoutGauges(before).equals(withoutGauges(after));
  }

  private static AgentView withoutGauges(AgentView view) {
    return new AgentView(
        view.connected(),
        view.since(),
        view.problem(),
        view.report().map(AgentReportMapper::withoutGauges));
  }

  private static AgentView.Report withoutGauges(AgentView.Report report) {
    Health health = report.health();
    return new AgentView.Report(
        report.agentVersion(),
        report.plugin(),
        report.pluginDigest(),
        report.revision(),
        report.process(),
        report.reason(),
        report.engineStarts(),
        new Health(
            health.alive(),
            health.ready(),
            health.role(),
            health.reason(),
            health.facts(),
            Map.of()),
        report.config(),
        report.accounts(),
        report.tree(),
        report.run(),
        report.fullVolumes(),
        report.failureCause(),
        report.container(),
        report.probation(),
        report.spiVersion());
  }

  private static AgentView.FullVolume fullVolume(FullVolume message) {
    return new AgentView.FullVolume(
        message.getName(), message.getSizeBytes(), message.getBelowBytes());
  }

  private static AgentView.Config config(ConfigReport message) {
    return new AgentView.Config(
        message.getDigest(),
        message.getPendingRestart(),
        message.getRestartForList(),
        message.getRefused(),
        message.getRevision(),
        message.getDriftList());
  }

  private static AgentView.Accounts accounts(AccountsReport message) {
    return new AgentView.Accounts(
        message.getRefused(),
        message.getAwaits(),
        message.getFormerUntilMillis() == 0
            ? Optional.empty()
            : Optional.of(Instant.ofEpochMilli(message.getFormerUntilMillis())),
        message.getUnchangedList(),
        message.getOutdatedPasswordsMap().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, one -> Password.of(one.getValue()))));
  }

  private static Health health(HealthReport message) {
    return new Health(
        message.getAlive(),
        message.getReady(),
        message.getRole(),
        message.getReason(),
        message.getFactsMap(),
        message.getGaugesMap());
  }

  /** A state that only a newer agent knows counts as waiting. */
  private static AgentView.Process process(ProcessState message) {
    return switch (message) {
      case INITIALIZING -> AgentView.Process.INITIALIZING;
      case AWAITING_RESTORE -> AgentView.Process.AWAITING_RESTORE;
      case STARTING -> AgentView.Process.STARTING;
      case RUNNING -> AgentView.Process.RUNNING;
      case STOPPING -> AgentView.Process.STOPPING;
      case STOPPED -> AgentView.Process.STOPPED;
      case CRASHED -> AgentView.Process.CRASHED;
      case BLOCKED -> AgentView.Process.BLOCKED;
      case WAITING, PROCESS_STATE_UNSPECIFIED, UNRECOGNIZED -> AgentView.Process.WAITING;
    };
  }
}
