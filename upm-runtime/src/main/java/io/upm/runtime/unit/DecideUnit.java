package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import io.upm.runtime.agent.AgentTarget;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.DesiredAgent;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.unit.UnitDecision.Attachment;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.UnitDecision.RestoreStep;
import io.upm.runtime.unit.pod.InheritedMetadata;
import io.upm.runtime.unit.pod.PodResources;
import io.upm.spi.Problem;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides what to do for a Unit. Has no side effects. The rules:
 *
 * <ol>
 *   <li>{@link DecidePod} decides about the Pod.
 *   <li>While the Pod is from an older template, its agent keeps the settings that belong to that
 *       Pod.
 *   <li>The engine is configured for the resources that its container has, not for those in its
 *       template.
 *   <li>An invalid spec or a missing plugin changes nothing that is running. A lost Pod is
 *       recreated without the plugin if it has a {@link PodRecipe}.
 *   <li>In maintenance, nothing is changed at all.
 * </ol>
 */
public final class DecideUnit {
  /** The field manager for a Unit's children and its Pod's labels. */
  static final String FIELD_MANAGER = "upm-unit";

  /** A change of a Backup or of another Unit triggers no reconciliation of a Unit. */
  private static final Duration DATA_POLL_INTERVAL = Duration.ofSeconds(5);

  private final UnitView view;
  private final Unit unit;

  private DecideUnit(UnitView view) {
    this.view = view;
    this.unit = view.unit();
  }

  public static UnitDecision decide(UnitView view) {
    return new DecideUnit(view).decide();
  }

  private UnitDecision decide() {
    if (isInMaintenance(unit)) {
      return onMaintenance();
    }
    Optional<EngineContainer> container = EngineContainer.of(unit);
    if (container.isEmpty()) {
      return onInvalidSpec(List.of(UnitRules.noContainer()));
    }
    if (view.engine().isEmpty()) {
      return onMissingPlugin(container.get());
    }
    return switch (UnitRules.validate(unit, container.get(), view.engine().get(), view.sources())) {
      case UnitRules.Verdict.Invalid invalid -> onInvalidSpec(invalid.problems());
      case UnitRules.Verdict.Valid valid -> onValidSpec(valid);
    };
  }

