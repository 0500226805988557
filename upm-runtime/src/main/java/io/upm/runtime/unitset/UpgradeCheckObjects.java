package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.upm.api.Backup;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.PodTemplate;
import io.upm.api.StorageSpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSpec;
import io.upm.api.UpgradeStatus;
import io.upm.runtime.backup.ResolvedBackup;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.kube.PropagatedLabels;
import io.upm.runtime.unit.CheckedUnit;
import io.upm.runtime.unit.pod.InheritedMetadata;
import io.upm.spi.action.UpgradeActions;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the objects of one attempt to check an upgrade. Their names follow from the status before
 * it, so each is created once, and is found again after any crash. Has no side effects.
 *
 * <p>A check Unit is the upgraded unit without its data, its sidecars and its place in the set. It
 * never mounts the unit's PVCs, because a second mount can change their owner or SELinux label.
 */
record UpgradeCheckObjects(UpgradeTarget target, UpgradeStatus attempt) {
  private static final Quantity MEMORY_LIMIT = new Quantity("1Gi");

  private static final Map<String, Quantity> REQUESTS =
      Map.of("cpu", new Quantity("10m"), "memory", new Quantity("32Mi"));

  private static final int CALL_DEADLINE_SECONDS = 1800;
  private static final int CALL_TTL_SECONDS = 3600;

  /** The resources of a check's Pod. */
  enum PodSize {
    /** It fits on a node that is full. */
    SMALL,
    /** It has those of the unit, and so passes a LimitRange that refuses the small one. */
    LIKE_UNIT
  }

  /**
   * Returns one check Unit for each node, which stands for the primary if that runs there. Units
   * without a topology have different data, so each of those gets its own.
   */
  List<Unit> checkUnits(PodSize size) {
    var chosen = new LinkedHashMap<String, Unit>();
    for (Unit unit : primaryFirst()) {
      chosen.putIfAbsent(hasTopology() ? node(unit).orElse("") : nameOf(unit), unit);
    }
    return chosen.values().stream().map(unit -> checkUnit(unit, size)).toList();
  }

  /** Returns the calls that check the live data. A set that is down has none. */
  List<GrpcCall> calls() {
    return primaryFirst().stream()
        .filter(unit -> target.hasLiveCheck() && UnitState.isReady(unit))
        .limit(hasTopology() ? 1 : Long.MAX_VALUE)
        .map(this::call)
        .toList();
  }

  /** Returns the backup before an irreversible upgrade; empty for a set without backups. */
  Optional<Backup> backup() {
    String version = plan().version().toString().replaceAll("[^a-z0-9]", "-");
    return ResolvedBackup.fullBackup(
        plan().set(),
        plan().engine(),
        name(plan().name(), "before-%.12s".formatted(version), /* generation= */ 0L));
  }

  private List<Unit> primaryFirst() {
    return target.units().stream()
        .sorted(Comparator.comparing(unit -> !nameOf(unit).equals(target.view().primary())))
        .toList();
  }

  private Unit checkUnit(Unit live, PodSize size) {
    Unit upgraded = UnitObjects.newUnit(plan(), UnitLabels.ordinal(live));
    ObjectMeta metadata = metadata(checkName(live) + (size == PodSize.SMALL ? "" : "r"));
    // The user's own labels and annotations may be what admission or network policies require.
    metadata.getLabels().putAll(PropagatedLabels.forOwned(plan().set().getMetadata().getLabels()));
    metadata.setAnnotations(InheritedMetadata.inheritable(upgraded.getMetadata().getAnnotations()));
    UnitSpec spec = upgraded.getSpec();
    var unit = new Unit();
    unit.setMetadata(metadata);
    unit.setSpec(
        new UnitSpec(
            /* unbindNode= */ true,
            /* startup= */ false,
            /* sharedConfigName= */ null,
            /* configTemplateName= */ null,
            /* configValueName= */ null,
            spec.mode(),
            spec.parameters(),
            new PodTemplate(spec.template().metadata(), podSpec(upgraded, node(live), size)),
            /* volumeClaimTemplates= */ List.of(),
            /* podUpdatePolicy= */ null,
            /* volumeClaimRetention= */ null,
            /* maintenance= */ null,
            /* failedPodRecoveryPolicy= */ null,
            /* restoreFrom= */ null,
            /* hibernate= */ null,
            /* standbyOf= */ null,
            /* storagePolicy= */ null,
            /* revisedDefaults= */ List.of(),
            /* failedTemplate= */ null,
            CheckedUnit.describe(UnitObjects.version(live), upgraded)));
    return unit;
  }

