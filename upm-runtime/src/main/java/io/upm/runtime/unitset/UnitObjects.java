package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.CertificateSecretSpec;
import io.upm.api.ClaimRetentionSpec;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.PodTemplate;
import io.upm.api.RestoreFromSpec;
import io.upm.api.SetBackupSpec;
import io.upm.api.SetTopologySpec;
import io.upm.api.StorageSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSpec;
import io.upm.api.UpdateStrategySpec;
import io.upm.api.VolumeClaimTemplate;
import io.upm.runtime.backup.ResolvedBackup;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.kube.JsonAnnotations;
import io.upm.runtime.kube.PropagatedLabels;
import io.upm.runtime.unit.pod.InheritedMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Builds the Units of a set. Has no side effects. */
public final class UnitObjects {
  private UnitObjects() {}

  /**
   * The inputs for building one Unit.
   *
   * @param ordinal its ordinal
   * @param count the desired number of units in the set
   * @param live the existing Unit, or null
   * @param update whether it gets the current template; a new Unit always does
   * @param leaving whether it is about to be removed
   * @param hibernate whether it must have no Pod
   */
  record DesiredUnit(
      int ordinal,
      int count,
      @Nullable Unit live,
      boolean update,
      boolean leaving,
      boolean hibernate) {}

  /** Builds a Unit as it would be created. */
  public static Unit newUnit(SetPlan plan, int ordinal) {
    return unit(
        plan,
        new DesiredUnit(
            ordinal,
            plan.spec().units(),
            null,
            /* update= */ true,
            /* leaving= */ false,
            /* hibernate= */ false),
        plan.spec().restoreFrom());
  }

  static Unit unit(SetPlan plan, DesiredUnit desired, @Nullable RestoreFromSpec restore) {
    String name = Names.unit(plan.name(), desired.ordinal());
    String hash = plan.inputsHash(name);
    Unit live = desired.live();
    boolean sameInputs =
        live != null
            && hash.equals(inputsHash(live))
            && !(desired.update()
                && (ParameterRestart.isDue(plan, live) || RequestedRestart.isDue(live)));
    Unit keepsTemplate = sameInputs || !desired.update() ? live : null;
    Unit outdated = sameInputs ? null : keepsTemplate;
    var unit = new Unit();
    unit.setMetadata(metadata(plan, desired, name, keepsTemplate, hash));
    PodTemplate template =
        keepsTemplate != null
            ? PodTemplates.keptTemplate(plan, keepsTemplate)
            : live == null
                ? PodTemplates.template(plan, name)
                : PodTemplates.updatedTemplate(plan, live);
    unit.setSpec(
        new UnitSpec(
            true,
            null,
            null,
            null,
            null,
            mode(plan),
            parameters(plan, outdated),
            template,
            claims(plan),
            podUpdatePolicy(plan, desired),
            retention(plan, desired),
            null,
            null,
            restore,
            desired.hibernate() ? Boolean.TRUE : null,
            plan.spec().standbyOf(),
            plan.spec().storagePolicy(),
            /* revisedDefaults= */ List.of(),
            /* failedTemplate= */ null,
            /* checkedUnit= */ null));
    return unit;
  }

  /** Returns the hash of the inputs that a Unit's template was built from. */
  static String inputsHash(Unit unit) {
    return annotation(unit, Names.ANNOTATION_INPUTS);
  }

  /** Returns the engine version of a Unit's template. */
  static String version(Unit unit) {
    return annotation(unit, Names.ANNOTATION_ENGINE_VERSION);
  }

  /** Returns the engine's image in a Unit's template. */
  static String image(Unit unit) {
    String engine = annotation(unit, Names.ANNOTATION_ENGINE);
    return unit.getSpec().template().spec().getContainers().stream()
        .filter(container -> engine.equals(container.getName()))
        .findFirst()
        .map(Container::getImage)
        .orElse("");
  }

