package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaWire;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.metric.KafkaMetrics;
import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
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
  public static final String RECOVERS = "recovers";

  /**
   * The health fact with the id of the active controller, as this node knows it; -1 if there is
   * none.
   */
  public static final String CONTROLLER = "controller";

  private static final String RAFT = "kafka.server/raft-metrics//current-state";
  private static final String LEADER = "kafka.server/raft-metrics//current-leader";
  private static final String LOG_END = "kafka.server/raft-metrics//log-end-offset";
  private static final String BEHIND =
      "kafka.server/ReplicaManager/UnderReplicatedPartitions/Value";
  private static final String TIGHT = "kafka.server/ReplicaManager/AtMinIsrPartitionCount/Value";
  private static final String OFFLINE = "kafka.log/LogManager/OfflineLogDirectoryCount/Value";
  private static final String UNCHECKED = "kafka.log/LogManager/remainingLogsToRecover/Value";
  private static final Duration PROBE = Duration.ofMillis(2500);

  private final CatchingUp catchingUp = new CatchingUp();
  private final StalledMetadata stalled = new StalledMetadata();
  private final PeriodicAdvice audit;
  private final AgentContext context;
  private final CertificateRenewal renewal;

  public KafkaLifecycle(AgentContext context) {
    this.context = context;
    this.audit = new PeriodicAdvice(context.clock());
    this.renewal = new CertificateRenewal(context.clock(), Duration.ofSeconds(20), this::renew);
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return new NodeVolumes(instance)
        .note()
        .filter(note -> !note.blank() || !isAlone(instance))
        .isPresent();
  }

  @Override
  public void initialize(Instance instance) {
    var volumes = new NodeVolumes(instance);
    if (volumes.note().isEmpty()) {
      if (instance.mode().equals(KafkaEngine.BROKERS)) {
        volumes.begin(new ControllersClaim(node(instance)).claim());
      } else {
        volumes.begin();
      }
    }
    NodeNote note = volumes.note().orElseThrow();
    if (isAlone(instance) && instance.identity().ordinal() == 0 && note.blank()) {
      volumes.place(
          note,
          note.cluster().isEmpty() ? note.token() : note.cluster(),
          NodePlace.NOWHERE.text(),
          starter(instance));
    }
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    return obstacle(instance).map(why -> withNote(Health.down(why), instance));
  }

  private static Optional<String> obstacle(Instance instance) {
    if (isAlone(instance) && instance.identity().ordinal() > 0) {
      return Optional.of(
          "multiple units must form one cluster: set spec.topology.mode to combined");
    }
    var volumes = new NodeVolumes(instance);
    Optional<NodeNote> note = volumes.note();
    return volumes
        .readOnly()
        .map("volume %s is read-only"::formatted)
        .or(volumes::misfit)
        .or(() ->
            note.filter(one -> one.blank() && !isAlone(instance) && !volumes.runsOnlyController())
                .map(_ ->
                    volumes.lost().isEmpty()
                        ? "waiting to bootstrap or join the cluster"
                        : lostVolumes(volumes)))
        .or(() ->
            note.filter(one -> one.place().equals(NodePlace.RETIRED))
                .map(_ -> "it has left the cluster"));
  }

  private static String lostVolumes(NodeVolumes volumes) {
    return "volume %s has lost its partitions, so the broker waits until they have other leaders"
        .formatted(String.join(" and ", volumes.lost()));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    // Check again, because the agent starts the engine if the call to awaits() fails.
    obstacle(instance)
        .ifPresent(why -> {
          throw PluginException.retryable(why, null);
        });
    var volumes = new NodeVolumes(instance);
    if (volumes.runsOnlyController()) {
      return starter(instance).controllerOnly();
    }
    Optional<NodeNote> note = volumes.note();
    note.ifPresent(volumes::addVolumes);
    return starter(instance)
        .server(note.map(one -> NodePlace.parse(one.place())).orElse(NodePlace.NOWHERE));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    Health health = probeWithoutAudit(instance);
    return KafkaEngine.isBroker(instance)
        ? audit.addTo(health, () -> new BrokerAudit(node(instance)).run())
        : health;
  }

  private Health probeWithoutAudit(Instance instance) {
    try {
      Map<String, String> beans =
          node(instance)
              .beans(List.of(LocalNode.STATE, RAFT, LEADER, LOG_END, BEHIND, TIGHT, OFFLINE));
      // Log recovery starts before the broker state shows it, and the MBean exists only during
      // recovery.
      boolean starts = beans.getOrDefault(LocalNode.STATE, "").matches("[12]");
      String unchecked =
          starts ? node(instance).beans(List.of(UNCHECKED)).getOrDefault(UNCHECKED, "") : "";
      String why =
          unchecked.isEmpty()
              ? whyNotReady(instance, beans)
              : "it is recovering its logs: %s left".formatted(unchecked);
      var facts = new HashMap<String, String>();
      // A change in these facts makes the topology recheck which nodes can be restarted.
      facts.put(CONTROLLER, beans.getOrDefault(LEADER, "").replace(".0", ""));
      facts.put("underReplicated", beans.getOrDefault(BEHIND, ""));
      facts.put("atMinIsr", beans.getOrDefault(TIGHT, ""));
      if (!unchecked.isEmpty()) {
        facts.put(RECOVERS, "true");
      }
      stalledLog(instance, beans).ifPresent(log -> facts.put(MetadataLog.FACT, log.text()));
      var health =
          new Health(true, why.isEmpty(), beans.getOrDefault(RAFT, ""), why, facts, Map.of());
      return withNote(checkCertificate(instance, health), instance);
    } catch (PluginException e) {
      return withNote(Health.down(String.valueOf(e.getMessage())), instance);
    }
  }

  /** Loads a renewed certificate, which only a ready broker can, and reports an unusable one. */
  private Health checkCertificate(Instance instance, Health health) {
    if (!KafkaEngine.isBroker(instance)) {
      return health;
    }
    if (!health.ready()) {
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
  private String whyNotReady(Instance instance, Map<String, String> beans) {
    if (!KafkaEngine.isBroker(instance)) {
      return beans.getOrDefault(LEADER, "").matches("\\d.*")
          ? ""
          : "it is looking for the active controller";
    }
    if (beans.getOrDefault(OFFLINE, "").matches("[1-9]\\d*")) {
      return "a log directory is offline: expand its volume if it is full, then delete the Pod";
    }
    if (LocalNode.RUNNING.equals(beans.get(LocalNode.STATE))) {
      return catchingUp.obstacle(node(instance));
    }
    var volumes = new NodeVolumes(instance);
    return volumes.runsOnlyController()
        ? lostVolumes(volumes) + "; its controller is running"
        : "it is starting, stopping, or waiting for the controller";
  }

  /** Setting the same keystore path again makes a listener reload the file. */
  private Optional<String> renew(Instance instance, CertificateFiles files) {
    String keys = instance.layout().run().resolve(PemStore.KEYS).toString();
    return PemStore.write(instance, files)
        .or(() -> {
          try (KafkaWire wire = connect(instance)) {
            DynamicConfigs.alterBroker(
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

  private KafkaWire connect(Instance instance) {
    return node(instance)
        .connect(instance.identity().host(), KafkaEngine.REPLICATION.number(), PROBE);
  }

  private static Health withNote(Health health, Instance instance) {
    var volumes = new NodeVolumes(instance);
    var facts = new HashMap<>(health.facts());
    facts.putAll(volumes.facts());
    var noted =
        new Health(
            health.alive(), health.ready(), health.role(), health.reason(), facts, health.gauges());
    return volumes
        .readOnly()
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
    return Optional.of(new KafkaMetrics(context.accounts()));
  }

  @Override
  public void close() {
    catchingUp.close();
    audit.close();
  }

  private LocalNode node(Instance instance) {
    return new LocalNode(instance, context.accounts());
  }

  private NodeStart starter(Instance instance) {
    return new NodeStart(instance, context.accounts(), context.processes());
  }

  private static boolean isAlone(Instance instance) {
    return !KafkaEngine.CLUSTERED.contains(instance.mode());
  }
}
