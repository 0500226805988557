package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.upm.api.Backup;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.runtime.agent.AgentProbation;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.ContainerFindings;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the view of a Unit and its related objects, step by step. */
public final class UnitViews {
  static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

  /** A Unit as a user would write it by hand. */
  public static final String BY_HAND =
      """
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: Unit
      metadata: {name: solo-0, namespace: demo, uid: unit-uid, generation: 4}
      spec:
        unbindNode: false
        startup: true
        sharedConfigName: shared
        template:
          spec:
            containers:
              - name: acme
                image: registry.local:5000/acme/acme:1.2.3
                ports: [{containerPort: 7000, name: acme}]
                env:
                  - {name: ADM_USER, value: boss}
                  - name: PASSWORD
                    valueFrom: {secretKeyRef: {name: solo-secret, key: boss}}
                volumeMounts:
                  - {name: data, mountPath: /DATA_MOUNT}
                  - {name: secret, mountPath: /SECRET_MOUNT}
            volumes:
              - {name: data, persistentVolumeClaim: {claimName: solo-0-data}}
              - {name: secret, secret: {secretName: solo-secret}}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 100Gi}}
              storageClassName: standard
      """;

  final AcmeEngine engine = new AcmeEngine();
  Unit unit;
  UnitView.Sources sources = UnitView.Sources.NONE;
  Optional<Pod> pod = Optional.empty();
  Optional<ConfigMap> configMap = Optional.empty();
  public Map<String, io.fabric8.kubernetes.api.model.PersistentVolumeClaim> claims = Map.of();
  public UnitView.UnitPlacement place = UnitView.UnitPlacement.NONE;
  Optional<AgentView> agent = Optional.empty();
  List<GrpcCall> restores = List.of();
  public AgentImage agentImage = new AgentImage("upm-agent:1", true);
  Optional<Backup> backup = Optional.empty();
  List<Health> copies = List.of();
  ContainerFindings container = ContainerFindings.NONE;
  private Optional<AgentView.EngineRun> run = Optional.empty();
  Instant now = NOW;
  String agentVersion = "0.4.0";
  String pluginDigest = "ab".repeat(32);
  String spiVersion = "0.1.5";

  public UnitViews(String... changes) {
    unit = TestManifests.unit(BY_HAND, changes);
  }

  UnitView view() {
    return new UnitView(
        unit,
        EngineContainer.of(unit).map(EngineContainer::type).flatMap(engine::find),
        sources,
        new UnitView.Children(pod, configMap, claims, restores),
        place,
        agent,
        agentImage,
        backup,
        snapshot,
        copies,
        now);
  }

  public Optional<SnapshotState> snapshot = Optional.empty();

  public UnitDecision decide() {
    return DecideUnit.decide(view());
  }

  /** Decides, and stores the resulting ConfigMap. */
  public UnitDecision decideAndKeepDocument() {
    UnitDecision decision = decide();
    configMap = decision.configMap().or(() -> configMap);
    return decision;
  }

  /** Creates the Pod, and marks it as ready with an IP address. */
  public void runPod() {
    Pod made = ((UnitDecision.PodStep.Create) decideAndKeepDocument().pod()).pod();
    pod =
        Optional.of(
            new PodBuilder(made)
                .editMetadata()
                .withUid("pod-uid")
                .withCreationTimestamp("2026-11-21T11:00:00Z")
                .endMetadata()
                .editSpec()
                .withNodeName("node-a")
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .withPodIP("10.1.0.5")
                .withHostIP("192.168.1.1")
                .addNewPodIP("10.1.0.5")
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build());
  }

  /** Makes the agent report a healthy engine. */
  void agentReports() {
    agent =
        Optional.of(
            new AgentView(true, NOW, "", Optional.of(report(AgentView.Process.RUNNING, true))));
  }

  /**
   * Makes the agent report a healthy engine and this configuration state for the current document.
   */
  void agentReports(boolean pendingRestart, List<String> restartFor, List<String> drift) {
    long revision = report(AgentView.Process.RUNNING, true).revision();
    agentReports(new AgentView.Config("", pendingRestart, restartFor, "", revision, drift));
  }