  /** Whether the user has asked UPM not to change the Unit. */
  static boolean isInMaintenance(Unit unit) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    return Boolean.TRUE.equals(unit.getSpec().maintenance())
        || (annotations != null && "true".equals(annotations.get(Names.ANNOTATION_MAINTENANCE)));
  }

  private UnitDecision onMaintenance() {
    var awaited =
        new Awaited(
            "the Unit is in maintenance, so nothing is created, changed or replaced",
            "set spec.maintenance to false, and remove the annotation "
                + Names.ANNOTATION_MAINTENANCE);
    return changeNothing(
        List.of(), "no Pod is created: the Unit is in maintenance", Optional.of(awaited));
  }

  /** Creates and changes nothing. A running engine keeps its configuration. */
  private UnitDecision onInvalidSpec(List<Problem> problems) {
    return changeNothing(problems, "no Pod is created: the spec is invalid", Optional.empty());
  }

  private UnitDecision onMissingPlugin(EngineContainer container) {
    Optional<InstanceDocument> document = UnitDocuments.stored(view);
    Optional<PodRecipe> recipe = PodRecipe.findUsable(view);
    if (document.isEmpty()
        || recipe.isEmpty()
        || pod().filter(pod -> !DecidePod.isCurrent(unit, pod)).isPresent()) {
      return changeNothing(
          List.of(), "no Pod is created: no plugin for this engine is installed", Optional.empty());
    }
    DecidePod.Verdict verdict = DecidePod.decide(view, container, recipe.get());
    PodStep step =
        verdict.step() instanceof PodStep.Create create
            ? new PodStep.Create(
                create
                    .pod()
                    .edit()
                    .editMetadata()
                    .addToLabels(recipe.get().labels())
                    .endMetadata()
                    .build())
            : verdict.step();
    UnitDecision decision =
        UnitDecision.hold(
            List.of(),
            step,
            attachment(document.get(), step, new Extras(Optional.empty(), /* restart= */ false)),
            verdict.awaited());
    return verdict.recheck().map(decision::withRecheckWithin).orElse(decision);
  }

  private UnitDecision changeNothing(
      List<Problem> problems, String reason, Optional<Awaited> awaited) {
    PodStep step =
        pod()
            .<PodStep>map(
                pod -> new PodStep.Keep(pod, Optional.empty(), DecidePod.isCurrent(unit, pod)))
            .orElseGet(() -> new PodStep.Wait(reason));
    Optional<Engine> engine = awaited.isPresent() ? Optional.empty() : view.engine();
    return UnitDecision.hold(
        problems,
        step,
        UnitDocuments.stored(view)
            .flatMap(document -> attachment(document, step, new Extras(engine, false))),
        awaited);
  }

  private UnitDecision onValidSpec(UnitRules.Verdict.Valid valid) {
    boolean hadData = LostData.mustNotStartEmpty(view, valid);
    Optional<Awaited> snapshot = VolumeOrigin.awaited(view, valid.subject().engine(), hadData);
    if (snapshot.isPresent()) {
      return changeNothing(List.of(), "no Pod is created: " + snapshot.get().predicate(), snapshot)
          .withRecheckWithin(DATA_POLL_INTERVAL);
    }
    var origin = VolumeOrigin.of(view, valid.subject().engine(), hadData);
    DecidePod.Verdict verdict =
        DecidePod.decide(view, valid.subject().container(), PodRecipe.of(view, valid.subject()));
    Optional<InstanceDocument> stored = UnitDocuments.stored(view);
    InstanceDocument desired = desiredDocument(valid, verdict.step(), stored);
    InstanceDocument document =
        UnitDocuments.withRevision(
            origin.addTo(hadData ? desired.awaitingRestore() : desired),
            hadData,
            stored,
            agentRevision(),
            view.now().getEpochSecond());
    Optional<RestoreStep> restore = RestoreCalls.decide(view, valid.subject().engine(), hadData);
    ConfigMap configMap = configMap(document);
    if (desired.equals(valid.document().withLimits(desired.limits()))) {
      PodRecipe.record(view, valid.subject(), configMap);
    }
    return UnitDecision.apply(
        UnitIds.annotate(view, configMap),
        desiredClaims().stream().map(origin::addTo).toList(),
        verdict.step(),
        attachment(document, verdict.step(), new Extras(view.engine(), verdict.restart())),
        agentStep(verdict.step()),
        restore,
        verdict
            .awaited()
            .or(() -> restore.flatMap(RestoreStep::awaited))
            .or(() -> DelayedEviction.awaited(view)),
        Stream.of(
                verdict.recheck().or(() -> AgentState.remainingConnectTime(view)),
                restore
                    .filter(step ->
                        step instanceof RestoreStep.AwaitBackup
                            || step instanceof RestoreStep.AskUser)
                    .map(_ -> DATA_POLL_INTERVAL),
                DelayedEviction.recheck(view))
            .flatMap(Optional::stream)
            .min(Comparator.naturalOrder()));
  }

  /**
   * Ignores the PVCs that are about to be replaced. A hibernated Unit creates none, because no Pod
   * delays their deletion until the Unit is gone, and an empty one would be left behind.
   */
  private List<PersistentVolumeClaim> desiredClaims() {
    var live = new TreeMap<>(view.children().claims());
    live.keySet().removeAll(UnboundClaims.obsolete(view));
    return ClaimObjects.claims(unit, live, view.placement().notExpandableClaims().keySet()).stream()
        .filter(claim ->
            !unit.getSpec().hibernates()
                || view.children().claims().containsKey(claim.getMetadata().getName()))
        .map(claim -> UnitIds.annotate(view, VolumePolicy.withExpansions(view, claim)))
        .toList();
  }

  private InstanceDocument desiredDocument(
      UnitRules.Verdict.Valid valid, PodStep step, Optional<InstanceDocument> stored) {
    boolean podIsOutdated =
        switch (step) {
          case PodStep.Keep keep -> !keep.current();
          case PodStep.Delete delete -> !DecidePod.isCurrent(unit, delete.pod());
          case PodStep.Wait wait ->
              pod().filter(pod -> !DecidePod.isCurrent(unit, pod)).isPresent();
          case PodStep.Resize resize -> false;
          case PodStep.Create create -> false;
        };
    if (podIsOutdated && stored.isPresent()) {
      return UnitDocuments.forOutdatedPod(stored.get(), valid.document());
    }
    boolean podExists = !(step instanceof PodStep.Create);
    return pod()
        .filter(pod -> podExists && unit.getSpec().checkedUnit() == null)
        .map(pod -> PodResources.limits(pod, valid.subject().container().type()))
        .map(limits -> valid.document().withLimits(UnitDocuments.documentLimits(limits)))
        .orElse(valid.document());
  }

  private Optional<AgentStep> agentStep(PodStep step) {
    return step instanceof PodStep.Keep keep
        ? AgentUpgrade.decide(view, keep.pod())
        : Optional.empty();
  }

  /** What an agent gets in addition to its instance document. */
  private record Extras(Optional<Engine> engine, boolean restart) {}

  private Optional<Attachment> attachment(InstanceDocument document, PodStep step, Extras extras) {
    if (step instanceof PodStep.Create || step instanceof PodStep.Delete) {
      return Optional.empty();
    }
    return pod()
        .filter(pod -> Owners.controls(unit, pod))
        .flatMap(DecideUnit::target)
        .map(target ->
            new Attachment(
                target,
                new DesiredAgent(
                    InstanceDocuments.write(document),
                    document.revision(),
                    extras.engine().map(DesiredAgent.Zip::of),
                    /* replacesPlugin= */ true,
                    extras.restart())));
  }

  private static Optional<AgentTarget> target(Pod pod) {
    String address = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
    return address == null || address.isEmpty()
        ? Optional.empty()
        : Optional.of(new AgentTarget(address, pod.getMetadata().getUid()));
  }

  private ConfigMap configMap(InstanceDocument document) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(Names.instanceConfigMap(unit.getMetadata().getName()))
        .withNamespace(unit.getMetadata().getNamespace())
        .withLabels(InheritedMetadata.inherited(unit))
        .withOwnerReferences(Owners.controller(unit))
        .endMetadata()
        .withData(new TreeMap<>(Map.of(Names.KEY_INSTANCE, InstanceDocuments.write(document))))
        .build();
  }

  private long agentRevision() {
    return view.agent().flatMap(AgentView::report).map(AgentView.Report::revision).orElse(0L);
  }

  private Optional<Pod> pod() {
    return view.children().pod();
  }
}
