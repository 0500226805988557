package io.upm.runtime.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.host.document.BackupStoreSettings;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.OperationRequest;
import io.upm.runtime.agent.OperationWatch;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.call.CallView.Blocker;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.CallPurpose;
import io.upm.runtime.kube.DeletedResources;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.ReconcileTrigger;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.SavedOutcome;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.kube.UpdateFilters;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.store.EncryptionKeyGuard;
import io.upm.runtime.store.StoreProtection;
import io.upm.runtime.topology.NodeFitness;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.unit.UnitIndex;
import io.upm.runtime.validation.ActionRules;
import io.upm.runtime.validation.DocumentedParameters;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles GrpcCalls: has the target Unit's agent run the action, one call per Unit at a time,
 * and copies the progress into the status. {@link DecideCall} has the rules, and {@link CallQueue}
 * the order.
 */
@ControllerConfiguration(
    name = "grpccall",
    fieldManager = "upm-grpccall",
    generationAwareEventProcessing = false,
    triggerReconcilerOnAllEvents = true)
public final class GrpcCallReconciler implements Reconciler<GrpcCall> {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcCallReconciler.class);

  /** A call is woken when it is next, so this only covers a missed event. */
  private static final Duration BACK_OF_QUEUE_RECHECK = Duration.ofMinutes(1);

  /** A call that starts later than this was queued. */
  private static final Duration PROMPT_START = Duration.ofSeconds(5);

  private final KubernetesClient client;
  private final RuntimeMetrics metrics;
  private final InstantSource clock;
  private final Agents agents;
  private final UnitIndex units;
  private final TopologyObjects topologies;
  private final OperationWatches watches;
  private final SecretKeys secrets;
  private final DisruptionGuard disruptionGuard;
  private final RecentResults<BackupStoreSpec> recentStores;
  private final StatusWriter<GrpcCallStatus, GrpcCall> statuses;
  private final ReconcileTrigger<GrpcCall> trigger = new ReconcileTrigger<>("grpccall-nudges");
  private volatile @Nullable CallQueue queue;
  private volatile boolean stopping;
  private volatile Function<String, Stream<Backup>> backupsIn = _ -> Stream.empty();

  /**
   * @param units who knows Units and what serves them
   * @param topologies who knows which of them have current data
   */
  public GrpcCallReconciler(
      ReconcilerEnvironment environment,
      Agents agents,
      UnitIndex units,
      TopologyObjects topologies) {
    this.client = environment.client();
    this.metrics = environment.metrics();
    this.clock = environment.clock();
    this.agents = agents;
    this.disruptionGuard = new DisruptionGuard(client);
    this.units = units;
    this.topologies = topologies;
    this.watches = new OperationWatches(agents, environment.clock());
    this.recentStores = new RecentResults<>(environment.clock(), SecretKeys.SHORT_TTL);
    this.secrets = new SecretKeys(environment.client());
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                GrpcCall::new,
                GrpcCallStatus::conditions,
                CallReport.eventConditions(),
                GrpcCallStatus::ended)
            .withOptimisticLock();
  }

  @Override
  public List<EventSource<?, GrpcCall>> prepareEventSources(EventSourceContext<GrpcCall> context) {
    queue = new CallQueue(context.getPrimaryCache(), this::isBlocked, this::isSent);
    agents.onChange(this::wakeNextCalls);
    return List.of(trigger.source());
  }

  @Override
  public UpdateControl<GrpcCall> reconcile(GrpcCall call, Context<GrpcCall> context) {
    return metrics.reconciliation(
        "GrpcCall", () -> ErrorBarrier.wrapErrors(call, () -> reconcileOnce(call, context)));
  }

  /** Whether an update needs a reconciliation. The end of a call lets the next one start. */
  public static boolean isRelevantUpdate(GrpcCall now, GrpcCall before) {
    return UpdateFilters.isMoreThanStatus(now, before) || hasEnded(now) != hasEnded(before);
  }

  private static boolean hasEnded(GrpcCall call) {
    return call.getStatus() != null && call.getStatus().ended();
  }

  /** Sets where a namespace's Backups are found. Must be called before the informers start. */
  public void setBackupLookup(Function<String, Stream<Backup>> lookup) {
    backupsIn = lookup;
  }

  /** Must be called before the informers stop. */
  public void stop() {
    stopping = true;
  }

  @Override
  public ErrorStatusUpdateControl<GrpcCall> updateErrorStatus(
      GrpcCall call, Context<GrpcCall> context, Exception failure) {
    return DeletedResources.errorControl(call, failure);
  }

  private UpdateControl<GrpcCall> reconcileOnce(GrpcCall call, Context<GrpcCall> context) {
    if (context.isPrimaryResourceDeleted()) {
      trigger.retriggerIfRecreated(call, context);
    }
    if (context.isPrimaryResourceDeleted()
        || call.getMetadata().getDeletionTimestamp() != null
        || call.getSpec() == null) {
      forget(call);
      return UpdateControl.noUpdate();
    }
    if (LegacyOperator.hasStarted(call)
        || units.find(CallQueue.unitOf(call)).filter(LegacyOperator::manages).isPresent()) {
      return UpdateControl.noUpdate();
    }
    if (RecreatedCalls.isObsolete(call)) {
      LOG.info("deleting {}: it was restored without its owner", call.getMetadata().getName());
      client.resource(call).delete();
      return UpdateControl.noUpdate();
    }
    Optional<GrpcCallStatus> restored = RecreatedCalls.restoredStatus(call, clock.instant());
    if (restored.isPresent()) {
      return statuses.write(call, restored.get(), Optional.of(DecideCall.RETRY_DELAY));
    }
    return decideAndAct(call);
  }

  private UpdateControl<GrpcCall> decideAndAct(GrpcCall call) {
    CallView view = observe(call);
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    CallDecision decision = DecideCall.decide(view);
    GrpcCallStatus status = CallReport.status(view, decision);
    // No action starts before a copy of its call would be recognized.
    GrpcCall saved =
        RecreatedCalls.isInternal(call)
            ? call
            : SavedOutcome.save(client, call, Optional.of(status).filter(GrpcCallStatus::ended));
    act(view, decision);
    if (decision.step() == CallDecision.Step.DELETE) {
      return UpdateControl.noUpdate();
    }
    disruptionGuard.update(call, status, view.now());
    Optional<Duration> recheck =
        status.phase() == GrpcCallStatus.Phase.RUNNING
            ? decision
                .recheck()
                .filter(due -> due.compareTo(DisruptionGuard.LONG_CALL) < 0)
                .or(() -> Optional.of(DisruptionGuard.LONG_CALL))
            : decision.recheck();
    boolean starts = !CallQueue.isRunning(call) && status.phase() == GrpcCallStatus.Phase.RUNNING;
    return decision.attempt() == view.attempt() && !(starts && isStartAwaited(call, view.now()))
        ? statuses.write(saved, status, recheck)
        : statuses.writeImmediately(saved, status, recheck);
  }

  /**
   * A topology cancels the calls of earlier epochs that don't seem to have started. A switchover
   * waits for a running call, and assumes only of a new one that it runs.
   */
  private static boolean isStartAwaited(GrpcCall call, Instant now) {
    return switch (CallPurpose.of(call)) {
      case TOPOLOGY -> true;
      case OTHER ->
          Instant.parse(call.getMetadata().getCreationTimestamp()).plus(PROMPT_START).isBefore(now);
      case DECLARATION, HOUSEKEEPING -> false;
    };
  }

  private void forget(GrpcCall call) {
    watches.forget(operation(call));
    disruptionGuard.release(call, clock.instant());
    wakeNextCalls(CallQueue.unitOf(call));
  }

  private CallView observe(GrpcCall call) {
    UnitKey key = CallQueue.unitOf(call);
    Optional<Unit> unit = units.find(key);
    Optional<Engine> engine = unit.flatMap(units::engine);
    boolean connected = agents.view(key).filter(AgentView::connected).isPresent();
    boolean pending = !hasEnded(call);
    return new CallView(
        call,
        pending ? problems(call, unit, engine) : List.of(),
        pending ? findBlocker(call, unit, engine, connected) : Optional.empty(),
        connected,
        watches.snapshot(operation(call)),
        clock.instant());
  }

  private List<Problem> problems(GrpcCall call, Optional<Unit> unit, Optional<Engine> engine) {
    GrpcCallSpec spec = call.getSpec();
    Optional<String> type = unit.flatMap(EngineContainer::of).map(EngineContainer::type);
    if (type.filter(is -> !is.equals(spec.type())).isPresent()) {
      return List.of(
          new Problem(
              "spec.type",
              spec.type(),
              "\"%s\", the type of Unit %s".formatted(type.get(), spec.targetUnit())));
    }
    if (engine.isEmpty()) {
      return List.of();
    }
    return store(call)
        .flatMap(store ->
            StoreCalls.checkEncryption(
                    "spec.store",
                    String.valueOf(spec.store()),
                    store,
                    engine.get().actionParameters(spec.action()))
                .or(() -> StoreCalls.checkAsOf(String.valueOf(spec.store()), store, engine.get())))
        .or(() ->
            CallRules.checkStop(
                spec,
                unit.orElseThrow(),
                engine.get(),
                () -> units.in(call.getMetadata().getNamespace())))
        .map(List::of)
        .orElseGet(() -> ActionRules.check(engine.get(), spec));
  }

  /** Reads the call's BackupStore. A running call no longer needs it. */
  private Optional<BackupStoreSpec> store(GrpcCall call) {
    return Optional.ofNullable(call.getSpec().store())
        .filter(_ -> !CallQueue.isRunning(call))
        .map(name ->
            client
                .resources(BackupStore.class)
                .inNamespace(call.getMetadata().getNamespace())
                .withName(name)
                .get())
        .map(found -> StoreProtection.effectiveSpec(client, found));
  }

  private Optional<Blocker> findBlocker(
      GrpcCall call, Optional<Unit> unit, Optional<Engine> engine, boolean connected) {
    GrpcCallSpec spec = call.getSpec();
    if (unit.isEmpty()) {
      return blockedBy("there is a Unit %s".formatted(spec.targetUnit()), "kubectl get units");
    }
    if (engine.isEmpty()) {
      return blockedBy("there is a plugin for \"%s\"".formatted(spec.type()), "upm plugin list");
    }
    CallQueue known = queue;
    Optional<CallQueue.Wait> wait = known == null ? Optional.empty() : known.waitOf(call);
    if (wait.isPresent()) {
      return Optional.of(queueBlocker(call, wait.get()));
    }
    if (!connected) {
      return blockedBy(
          "the agent of Unit %s is connected".formatted(spec.targetUnit()),
          "kubectl get unit %s".formatted(spec.targetUnit()));
    }
    if (lacksCurrentData(call)) {
      return blockedBy(
          "Unit %s is the primary, or a healthy replica that is not fenced and doesn't lag"
              .formatted(spec.targetUnit()),
          "to give up: kubectl patch grpccall %s -n %s --type merge --patch '{\"spec\":{\"cancel\":true}}'"
              .formatted(call.getMetadata().getName(), call.getMetadata().getNamespace()));
    }
    return missingReference(call);
  }

  /** If all queued calls named the running one, each end would change all their statuses. */
  private static Blocker queueBlocker(GrpcCall call, CallQueue.Wait wait) {
    return wait.atFront()
        ? new Blocker(
            "GrpcCall %s has ended: a Unit runs one call at a time"
                .formatted(wait.blocker().getMetadata().getName()),
            "")
        : new Blocker(
            "the calls before it on Unit %s have ended: a Unit runs one call at a time"
                .formatted(call.getSpec().targetUnit()),
            "",
            BACK_OF_QUEUE_RECHECK);
  }

  private boolean isSent(GrpcCall call) {
    return watches
        .snapshot(operation(call))
        .filter(snapshot -> snapshot.watch().end() == OperationWatch.StopReason.NONE)
        .isPresent();
  }

  private boolean lacksCurrentData(GrpcCall call) {
    UnitKey unit = CallQueue.unitOf(call);
    return CallQueue.needsCurrentData(call)
        && !CallQueue.isRunning(call)
        && topologies.fitness(unit.namespace()).get(unit.name()) == NodeFitness.UNFIT;
  }

  /** Uses a cache. The Secret is read again when the call starts. */
  private Optional<Blocker> missingReference(GrpcCall call) {
    String namespace = call.getMetadata().getNamespace();
    GrpcCallSpec spec = call.getSpec();
    // Each queued call checks all calls before it.
    Optional<BackupStoreSpec> store = recentStores.find(call, spec);
    if (store.isEmpty()) {
      store = store(call);
      store.ifPresent(found -> recentStores.put(call, spec, found));
    }
    Optional<String> storeSecret = store.flatMap(BackupStoreSpec::secretName);
    if (spec.store() != null && store.isEmpty() && !CallQueue.isRunning(call)) {
      return blockedBy("there is a BackupStore %s".formatted(spec.store()), "create it");
    }
    return spec.secretName()
        .or(() -> storeSecret)
        .filter(name -> secrets.of(namespace, name, SecretKeys.LONG_TTL).isEmpty())
        .flatMap(name -> blockedBy("there is a Secret %s".formatted(name), "create it"));
  }

  /**
   * Returns whether the agent has deferred the call, for example until the engine runs, or the call
   * lacks current data, its store or its Secret.
   */
  private boolean isBlocked(GrpcCall call) {
    boolean deferred =
        watches
            .snapshot(operation(call))
            .filter(snapshot -> snapshot.watch().end() == OperationWatch.StopReason.DEFERRED)
            .isPresent();
    return deferred || lacksCurrentData(call) || missingReference(call).isPresent();
  }

  private static Optional<Blocker> blockedBy(String predicate, String unblock) {
    return Optional.of(new Blocker(predicate, unblock));
  }

  private Optional<Secret> secret(GrpcCall call, String name) {
    return Optional.ofNullable(
        client.secrets().inNamespace(call.getMetadata().getNamespace()).withName(name).get());
  }

  private void act(CallView view, CallDecision decision) {
    GrpcCall call = view.call();
    if (view.attempt() > 1) {
      watches.forget(CallView.operation(call, view.attempt() - 1));
    }
    switch (decision.step()) {
      case BEGIN -> startWatch(view, false);
      case FOLLOW -> startWatch(view, true);
      case CANCEL -> watches.cancel(view.operation());
      case FORGET -> {
        watches.forget(view.operation());
        wakeNextCalls(CallQueue.unitOf(call));
      }
      case DELETE -> {
        if (RecreatedCalls.mustBeKept(
            call, units.find(CallQueue.unitOf(call)).flatMap(units::engine))) {
          forget(call);
        } else {
          LOG.info("deleting {}: its time to live has expired", call.getMetadata().getName());
          client.resource(call).delete();
        }
      }
      case NONE -> {
        // The call is running or waiting.
      }
    }
  }

  private void startWatch(CallView view, boolean begun) {
    GrpcCall call = view.call();
    Optional<Engine> engine = units.find(CallQueue.unitOf(call)).flatMap(units::engine);
    Optional<BackupStoreSpec> store = begun ? Optional.empty() : store(call);
    GrpcCallSpec spec = begun ? call.getSpec() : withStoreResolved(call, store, engine);
    JsonNode parameters =
        engine
            .map(one ->
                DocumentedParameters.translate(
                    spec.parameterTree(), one.actionParameters(spec.action())))
            .orElseGet(spec::parameterTree);
    Optional<Secret> keys =
        begun ? Optional.empty() : spec.secretName().flatMap(name -> secret(call, name));
    keys.filter(_ -> EncryptionKeyGuard.encrypts(spec))
        .ifPresent(secret -> EncryptionKeyGuard.markUsed(client, secret));
    Map<String, ByteString> secrets =
        keys.stream()
            .flatMap(secret -> secret.getData().entrySet().stream())
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey,
                    one -> ByteString.copyFrom(Base64.getDecoder().decode(one.getValue()))));
    watches.start(
        CallQueue.unitOf(call),
        new OperationRequest(
            view.operation(),
            call.getSpec().action(),
            parameters.toString(),
            begun ? secrets : withHostValues(secrets, call, store),
            call.getSpec().stopsEngine(),
            begun),
        () -> trigger.requestReconcile(call));
  }

  /** Agents of every version pass secrets on, and no key of a Secret has a colon. */
  private Map<String, ByteString> withHostValues(
      Map<String, ByteString> secrets, GrpcCall call, Optional<BackupStoreSpec> store) {
    var all = new HashMap<>(secrets);
    Optional.ofNullable(call.getMetadata().getAnnotations().get(Names.ANNOTATION_DEFINITION))
        .ifPresent(text -> all.put(BackupDescriptor.DEFINITION, ByteString.copyFromUtf8(text)));
    store
        .flatMap(BackupStoreSpec::agentOptions)
        .ifPresent(text -> all.put(BackupStoreSettings.SECRET_KEY, ByteString.copyFromUtf8(text)));
    StoreCalls.authenticationFlags(
            call.getSpec(), store, backupsIn.apply(call.getMetadata().getNamespace()))
        .forEach(flag -> all.put(flag, ByteString.copyFromUtf8("true")));
    return all;
  }

  private GrpcCallSpec withStoreResolved(
      GrpcCall call, Optional<BackupStoreSpec> found, Optional<Engine> engine) {
    GrpcCallSpec spec = call.getSpec();
    if (spec.store() == null) {
      return spec;
    }
    // Without its store, an action would look for the bucket in Amazon S3.
    BackupStoreSpec store =
        found.orElseThrow(
            () -> new IllegalStateException("BackupStore %s was deleted".formatted(spec.store())));
    return StoreCalls.resolve(spec, store, engine.orElseThrow().actionParameters(spec.action()));
  }

  private void wakeNextCalls(UnitKey unit) {
    CallQueue known = queue;
    if (known != null) {
      known.toWake(unit).forEach(trigger::requestReconcile);
    }
  }

  private static String operation(GrpcCall call) {
    return CallView.operation(call, CallView.attempt(call));
  }
}