  private static String annotation(Unit unit, String key) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(key, "");
  }

  /**
   * Builds the labels and annotations.
   *
   * @param keepsTemplate the live Unit if it keeps its template, and so the annotations about it;
   *     otherwise null
   */
  private static ObjectMeta metadata(
      SetPlan plan, DesiredUnit desired, String name, @Nullable Unit keepsTemplate, String hash) {
    ObjectMeta set = plan.set().getMetadata();
    SortedMap<String, String> labels = PropagatedLabels.forOwned(set.getLabels());
    labels.put(Names.LABEL_SET, plan.name());
    labels.put(Names.LABEL_UNIT, name);
    labels.put(Names.LABEL_ORDINAL, Integer.toString(desired.ordinal()));
    labels.put(Names.LABEL_COUNT, Integer.toString(desired.count()));
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(plan.namespace())
        .withLabels(labels)
        .withAnnotations(annotations(plan, keepsTemplate, hash))
        .withOwnerReferences(Owners.controller(plan.set()))
        .build();
  }

  private static SortedMap<String, String> annotations(
      SetPlan plan, @Nullable Unit keepsTemplate, String hash) {
    SortedMap<String, String> annotations =
        InheritedMetadata.inheritable(plan.set().getMetadata().getAnnotations());
    annotations.put(Names.ANNOTATION_ENGINE, plan.spec().type());
    annotations.put(
        Names.ANNOTATION_ENGINE_VERSION,
        keepsTemplate == null ? plan.version().toString() : version(keepsTemplate));
    annotations.put(
        Names.ANNOTATION_INPUTS, keepsTemplate == null ? hash : inputsHash(keepsTemplate));
    String startedWith =
        keepsTemplate == null
            ? ParameterRestart.serializeParameters(plan)
            : annotation(keepsTemplate, Names.ANNOTATION_PARAMETERS);
    if (!startedWith.isEmpty() && !startedWith.equals("{}")) {
      annotations.put(Names.ANNOTATION_PARAMETERS, startedWith);
    }
    List<String> organizations = organizations(plan.spec());
    if (!organizations.isEmpty()) {
      annotations.put(
          Names.ANNOTATION_CERTIFICATE_ORGANIZATION, CanonicalJson.tree(organizations).toString());
    }
    if (!plan.spec().pluginVersion().isEmpty()) {
      annotations.put(Names.ANNOTATION_PLUGIN_VERSION, plan.spec().pluginVersion());
    }
    if (!plan.defaults().equals(DefaultsStatus.NONE)) {
      annotations.put(
          Names.ANNOTATION_DEFAULTS,
          JsonAnnotations.write(plan.defaults(), plan.set().unknownStatus().in("defaults")));
    }
    Optional.ofNullable(plan.spec().backup())
        .map(SetBackupSpec::allowStandbys)
        .ifPresent(allowed -> annotations.put(Names.ANNOTATION_ALLOW_STANDBYS, allowed));
    if (!plan.podOptions().shared().pods().isEmpty()) {
      annotations.put(
          Names.ANNOTATION_SHARED_TEMPLATES, JsonAnnotations.write(plan.podOptions().shared()));
    }
    List<String> backupActions = ResolvedBackup.actions(plan.spec(), plan.engine());
    if (!backupActions.isEmpty()) {
      annotations.put(Names.ANNOTATION_BACKUP_ACTIONS, String.join(",", backupActions));
    }
    plan.legacyLabels()
        .mode()
        .ifPresent(mode -> annotations.put(Names.ANNOTATION_MODE_BY_LABEL, mode));
    return annotations;
  }

  private static List<String> organizations(UnitSetSpec spec) {
    if (spec.certificateProfile() != null) {
      return spec.certificateProfile().organizations();
    }
    CertificateSecretSpec secret = spec.certificateSecret();
    return secret == null || secret.organization() == null
        ? List.of()
        : List.of(secret.organization());
  }

  private static @Nullable String mode(SetPlan plan) {
    SetTopologySpec topology = plan.spec().topology();
    return topology == null ? plan.legacyLabels().mode().orElse(null) : topology.mode();
  }

  /** A Unit with an older version keeps its parameters, which were validated for that version. */
  private static Map<String, JsonNode> parameters(SetPlan plan, @Nullable Unit outdated) {
    return outdated == null || version(outdated).equals(plan.version().toString())
        ? plan.spec().parameters()
        : outdated.getSpec().parameters();
  }

  static List<VolumeClaimTemplate> claims(SetPlan plan) {
    return plan.spec().storages().stream().map(UnitObjects::claim).toList();
  }

  private static VolumeClaimTemplate claim(StorageSpec storage) {
    return new VolumeClaimTemplate(
        new VolumeClaimTemplate.ClaimMetadata(storage.name(), Map.of(), Map.of()),
        new PersistentVolumeClaimSpecBuilder()
            .withAccessModes("ReadWriteOnce")
            .withStorageClassName(storage.storageClassName())
            .withNewResources()
            .addToRequests("storage", new Quantity(storage.size()))
            .endResources()
            .build());
  }

  /**
   * A Unit whose Pod is outdated because of OnDelete keeps that policy until the rollout reaches
   * it. Otherwise a change of strategy would replace all Pods at once.
   */
  private static UnitSpec.PodUpdate podUpdatePolicy(SetPlan plan, DesiredUnit desired) {
    if (UpdateStrategySpec.orDefault(plan.spec().updateStrategy()).onDelete()) {
      return UnitSpec.PodUpdate.ON_DELETE;
    }
    return desired.live() != null && !desired.update() && !desired.live().getSpec().replacesPod()
        ? UnitSpec.PodUpdate.ON_DELETE
        : UnitSpec.PodUpdate.AUTOMATIC;
  }

  private static UnitSpec.ClaimOwner retention(SetPlan plan, DesiredUnit desired) {
    var policy = ClaimRetentionSpec.orDefault(plan.spec().persistentVolumeClaimRetentionPolicy());
    if (desired.leaving() && policy.deletesWhenScaled()) {
      return UnitSpec.ClaimOwner.UNIT;
    }
    return policy.deletesWithSet() ? UnitSpec.ClaimOwner.UNIT_SET : UnitSpec.ClaimOwner.RETAIN;
  }
}