  private PodSpec podSpec(Unit upgraded, Optional<String> node, PodSize size) {
    PodSpec template = upgraded.getSpec().template().spec();
    Container engine = EngineContainer.of(upgraded).orElseThrow().container();
    Set<String> own =
        plan().spec().storages().stream().map(StorageSpec::name).collect(Collectors.toSet());
    return new PodSpecBuilder(template)
        .withHostname(null)
        .withSubdomain(null)
        .withAffinity(null)
        .withTopologySpreadConstraints(List.of())
        .withNodeName(node.orElse(null))
        .withNodeSelector(node.isPresent() ? Map.of() : template.getNodeSelector())
        .withTerminationGracePeriodSeconds(1L)
        .withInitContainers(List.of())
        .withContainers(
            size == PodSize.SMALL
                ? new ContainerBuilder(engine).withResources(resources(engine)).build()
                : engine)
        .withVolumes(
            template.getVolumes().stream()
                .map(volume -> own.contains(volume.getName()) ? scratch(volume) : volume)
                .toList())
        .build();
  }

  private static Volume scratch(Volume volume) {
    return new VolumeBuilder().withName(volume.getName()).withNewEmptyDir().endEmptyDir().build();
  }

  private static ResourceRequirements resources(Container engine) {
    var limits = new TreeMap<String, Quantity>();
    Optional.ofNullable(engine.getResources()).ifPresent(all -> limits.putAll(all.getLimits()));
    limits.keySet().retainAll(REQUESTS.keySet());
    limits.merge("memory", MEMORY_LIMIT, (own, most) -> own.compareTo(most) < 0 ? own : most);
    return new ResourceRequirementsBuilder().withLimits(limits).withRequests(REQUESTS).build();
  }

  /** A Pod on a lost node would never start. */
  private static Optional<String> node(Unit unit) {
    return Optional.of(unit)
        .filter(UnitState::hasNode)
        .map(Unit::getStatus)
        .filter(status -> Conditions.TRUE.equals(status.nodeReady()))
        .map(status -> status.nodeName());
  }

  private GrpcCall call(Unit unit) {
    var call = new GrpcCall();
    call.setMetadata(metadata(checkName(unit)));
    call.getMetadata().setOwnerReferences(List.of(Owners.controller(plan().set())));
    call.setSpec(
        new GrpcCallSpec(
            nameOf(unit),
            plan().spec().type(),
            UpgradeActions.CHECK,
            JsonNodeFactory.instance
                .objectNode()
                .put(UpgradeActions.VERSION, plan().version().toString()),
            /* secretRef= */ null,
            CALL_TTL_SECONDS,
            CALL_DEADLINE_SECONDS,
            /* retries= */ 2,
            /* cancel= */ null));
    return call;
  }

  /** The set doesn't control a check Unit, so that nothing takes it for a member. */
  private ObjectMeta metadata(String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(plan().namespace())
        .addToLabels(Names.LABEL_CHECK_OF, plan().name())
        .withOwnerReferences(Owners.reference(plan().set()))
        .build();
  }

  /** With the generation, a spec that is reverted and applied again is checked again. */
  private String checkName(Unit unit) {
    return name(nameOf(unit), "check", plan().set().getMetadata().getGeneration());
  }

  private String name(String subject, String purpose, Long generation) {
    String id =
        CanonicalJson.hash(
            List.of(
                subject,
                String.valueOf(generation),
                String.valueOf(plan().set().getMetadata().getUid()),
                String.valueOf(attempt.inputs()),
                String.valueOf(attempt.request()),
                String.valueOf(attempt.checkedAt())));
    return "%.35s-%s-%.6s".formatted(subject, purpose, id);
  }

  private boolean hasTopology() {
    return plan().spec().topology() != null;
  }

  private SetPlan plan() {
    return target.plan();
  }

  private static String nameOf(Unit unit) {
    return unit.getMetadata().getName();
  }
}
