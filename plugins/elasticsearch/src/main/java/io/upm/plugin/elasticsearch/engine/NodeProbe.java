package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.OperatorIdentity;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.metric.NodeAudit;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Probes the node, and records on its volume which cluster it has joined. */
public final class NodeProbe implements AutoCloseable {
  /** The fact with the fingerprints of the HTTP certificate, which the runtime then trusts. */
  public static final String CERTIFICATES = "certificates";

  /** The fact with the name of the UnitSet that bootstraps this node's cluster. */
  public static final String CLUSTER_NAME = "clusterName";

  /** The fact with the version in the unit's spec, which is known before the server starts. */
  public static final String VERSION = "version";

  private static final Duration TIMEOUT = Duration.ofMillis(2900);
  private static final Duration VERSION_TIMEOUT = Duration.ofMillis(500);

  /**
   * A node stays ready for this long without a master. Requests wait during an election, so an
   * election must not remove all nodes from their Service.
   */
  private static final Duration ELECTION_GRACE = Duration.ofSeconds(15);

  private final InstantSource clock;
  private final NodeMaintenance maintenance;
  private final PeriodicAdvice audit;
  private volatile Instant lastSeenMaster = Instant.MIN;
  private volatile Optional<String> runningVersion = Optional.empty();
  private volatile @Nullable CachedClient cachedClient;

  /** The client is cached, because the JDK reuses a connection only for the same socket factory. */
  private record CachedClient(OperatorIdentity identity, List<String> fingerprints, RestApi api) {}

  NodeProbe(InstantSource clock, NodeMaintenance maintenance) {
    this.clock = clock;
    this.maintenance = maintenance;
    this.audit = new PeriodicAdvice(clock);
  }

  Health probe(NodeFiles files) {
    Optional<LocalClusterState> state = Optional.empty();
    try {
      RestApi api = connect(new LocalServer(files));
      try {
        state =
            Optional.of(
                LocalClusterState.read(api.withTimeout(TIMEOUT), files.instance().version()));
      } finally {
        maintenance.startIfDue(files, api, state);
      }
      return health(files, api, state.orElseThrow());
    } catch (PluginException e) {
      return down(files, String.valueOf(e.getMessage()));
    }
  }

  static Health down(NodeFiles files, String reason) {
    return new Health(false, false, "", reason, facts(files), Map.of());
  }

  private Health health(NodeFiles files, RestApi api, LocalClusterState state) {
    Instance instance = files.instance();
    var facts = new HashMap<>(facts(files));
    facts.putAll(maintenance.facts());
    facts.put("master", state.master());
    if (state.hasMaster()) {
      lastSeenMaster = clock.instant();
      // It is read only once, because a container's image never changes.
      runningVersion = runningVersion.or(() -> readVersion(api));
      // The cluster state version is reported as 0, because it changes all the time and only
      // matters when there is no master.
      VolumeState.read(instance)
          .ifPresent(volume ->
              facts.putAll(recordCluster(instance, volume, state).withStateVersion(0).facts()));
    }
    runningVersion.ifPresent(version -> facts.put(Health.RUNNING_VERSION, version));
    NodeRoles.of(files).advice().ifPresent(advice -> facts.put(Health.ADVICE + "roles", advice));
    zoneAdvice(files).ifPresent(advice -> facts.put(Health.ADVICE + "zone", advice));
    MaxMapCount.ofThisNode()
        .advice(ElasticsearchConfig.read(instance.layout().config()))
        .ifPresent(advice -> facts.put(Health.ADVICE + "mmap", advice));
    String reason =
        lastSeenMaster.plus(ELECTION_GRACE).isBefore(clock.instant())
            ? noMasterMessage(files)
            : maintenance.notReadyReason(files).orElse("");
    boolean master = state.master().equals(instance.identity().unit());
    Health health =
        LastGoodCertificate.advise(
            instance,
            new Health(true, reason.isEmpty(), master ? "master" : "", reason, facts, Map.of()));
    var check = new NodeAudit(api);
    return audit.addTo(health, master ? check::nodeAndClusterAdvice : check::nodeAdvice);
  }

  private static Optional<String> readVersion(RestApi api) {
    try {
      JsonValue info =
          api.withTimeout(VERSION_TIMEOUT)
              .get("/_nodes/_local/process?filter_path=nodes.*.version");
      return info.fields("nodes").values().stream().map(node -> node.text("version")).findFirst();
    } catch (PluginException e) {
      // Readiness doesn't depend on this, and the next probe tries again.
      return Optional.empty();
    }
  }

  private static String noMasterMessage(NodeFiles files) {
    return "The node has not found an elected master"
        + FlatFile.read(files.serverSettings()).entrySet().stream()
            .filter(setting -> setting.getKey().matches("gateway\\.recover_after_\\w*nodes"))
            .findFirst()
            .map(setting ->
                ", or fewer nodes have joined than the %s of %s"
                    .formatted(setting.getValue(), setting.getKey()))
            .orElse("");
  }

  private static VolumeState recordCluster(
      Instance instance, VolumeState volume, LocalClusterState state) {
    var joined =
        new VolumeState(
            volume.id(), state.clusterUuid(), instance.version().toString(), state.version());
    try {
      joined.write(instance);
    } catch (PluginException e) {
      // A node with a full volume still serves searches, and the agent reports the volume.
    }
    return joined;
  }

  private static Optional<String> zoneAdvice(NodeFiles files) {
    String started = FlatFile.read(files.serverSettings()).get(ServerSettings.ZONE);
    return StartPermit.read(files.instance())
        .map(StartPermit::zone)
        .filter(zone -> !zone.equals(started))
        .map(zone ->
            "The Pod is in zone %s, but the node was started with zone %s. To correct that: upm restart unit/%s"
                .formatted(zone, started, files.instance().identity().unit()));
  }

  private static Map<String, String> facts(NodeFiles files) {
    var facts = new HashMap<String, String>();
    VolumeState.read(files.instance()).ifPresent(volume -> facts.putAll(volume.facts()));
    StartPermit.read(files.instance()).ifPresent(permit -> facts.putAll(permit.facts()));
    facts.put(VERSION, files.instance().version().toString());
    facts.put(CLUSTER_NAME, ElasticsearchEngine.clusterName(files.instance()));
    facts.put(CERTIFICATES, String.join(",", new LocalServer(files).fingerprints()));
    return facts;
  }

  private RestApi connect(LocalServer server) {
    CachedClient last = cachedClient;
    if (last == null
        || !last.identity().equals(server.identity())
        || !last.fingerprints().equals(server.fingerprints())) {
      last = new CachedClient(server.identity(), server.fingerprints(), server.connect());
      cachedClient = last;
    }
    return last.api();
  }

  @Override
  public void close() {
    audit.close();
    maintenance.close();
  }
}
