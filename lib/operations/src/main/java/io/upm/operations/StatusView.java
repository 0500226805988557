package io.upm.operations;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.upm.api.ConditionTypes;
import io.upm.api.Reasons;
import io.upm.operations.catalog.RecoveryWindow;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code upm status} before it is rendered. It is also the output of {@code -o json}
 * and {@code -o yaml}.
 *
 * @param subject the requested object
 * @param units one row for each unit, and for each topology node that is not a unit
 * @param topologies the replication or cluster objects of the units
 * @param services the Services that clients connect to
 * @param declared its Databases and DatabaseUsers
 * @param calls pending and running GrpcCalls, oldest first
 * @param backups the latest backups, newest first
 * @param concerns the problems; empty if there are none
 * @param warnings what is valid but may be unintended; it doesn't affect the exit code
 * @param warningRemedies the remedies of each warning, in the same order
 * @param connectionSecrets the names of the Secrets for applications, the administrator's first
 * @param proxy the status of the proxy from {@code spec.proxy}; null for none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StatusView(
    Subject subject,
    List<UnitRow> units,
    List<TopologyRow> topologies,
    List<ServiceRow> services,
    List<DeclaredRow> declared,
    List<CallRow> calls,
    List<BackupRow> backups,
    List<Concern> concerns,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<List<StatusRemedy>> warningRemedies,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> connectionSecrets,
    @Nullable RecoveryWindow recoveryWindow,
    @Nullable StatusView proxy) {

  /**
   * @param engine the value of {@code spec.type}; empty for a topology without a UnitSet
   * @param version the value of {@code spec.version} or its default, which an overridden image may
   *     not match
   * @param mode the replication or cluster mode; empty for none
   * @param paused whether spec changes are paused
   * @param stopped {@code Stopped}, {@code Hibernating} or {@code Hibernated} if the user stopped
   *     the whole set; otherwise empty
   * @param movedTo {@code CLUSTER/PROJECT} if the set is the source of a move; otherwise empty
   * @param runningVersion the versions that the servers report, separated by commas; empty if
   *     unknown
   */
  public record Subject(
      String kind,
      String namespace,
      String name,
      boolean ready,
      String engine,
      String version,
      String mode,
      int wantedUnits,
      int readyUnits,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean paused,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String stopped,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String movedTo,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String runningVersion) {
    public boolean wasStopped() {
      return !stopped.isEmpty();
    }
  }

  /**
   * @param role the observed role; empty if it has none
   * @param state why it is not ready; empty if it is
   * @param lagSeconds the replication lag; null if unknown or not applicable
   * @param position the GTID set, LSN or offset; empty if unknown
   * @param node the Kubernetes node, or the address of a server outside Kubernetes
   * @param plugin id and version of the plugin that its agent uses; empty if unknown
   * @param restarts the restart count of its containers
   * @param engineStarts how often the engine has started since its container did; null if unknown
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record UnitRow(
      String name,
      String role,
      boolean ready,
      String state,
      @Nullable Long lagSeconds,
      String position,
      String node,
      String address,
      String agentVersion,
      String plugin,
      int restarts,
      @Nullable Integer engineStarts,
      List<VolumeRow> volumes) {
    public UnitRow {
      volumes = List.copyOf(volumes);
    }
  }

  /**
   * @param size a Kubernetes quantity, such as {@code 2Gi}
   * @param phase the PVC's phase, such as {@code Bound}
   */
  public record VolumeRow(String name, String size, String phase) {}

  /**
   * @param source the primary; empty for none
   * @param message the topology's status message
   */
  public record TopologyRow(
      String kind, String name, boolean ready, String source, String message) {}

  /**
   * @param address the address inside the cluster, such as {@code 10.0.0.1:3306}, followed by the
   *     node port, the TLS port and the external address if there are any
   * @param dnsAddress the same with the DNS name instead of the cluster IP
   * @param unit the unit of a per-unit Service; otherwise empty
   * @param endpoints the names of its current ready endpoints
   */
  public record ServiceRow(
      String name,
      String type,
      String address,
      String dnsAddress,
      String unit,
      List<String> endpoints) {
    public ServiceRow {
      endpoints = List.copyOf(endpoints);
    }
  }

  /**
   * @param inEngine its name in the engine
   * @param ready whether the engine matches the declaration
   */
  public record DeclaredRow(String kind, String name, String inEngine, boolean ready) {}

  /**
   * @param running false while the call is pending
   * @param percent its progress; null if unknown
   * @param secondsLeft the estimated remaining time; null if unknown
   * @param message the current step
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record CallRow(
      String name,
      String unit,
      String action,
      boolean running,
      @Nullable Integer percent,
      @Nullable Long secondsLeft,
      String message) {}

  /**
   * @param unit the unit that took the backup; empty if not chosen yet
   * @param ended when it ended; null if it hasn't
   * @param storedBytes the stored size; null if unknown
   * @param verified whether a test restore succeeded; empty if unknown
   * @param location where it is stored; empty if it isn't
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record BackupRow(
      String name,
      String unit,
      String phase,
      @Nullable Instant ended,
      @Nullable Long storedBytes,
      String verified,
      String location) {}

  /**
   * A problem, with a hint on how to fix it.
   *
   * @param about kind and name of the object
   * @param condition type and status of the condition; {@link #WAITING} if the object is waiting;
   *     otherwise empty
   * @param reason the condition's reason, or the awaited state; otherwise empty
   * @param message the description
   * @param since when it began; null if unknown
   * @param deadline when the wait times out; null if it doesn't
   * @param advice the hint
   * @param node the affected topology node; null if the problem concerns the whole object
   * @param remedies what the hint suggests, for programs
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Concern(
      String about,
      String condition,
      String reason,
      String message,
      @Nullable Instant since,
      @Nullable Instant deadline,
      String advice,
      @Nullable String node,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<StatusRemedy> remedies) {

    public static final String WAITING = "waiting";

    /** Creates a problem of a whole object. */
    public Concern(
        String about,
        String condition,
        String reason,
        String message,
        @Nullable Instant since,
        @Nullable Instant deadline,
        String advice) {
      this(about, condition, reason, message, since, deadline, advice, null, List.of());
    }

    public static Concern ofNode(String topology, String node, String problem, String advice) {
      return new Concern(
          aboutNode(topology, node), "", "", problem, null, null, advice, node, List.of());
    }

    private static String aboutNode(String topology, String node) {
      return topology + ", server " + node;
    }

    /** Whether it is about this object, or about one of the object's nodes. */
    public boolean belongsTo(String object) {
      return about.equals(node == null ? object : aboutNode(object, node));
    }

    public Concern withAdvice(String other) {
      return new Concern(about, condition, reason, message, since, deadline, other, node, remedies);
    }

    public Concern withMessage(String other) {
      return new Concern(about, condition, reason, other, since, deadline, advice, node, remedies);
    }

    public Concern withRemedies(List<StatusRemedy> others) {
      return new Concern(
          about, condition, reason, message, since, deadline, advice, node, List.copyOf(others));
    }
  }

  public StatusView {
    units = List.copyOf(units);
    declared = List.copyOf(declared);
    calls = List.copyOf(calls);
    backups = List.copyOf(backups);
    topologies = List.copyOf(topologies);
    services = List.copyOf(services);
    concerns = List.copyOf(concerns);
    warnings = List.copyOf(warnings);
    warningRemedies = List.copyOf(warningRemedies);
    connectionSecrets = List.copyOf(connectionSecrets);
  }

  public StatusView withConcerns(List<Concern> others) {
    return new StatusView(
        subject,
        units,
        topologies,
        services,
        declared,
        calls,
        backups,
        others,
        warnings,
        warningRemedies,
        connectionSecrets,
        recoveryWindow,
        proxy);
  }

  /** Adds the proxy's status. A proxy whose database is stopped has no problem: it has no work. */
  public StatusView withProxy(StatusView given) {
    StatusView view = subject.wasStopped() ? given.withConcerns(List.of()) : given;
    return new StatusView(
        subject,
        units,
        topologies,
        services,
        declared,
        calls,
        backups,
        concerns,
        warnings,
        warningRemedies,
        connectionSecrets,
        recoveryWindow,
        view);
  }

  /** Whether the object and its proxy are ready and have no problems. */
  public boolean healthy() {
    return subject.ready() && concerns.isEmpty() && (proxy == null || proxy.healthy());
  }

  /**
   * Whether it is ready and has no problems except its engine's warnings and choices that the user
   * has yet to state. Those concern settings, so waiting doesn't clear them.
   */
  public boolean readyDespiteWarnings() {
    return subject.ready()
        && (proxy == null || proxy.readyDespiteWarnings())
        && concerns.stream()
            .allMatch(one ->
                one.condition().equals(ConditionTypes.HEALTHY + "=False")
                    || one.reason().equals(Reasons.NOT_CHOSEN));
  }
}
