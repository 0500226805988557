package io.upm.hub.engines.set;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.link.GatewayResponse;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.CrashLog;
import io.upm.operations.status.LogLine;
import io.upm.operations.status.Severity;
import io.upm.operations.status.StatusAssembly;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** Reads a UnitSet's status as {@code upm status} does. */
public final class SetStatusReader {
  /**
   * A snapshot lists several kinds of a namespace, so the number of concurrent ones bounds the
   * memory.
   */
  private static final int CONCURRENT_READS_PER_CLUSTER = 4;

  private static final Duration USUAL_SWITCHOVER = Duration.ofSeconds(15);

  private final Map<String, Semaphore> reads = new ConcurrentHashMap<>();

  public Snapshot snapshot(UserCluster cluster, String project, String name) {
    ResourcePath.requireName("Project", project);
    ResourcePath.requireName("UnitSet", name);
    Semaphore permits =
        reads.computeIfAbsent(
            cluster.name(), _ -> new Semaphore(CONCURRENT_READS_PER_CLUSTER, /* fair= */ true));
    permits.acquireUninterruptibly();
    try {
      return new ClusterReader(cluster.client()).read(project, name);
    } finally {
      permits.release();
    }
  }

  /**
   * During a switchover, the servers are expected not to match the spec, and advice to repair them
   * would mislead.
   */
  public StatusView status(UserCluster cluster, Snapshot snapshot) {
    Optional<StatusView.Concern> switchover = switchover(snapshot, Instant.now());
    if (switchover.isPresent()) {
      return StatusAssembly.assemble(snapshot).withConcerns(List.of(switchover.get()));
    }
    return new CrashLog((unit, container, lines) -> tail(cluster, unit, container, lines))
        .addTo(StatusAssembly.assemble(snapshot), snapshot.units());
  }

  /**
   * Returns what a switchover waits for, unless it takes so long that the user should see the
   * details.
   */
  public static Optional<StatusView.Concern> switchover(Snapshot snapshot, Instant now) {
    for (GenericKubernetesResource topology : snapshot.topologies()) {
      Instant began = Fields.time(Fields.at(topology, "status", "intent", "began"));
      if ("switchover".equals(Fields.at(topology, "status", "intent", "kind"))
          && began != null
          && began.plus(USUAL_SWITCHOVER).isAfter(now)) {
        return Optional.of(
            new StatusView.Concern(
                topology.getKind() + " " + topology.getMetadata().getName(),
                StatusView.Concern.WAITING,
                "%s is the primary".formatted(Fields.at(topology, "status", "intent", "target")),
                "A switchover is in progress.",
                began,
                Fields.time(Fields.at(topology, "status", "intent", "deadline")),
                "No action is needed. If it doesn't finish in time, the previous primary accepts writes again."));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> tail(
      UserCluster cluster, Unit unit, String container, int lines) {
    String path =
        ResourcePath.of(Pod.class)
            .object(unit.getMetadata().getNamespace(), unit.getMetadata().getName());
    GatewayResponse log =
        cluster.send(
            "GET",
            "%s/log?container=%s&tailLines=%d"
                .formatted(path, URLEncoder.encode(container, StandardCharsets.UTF_8), lines),
            "",
            "");
    boolean hasLiterals = RequestedSet.maySeeData(cluster, unit.getMetadata().getNamespace());
    return Optional.of(cluster.text(log))
        .filter(_ -> log.succeeded())
        .map(text ->
            hasLiterals
                ? text
                : text.lines()
                    .map(LogLine::of)
                    .map(ViewerLog::mask)
                    .collect(Collectors.joining("\n")));
  }

  /**
   * Says whether clients can write: yes, no or unknown. A primary that has a problem and few
   * replicas may be waiting for acknowledgements, and only its plugin knows that.
   */
  public static String writable(Snapshot snapshot, StatusView status) {
    StatusView.Subject set = status.subject();
    if (set.wasStopped() || snapshot.set().filter(StandbySwitchover::isStandby).isPresent()) {
      return "no";
    }
    if (status.units().stream().noneMatch(StatusView.UnitRow::ready)) {
      return Severity.hasWriter(status) ? "unknown" : "no";
    }
    // The set's condition follows that of its topology with a delay.
    if (set.ready() && status.topologies().stream().allMatch(StatusView.TopologyRow::ready)) {
      return "yes";
    }
    Optional<StatusView.ServiceRow> readWrite =
        status.services().stream()
            .filter(service -> service.name().equals(Names.readWriteService(set.name())))
            .findFirst();
    if (readWrite.isEmpty()) {
      return "unknown";
    }
    if (readWrite.get().endpoints().isEmpty()) {
      return "no";
    }
    boolean hasMajority = set.readyUnits() > set.wantedUnits() / 2;
    return snapshot.topologies().stream()
            .anyMatch(topology -> hasWorkingPrimary(topology, status, hasMajority))
        ? "yes"
        : "unknown";
  }

  private static boolean hasWorkingPrimary(
      GenericKubernetesResource topology, StatusView status, boolean hasMajority) {
    String primary = Fields.text(Fields.at(topology, "status", "source"));
    return status.units().stream().anyMatch(unit -> unit.name().equals(primary) && unit.ready())
        && Fields.at(topology, "status", "intent") == null
        && !"Unknown".equals(Fields.at(topology, "status", "topology", primary, "status"))
        && (hasMajority
            || Boolean.TRUE.equals(Fields.at(topology, "status", "topology", primary, "ready")));
  }
}
