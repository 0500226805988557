package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.account.NodeLogins;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.plugin.kafka.metric.ConsumerAudit;
import io.upm.plugin.kafka.metric.KafkaActivity;
import io.upm.plugin.kafka.metric.KafkaMetrics;
import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.spi.PluginException;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Initializes, starts, stops and probes a Kafka node. A node with data starts without consulting
 * any other, so a whole cluster can restart at once. A node with an empty volume waits for the
 * topology.
 */
public final class KafkaLifecycle implements EngineLifecycle {
  /** The health fact of a broker that is performing log recovery. */
  public static final String RECOVERING = "recovers";

  /**
   * The health fact with the id of the active controller, as this node knows it; -1 if there is
   * none.
   */
  public static final String CONTROLLER = "controller";

  /**
   * The health fact with the {@code broker.session.timeout.ms} that the server was started with, if
   * that is below Kafka's default.
   */
  public static final String SHORT_SESSION_TIMEOUT = "shortSessionTimeoutMs";

  private static final String VERSION = "kafka.server/app-info//version";
  private static final String RAFT = "kafka.server/raft-metrics//current-state";
  private static final String LEADER = "kafka.server/raft-metrics//current-leader";
  private static final String LOG_END = "kafka.server/raft-metrics//log-end-offset";
  private static final String UNDER_REPLICATED =
      "kafka.server/ReplicaManager/UnderReplicatedPartitions/Value";
  private static final String AT_MIN_ISR =
      "kafka.server/ReplicaManager/AtMinIsrPartitionCount/Value";
  private static final String OFFLINE = "kafka.log/LogManager/OfflineLogDirectoryCount/Value";
  private static final String LOGS_TO_RECOVER = "kafka.log/LogManager/remainingLogsToRecover/Value";
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(2500);

  private final BrokerReadiness readiness = new BrokerReadiness();
  private final StalledMetadata stalled = new StalledMetadata();
  private final PeriodicAdvice audit;
  private final ConsumerAudit consumers;
  private final AgentContext context;
  private final List<BrokerTask> background;
  private final CertificateRenewal renewal;

  /** The listeners between nodes read the key store themselves, also before the node is ready. */
  private final CertificateRenewal nodeRenewal;

  /** Takes the work that runs beside a broker, and closes it with itself. */
  public KafkaLifecycle(AgentContext context, List<BrokerTask> background) {
    this.context = context;
    this.background = background;
    this.audit = new PeriodicAdvice(context.clock());
    this.consumers = new ConsumerAudit(context.clock());
    this.renewal = new CertificateRenewal(context.clock(), Duration.ofSeconds(20), this::renew);
    this.nodeRenewal =
        new CertificateRenewal(
            context.clock(), Duration.ofSeconds(20), KafkaLifecycle::writeKeyStore);
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return new NodeVolumes(instance)
        .state()
        .filter(volumeState -> !volumeState.blank() || !isStandalone(instance))
        .isPresent();
  }