  /** Makes the agent report a healthy engine and this configuration state. */
  void agentReports(AgentView.Config config) {
    AgentView.Report report = report(AgentView.Process.RUNNING, true);
    agent =
        Optional.of(
            new AgentView(
                true,
                NOW,
                "",
                Optional.of(
                    new AgentView.Report(
                        report.agentVersion(),
                        report.plugin(),
                        report.pluginDigest(),
                        report.revision(),
                        report.process(),
                        "",
                        1,
                        report.health(),
                        config,
                        report.accounts()))));
  }

  /** Makes the agent report a healthy engine and this password state. */
  void agentReports(AgentView.Accounts accounts) {
    AgentView.Report report = report(AgentView.Process.RUNNING, true);
    agent =
        Optional.of(
            new AgentView(
                true,
                NOW,
                "",
                Optional.of(
                    new AgentView.Report(
                        report.agentVersion(),
                        report.plugin(),
                        report.pluginDigest(),
                        report.revision(),
                        report.process(),
                        "",
                        1,
                        report.health(),
                        report.config(),
                        accounts))));
  }

  /** Makes the agent report this result of its last health check. */
  void agentReports(Health health) {
    AgentView.Report report = report(AgentView.Process.RUNNING, true);
    agent =
        Optional.of(
            new AgentView(
                true,
                NOW,
                "",
                Optional.of(
                    new AgentView.Report(
                        report.agentVersion(),
                        report.plugin(),
                        report.pluginDigest(),
                        report.revision(),
                        report.process(),
                        health.reason(),
                        1,
                        health,
                        report.config(),
                        report.accounts()))));
  }

  /** Makes the agent report a healthy engine and the installation that the agent runs from. */
  void agentReports(AgentView.Tree tree) {
    agentReports(Optional.of(tree), List.of());
  }

  /** Makes the agent report a healthy engine and these full volumes. */
  void agentReports(AgentView.FullVolume... full) {
    agentReports(Optional.empty(), List.of(full));
  }

  /** Makes the agent report a healthy engine and these findings about its container. */
  void agentReports(ContainerFindings findings) {
    container = findings;
    agentReports(Optional.empty(), List.of());
  }

  void agentReports(AgentView.EngineRun engineRun) {
    run = Optional.of(engineRun);
    agentReports(Optional.empty(), List.of());
  }

  private void agentReports(Optional<AgentView.Tree> tree, List<AgentView.FullVolume> full) {
    AgentView.Report report = report(AgentView.Process.RUNNING, true);
    agent =
        Optional.of(
            new AgentView(
                true,
                NOW,
                "",
                Optional.of(
                    new AgentView.Report(
                        report.agentVersion(),
                        report.plugin(),
                        report.pluginDigest(),
                        report.revision(),
                        report.process(),
                        "",
                        1,
                        report.health(),
                        report.config(),
                        report.accounts(),
                        tree,
                        run,
                        full,
                        Optional.empty(),
                        container,
                        AgentProbation.NONE,
                        spiVersion))));
  }

  AgentView.Report report(AgentView.Process process, boolean ready) {
    long revision =
        configMap
            .flatMap(map -> UnitDocuments.read(map.getData()))
            .map(doc -> doc.revision())
            .orElse(0L);
    return new AgentView.Report(
        agentVersion,
        "acme@1.0.0",
        pluginDigest,
        revision,
        process,
        ready ? "" : "it recovers",
        1,
        new Health(true, ready, "source", ready ? "" : "it recovers", Map.of(), Map.of()),
        AgentView.Config.applied("cd".repeat(32), revision),
        AgentView.Accounts.APPLIED);
  }

  io.upm.api.UnitStatus status() {
    UnitView view = view();
    return UnitReport.status(view, DecideUnit.decide(view), java.util.List.of());
  }

  io.upm.api.UnitStatus.WaitingFor waitingFor() {
    return java.util.Objects.requireNonNull(status().waitingFor(), "waits for nothing");
  }
}
