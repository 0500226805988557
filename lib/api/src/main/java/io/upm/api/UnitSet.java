package io.upm.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A set of identically configured database instances, which can optionally replicate. */
@Group(Names.GROUP)
@Version(Names.VERSION)
@Singular("unitset")
@Plural("unitsets")
@ShortNames("us")
@AdditionalPrinterColumn(
    name = "EXPECTED",
    jsonPath = ".spec.units",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "CURRENT",
    jsonPath = ".status.units",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "READY",
    jsonPath = ".status.readyUnits",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "TYPE", jsonPath = ".spec.type")
@AdditionalPrinterColumn(name = "VERSION", jsonPath = ".status.version")
@AdditionalPrinterColumn(name = "PRIMARY", jsonPath = ".status.primary")
@AdditionalPrinterColumn(name = "STATE", jsonPath = ".status.state")
@AdditionalPrinterColumn(
    name = "AGE",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@ValidationRule(
    value = "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
    message =
        "metadata.name must start with a letter and contain only lower-case"
            + " letters, digits and dashes: Service names are derived from it")
@ValidationRule(
    value = "size(self.metadata.name) <= 50",
    message =
        "metadata.name must not be longer than 50 characters: names of at most 63"
            + " characters are derived from it")
@ValidationRule(
    value =
        "!has(oldSelf.status) || !has(oldSelf.status.readyUnits) || oldSelf.status.readyUnits == 0"
            + " || has(self.spec.storagePolicy)"
            + " || !has(oldSelf.spec.storages) || !has(self.spec.storages) ||"
            + " self.spec.storages.all(s, !oldSelf.spec.storages.exists(o, o.name == s.name &&"
            + " (has(o.storageClassName) ? o.storageClassName : '') != (has(s.storageClassName) ?"
            + " s.storageClassName : '')))",
    message =
        "storageClassName of a storage can't be changed: Kubernetes can't move a volume, unless spec.storagePolicy.allowReplacement lets UPM re-clone it")
public final class UnitSet extends UpmResource<UnitSetSpec, UnitSetStatus> implements Namespaced {
  private static final long serialVersionUID = 1L;

  /**
   * The CRD's default status has only this {@code observedGeneration}. Without it, kstatus, which
   * Flux uses, would take a set that was never reconciled for ready.
   */
  static final long NEVER_OBSERVED = -1;

  /** The CRD's default status counts as none, so a set that was never reconciled has no status. */
  @Override
  public void setStatus(@Nullable UnitSetStatus observed) {
    boolean isDefault =
        observed != null
            && Long.valueOf(NEVER_OBSERVED).equals(observed.observedGeneration())
            && observed.units() == 0
            && observed.readyUnits() == 0
            && observed.defaults() == null
            && observed.conditions().isEmpty();
    super.setStatus(isDefault ? null : observed);
  }

  /**
   * Returns the spec with the defaults that the status records. Read this instead of the spec to
   * learn what the set runs.
   */
  public UnitSetSpec effectiveSpec() {
    return recordedDefaults().map(defaults -> defaults.applyTo(getSpec())).orElseGet(this::getSpec);
  }

  /** Returns the defaults that the status records. */
  public Optional<DefaultsStatus> recordedDefaults() {
    return Optional.ofNullable(getStatus()).map(UnitSetStatus::defaults);
  }

  /** Returns a copy with another spec, which shares this object's metadata and status. */
  public UnitSet copyWith(UnitSetSpec other) {
    var copy = new UnitSet();
    copy.setMetadata(getMetadata());
    copy.setSpec(other);
    copy.setStatus(getStatus());
    copy.preserveAllOf(this);
    return copy;
  }

  /**
   * Overridden because fabric8 would otherwise search for a constructor each time it reads an
   * object.
   */
  @Override
  protected @Nullable UnitSetSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable UnitSetStatus initStatus() {
    return null;
  }

  /** Whether a Clone has created it. */
  @JsonIgnore
  public boolean isClone() {
    return getMetadata().getLabels().containsKey(Names.LABEL_CLONE);
  }

  /** Returns the reference to the Clone whose clients this set serves. A staging set has none. */
  public Optional<OwnerReference> servedClone() {
    return Owners.controllerOf(this)
        .filter(owner -> isClone() && owner.getName().equals(getMetadata().getName()));
  }

  /** Whether it is a clone whose users can't log in yet, because a restore has locked them. */
  public boolean awaitsUsers() {
    return "true".equals(getMetadata().getAnnotations().get(Names.ANNOTATION_AWAITS_USERS));
  }

  /** Whether this set controls the object, or its Clone does, so that it outlasts a refresh. */
  public boolean manages(HasMetadata object) {
    return Owners.controls(this, object)
        || servedClone().filter(clone -> object.hasOwnerReferenceFor(clone.getUid())).isPresent();
  }

  /** Whether it is the copy that an Upgrade has created. */
  @JsonIgnore
  public boolean isUpgradeCopy() {
    return getMetadata().getLabels().containsKey(Names.LABEL_UPGRADE);
  }
}