  @Override
  public void initialize(Instance instance) {
    var volumes = new NodeVolumes(instance);
    if (volumes.state().isEmpty()) {
      if (instance.mode().equals(KafkaEngine.BROKERS)) {
        starter(instance).prepareTransport();
        volumes.initialize(new ControllersClaim(node(instance)).claim());
      } else {
        volumes.initialize();
      }
    }
    KafkaVolumeState volumeState = volumes.state().orElseThrow();
    if (isStandalone(instance) && instance.identity().ordinal() == 0 && volumeState.blank()) {
      volumes.place(
          volumeState,
          volumeState.clusterId().isEmpty() ? volumeState.token() : volumeState.clusterId(),
          NodePlacement.NONE.text(),
          starter(instance));
    }
  }

  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    return starter(instance).check(candidate);
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    KafkaImageCheck.run(starter(instance), from);
  }

  @Override
  public Optional<EngineVersion> dataVersion(Instance instance) {
    return new MetadataVersionFile(instance).read();
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    return startBlocker(instance).map(reason -> withVolumeFacts(Health.down(reason), instance));
  }

  private static Optional<String> startBlocker(Instance instance) {
    if (isStandalone(instance) && instance.identity().ordinal() > 0) {
      return Optional.of(
          "multiple units must form one cluster: set spec.topology.mode to combined");
    }
    var volumes = new NodeVolumes(instance);
    Optional<KafkaVolumeState> volumeState = volumes.state();
    return volumes
        .readOnlyVolume()
        .map("volume %s is read-only"::formatted)
        .or(volumes::mismatch)
        .or(new MetadataVersionFile(instance)::startBlocker)
        .or(() ->
            volumeState
                .filter(
                    one -> one.blank() && !isStandalone(instance) && !volumes.runsOnlyController())
                .map(_ ->
                    volumes.lostVolumes().isEmpty()
                        ? "waiting to bootstrap or join the cluster"
                        : lostVolumes(volumes)))
        .or(() ->
            volumeState
                .filter(one -> one.placement().equals(NodePlacement.RETIRED))
                .map(_ -> "it has left the cluster"));
  }

  private static String lostVolumes(NodeVolumes volumes) {
    return "volume %s has lost its partitions, so the broker waits until they have other leaders"
        .formatted(String.join(" and ", volumes.lostVolumes()));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    // Check again, because the agent starts the engine if the call to awaits() fails.
    startBlocker(instance)
        .ifPresent(reason -> {
          throw PluginException.retryable(reason, null);
        });
    var volumes = new NodeVolumes(instance);
    if (volumes.runsOnlyController()) {
      return starter(instance).controllerOnly();
    }
    Optional<KafkaVolumeState> volumeState = volumes.state();
    volumeState.ifPresent(volumes::addVolumes);
    background.forEach(work -> work.beforeStart(instance));
    return starter(instance)
        .server(
            volumeState
                .map(one -> NodePlacement.parse(one.placement()))
                .orElse(NodePlacement.NONE));
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(
        ImageRequirement.program("java"),
        ImageRequirement.file(NodeStart.libraries(instance))
            .withAdvice("Set KAFKA_HOME in spec.env to the folder that has Kafka's libs."));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    Health health = new NodeEncryption(instance).addTo(probeWithoutAudit(instance));
    if (!KafkaEngine.isBroker(instance)) {
      return health;
    }
    for (BrokerTask work : background) {
      health = work.addTo(health, instance);
    }
    return consumers.addTo(
        audit.addTo(health, () -> new BrokerAudit(node(instance)).run()), node(instance));
  }

  private Health probeWithoutAudit(Instance instance) {
    try {
      Map<String, String> beans =
          node(instance)
              .beans(
                  List.of(
                      LocalNode.STATE,
                      VERSION,
                      MetadataVersionFile.BEAN,
                      RAFT,
                      LEADER,
                      LOG_END,
                      UNDER_REPLICATED,
                      AT_MIN_ISR,
                      OFFLINE));
      // Log recovery starts before the broker state shows it, and the MBean exists only during
      // recovery.
      boolean starting = beans.getOrDefault(LocalNode.STATE, "").matches("[12]");
      String logsToRecover =
          starting
              ? node(instance).beans(List.of(LOGS_TO_RECOVER)).getOrDefault(LOGS_TO_RECOVER, "")
              : "";
      String reason =
          logsToRecover.isEmpty()
              ? notReadyReason(instance, beans)
              : "it is recovering its logs: %s left".formatted(logsToRecover);
      if (reason.isEmpty()) {
        new MetadataVersionFile(instance).record(beans.getOrDefault(MetadataVersionFile.BEAN, ""));
      }
      var facts = new HashMap<String, String>();
      facts.put(Health.RUNNING_VERSION, beans.getOrDefault(VERSION, ""));
      // A change in these facts makes the topology recheck which nodes can be restarted.
      facts.put(CONTROLLER, beans.getOrDefault(LEADER, "").replace(".0", ""));
      facts.put("underReplicated", beans.getOrDefault(UNDER_REPLICATED, ""));
      facts.put("atMinIsr", beans.getOrDefault(AT_MIN_ISR, ""));
      if (!logsToRecover.isEmpty()) {
        facts.put(RECOVERING, "true");
      }
      OutdatedReplicas.of(instance).ifPresent(one -> facts.put(OutdatedReplicas.FACT, one.text()));
      starter(instance).shortSessionTimeout().ifPresent(ms -> facts.put(SHORT_SESSION_TIMEOUT, ms));
      stalledLog(instance, beans).ifPresent(log -> facts.put(MetadataLog.FACT, log.text()));
      var health =
          new Health(true, reason.isEmpty(), beans.getOrDefault(RAFT, ""), reason, facts, Map.of());
      return withVolumeFacts(checkCertificate(instance, health), instance);
    } catch (PluginException e) {
      return withVolumeFacts(Health.down(String.valueOf(e.getMessage())), instance);
    }
  }

  /**
   * Loads a renewed certificate and reports an unusable one. Client listeners need a ready broker.
   */
  private Health checkCertificate(Instance instance, Health health) {
    boolean encryptsNodes = NodeProtocol.current(instance) == NodeProtocol.TLS;
    if (encryptsNodes) {
      nodeRenewal.refresh(instance);
    } else if (!KafkaEngine.isBroker(instance)) {
      return health;
    }
    if (!health.ready() || !KafkaEngine.isBroker(instance)) {
      return LastGoodCertificate.advise(instance, health);
    }
    return renewal
        .refresh(instance)
        .map(refusal -> health.withFact(Health.ADVICE + "certificate", refusal))
        .map(refused -> LastGoodCertificate.advise(instance, refused))
        .orElse(health);
  }

  private Optional<MetadataLog> stalledLog(Instance instance, Map<String, String> beans) {
    return instance.mode().equals(KafkaEngine.BROKERS)
        ? Optional.empty()
        : stalled.observe(
            new NodeVolumes(instance).metadata(),
            beans.getOrDefault(LOG_END, ""),
            context.clock().instant());
  }

  /** Node drains rely on readiness, so a broker is ready only once its replicas are in sync. */
  private String notReadyReason(Instance instance, Map<String, String> beans) {
    if (!KafkaEngine.isBroker(instance)) {
      return beans.getOrDefault(LEADER, "").matches("\\d.*")
          ? ""
          : "it is looking for the active controller";
    }
    if (beans.getOrDefault(OFFLINE, "").matches("[1-9]\\d*")) {
      return "a log directory is offline: expand its volume if it is full, then delete the Pod";
    }
    if (LocalNode.RUNNING.equals(beans.get(LocalNode.STATE))) {
      return readiness.notReadyReason(node(instance));
    }
    var volumes = new NodeVolumes(instance);
    return volumes.runsOnlyController()
        ? lostVolumes(volumes) + "; its controller is running"
        : "it is starting, stopping, or waiting for the controller";
  }

  /** Both renewals write the same files, and probes may overlap. */
  private static synchronized Optional<String> writeKeyStore(
      Instance instance, CertificateFiles files) {
    return PemStore.write(instance, files);
  }

  /** Setting the same keystore path again makes a listener reload the file. */
  private Optional<String> renew(Instance instance, CertificateFiles files) {
    String keys = instance.layout().run().resolve(PemStore.KEYS).toString();
    return writeKeyStore(instance, files)
        .or(() -> {
          try (KafkaConnection wire = connect(instance)) {
            DynamicConfigs.setOnBroker(
                wire,
                KafkaEngine.id(instance),
                Map.of(
                    "listener.name.tls.ssl.keystore.location",
                    keys,
                    "listener.name.outsidetls.ssl.keystore.location",
                    keys));
            return Optional.empty();
          } catch (PluginException e) {
            return Optional.of("the certificate isn't loaded: " + e.getMessage());
          }
        });
  }

  private KafkaConnection connect(Instance instance) {
    return node(instance)
        .connect(instance.identity().host(), KafkaEngine.REPLICATION.number(), PROBE_TIMEOUT);
  }

  private static Health withVolumeFacts(Health health, Instance instance) {
    var volumes = new NodeVolumes(instance);
    var facts = new HashMap<>(health.facts());
    facts.putAll(volumes.facts());
    var noted =
        new Health(
            health.alive(), health.ready(), health.role(), health.reason(), facts, health.gauges());
    return volumes
        .readOnlyVolume()
        .map(name -> noted.withFact(Health.READ_ONLY_VOLUME, name))
        .orElse(noted);
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(new BrokerDefaults(context.accounts()));
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(new NodeLogins(context.accounts()));
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(new KafkaMetrics(context.accounts(), consumers, this::backgroundFigures));
  }

  private Map<String, String> backgroundFigures() {
    var figures = new HashMap<String, String>();
    background.forEach(work -> figures.putAll(work.figures()));
    return figures;
  }

  @Override
  public void close() {
    readiness.close();
    audit.close();
    consumers.close();
    background.forEach(BrokerTask::close);
  }

  private LocalNode node(Instance instance) {
    return new LocalNode(instance, context.accounts());
  }

  private NodeStart starter(Instance instance) {
    return new NodeStart(instance, context.accounts(), context.processes());
  }

  private static boolean isStandalone(Instance instance) {
    return !KafkaEngine.CLUSTERED.contains(instance.mode());
  }

  @Override
  public Optional<EngineActivity> activity() {
    return Optional.of(new KafkaActivity(context.accounts()));
  }
}
