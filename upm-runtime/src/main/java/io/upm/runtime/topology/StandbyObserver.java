package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbyCodec;
import io.upm.runtime.topology.catalog.TopologyKind;
import io.upm.runtime.topology.standby.DecideSource;
import io.upm.runtime.topology.standby.DecideStandby;
import io.upm.runtime.topology.standby.LateUnits;
import io.upm.runtime.topology.standby.StandbyMemory;
import io.upm.runtime.topology.standby.StandbyNode;
import io.upm.runtime.topology.standby.StandbyPasswords;
import io.upm.runtime.topology.standby.StandbyReport;
import io.upm.runtime.topology.standby.StandbyRole;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the runtime's side of the {@link StandbyProtocol} for one topology object. */
final class StandbyObserver {
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(3);

  /** The node of an unreachable primary may be lost, and clients wait for the failover. */
  private static final Duration FAILOVER_POLL_TIMEOUT = Duration.ofMillis(500);

  /** The agents withdraw their request to take over unless they are polled. */
  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(StandbyObserver.class);

  private final TopologyDependencies dependencies;
  private boolean isChanging;
  private boolean isRequesting;
  private LateUnits lateUnits = LateUnits.NONE;

  StandbyObserver(TopologyDependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** Shortens the delay until the next observation while the set's role may change. */
  Duration limitDelay(Duration planned) {
    if (isChanging) {
      return RequeuePolicy.min(planned, RequeuePolicy.OPERATION_INTERVAL);
    }
    return isRequesting ? RequeuePolicy.min(planned, REQUEST_INTERVAL) : planned;
  }

  /**
   * Whether the plugin's manager must not be asked, because the set is a standby or has just become
   * one.
   */
  boolean replacesManager(ReconcileContext context) {
    var state = new StandbyMemory(context.memory());
    return state.isStandby() || DecideSource.handover(state, demotion(context)).isPresent();
  }

  /** Polls the agents of a standby, and decides. */
  ReconcileResult observe(ReconcileContext context, Record spec, ObservedNodes nodes) {
    TopologyResource object = context.object();
    var state = new StandbyMemory(context.memory());

    boolean isActive = object.pauseAnnotation().isEmpty() && state.isStandby();
    Optional<Long> forcedEpoch =
        Optional.ofNullable(object.raw().getMetadata().getAnnotations())
            .map(all -> all.get(Names.ANNOTATION_PROMOTE_STANDBY))
            .map(String::strip)
            .filter(epoch -> isActive && epoch.matches("\\d{1,18}"))
            .map(Long::valueOf);
    var request =
        new RuntimePoll(
            isActive && object.ready(), forcedEpoch, /* primaryEpoch= */ 0, state.handover());
    Map<String, Reading<StandbyNode>> readings =
        nodes.readAll(POLL_TIMEOUT, node -> poll(nodes, node, request));
    var standby =
        new DecideStandby(
            object.namespace(),
            state,
            readings.values().stream().flatMap(reading -> reading.value().stream()).toList(),
            nodes.now());
    if (forcedEpoch.isPresent() && standby.isPromotionRefused()) {
      withdrawPromotion(context);
    }
    var report = new StandbyReport(standby, readings, object.name());
    if (isActive) {
      context.topology().credentials(spec).stream()
          .findFirst()
          .ifPresent(credential ->
              new StandbyPasswords(dependencies.client(), object.namespace())
                  .adopt(credential.secret(), standby.units()));
    }
    if (readings.keySet().stream()
        .allMatch(unit -> dependencies.caches().isStopped(object.namespace(), unit))) {
      dependencies.meters().forgetStandby(object.key());
    } else {
      dependencies
          .meters()
          .recordStandby(object.key(), report.currentUntil(), dependencies.clock());
    }
    dependencies
        .meters()
        .recordRefusal(
            object.key(),
            standby.units().stream().anyMatch(unit -> unit.reply().refusal().isPresent()));
    isChanging = standby.isChanging();
    isRequesting = standby.isPromotionRequested() || standby.isDetaching();
    return new ReconcileResult(
        spec,
        nodes,
        report.report(),
        state.isStandby()
            ? standby.decide()
            : DecideSource.handover(state, demotion(context)).orElseGet(Decision.Nothing::new),
        context.topology().services(spec).forStandby(),
        /* switchingOver= */ false,
        List.of(
            StandbyRole.of(context.memory(), object.status())
                .condition()
                .filter(_ -> standby.units().isEmpty())
                .orElseGet(report::condition)));
  }

  /** The agents keep refusing, so a failure is retried. */
  private void withdrawPromotion(ReconcileContext context) {
    TopologyResource object = context.object();
    try {
      dependencies
          .client()
          .genericKubernetesResources(TopologyKind.context(context.topology().kind()))
          .inNamespace(object.namespace())
          .withName(object.name())
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"annotations\":{\"%s\":null}}}"
                  .formatted(Names.ANNOTATION_PROMOTE_STANDBY));
      LOG.info("The promotion of {} is withdrawn, because its units refuse it.", object.key());
    } catch (KubernetesClientException e) {
      LOG.warn("The refused promotion of {} can't be withdrawn: {}", object.key(), e.getMessage());
    }
  }

  /** Amends what the plugin's manager has decided for a set that isn't a standby. */
  ReconcileResult amend(ReconcileContext context, ReconcileResult planned) {
    var state = new StandbyMemory(context.memory());
    isChanging = state.isDemoting();
    isRequesting = false;
    if (!isChanging && !context.topology().supportsStandby()) {
      return planned;
    }
    dependencies.meters().forgetStandby(context.object().key());
    List<StandbyNode> units =
        StandbyNode.fromFacts(planned.nodes().all()).stream()
            .map(unit ->
                unit.hasMissedPromotion(state)
                    ? pollAsPrimary(unit.name(), state, planned.nodes(), POLL_TIMEOUT).orElse(unit)
                    : unit)
            .toList();
    Instant now = planned.nodes().now();
    lateUnits = lateUnits.update(state, units, now);
    Optional<Decision> delay = lateUnits.delay(planned.decision(), now);
    isChanging |= delay.isPresent();
    var source = new DecideSource(state, planned.nodes().all(), planned.report(), now);
    Decision decision = source.decide(delay.orElse(planned.decision()), demotion(context));
    Optional<String> primary = source.primaryToConfirm(decision);
    if (primary.isPresent()) {
      Set<String> unreachable = planned.nodes().unreachable();
      Duration timeout = unreachable.contains(primary.get()) ? FAILOVER_POLL_TIMEOUT : POLL_TIMEOUT;
      decision =
          source.confirm(
              decision, pollAsPrimary(primary.get(), state, planned.nodes(), timeout), unreachable);
      isChanging |= decision instanceof Decision.WaitFor;
    }
    dependencies.meters().recordRefusal(context.object().key(), source.refusal().isPresent());
    boolean isOverruled = !decision.equals(planned.decision());
    return new ReconcileResult(
        planned.spec(),
        planned.nodes(),
        planned.report(),
        decision,
        planned.services(),
        planned.switchingOver() && !isOverruled,
        Stream.concat(source.condition().stream(), planned.conditions().stream()).toList());
  }

  /**
   * Polls a unit of a set that is the primary, which releases a late one. Returns its answer, which
   * is newer than its last probe.
   */
  private static Optional<StandbyNode> pollAsPrimary(
      String unit, StandbyMemory state, ObservedNodes nodes, Duration timeout) {
    try {
      return Optional.of(
          nodes.on(
              unit, timeout, node -> poll(nodes, node, RuntimePoll.promotedAt(state.epoch()))));
    } catch (PluginException e) {
      LOG.debug("The next reconciliation polls {} again: {}", unit, e.getMessage());
      return Optional.empty();
    }
  }

  private Optional<GrpcCallStatus> demotion(ReconcileContext context) {
    var state = new StandbyMemory(context.memory());
    if (!state.isDemoting()) {
      return Optional.empty();
    }
    // The position that an earlier attempt has reported is outdated, so only this name counts.
    String name =
        new NodeCalls(context.object().raw(), context.memory().epoch())
            .name(DecideSource.demotion(state));
    return dependencies.caches().calls(context.object().raw()).stream()
        .filter(call -> call.getMetadata().getName().equals(name))
        .findFirst()
        .map(GrpcCall::getStatus);
  }

  private static StandbyNode poll(ObservedNodes nodes, Node node, RuntimePoll request) {
    return new StandbyNode(
        node.name(),
        StandbyCodec.decodeReply(nodes.control(node, StandbyCodec.encodePoll(request))));
  }
}
