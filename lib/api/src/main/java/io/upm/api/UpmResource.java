package io.upm.api;

import io.fabric8.kubernetes.client.CustomResource;
import io.upm.api.PartialRead.UnreadableValue;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An object of one of UPM's kinds. Besides its spec and status, it holds what another version of
 * UPM has written and this one doesn't know. {@link VersionSkewModule} reads and writes that.
 */
public abstract class UpmResource<S, T> extends CustomResource<S, T> {
  private static final long serialVersionUID = 1L;

  /** unit-operator may have stored any text in these fields, which then have their defaults. */
  private static final Pattern LENIENT_FIELDS =
      Pattern.compile(
          "spec\\.(podAntiAffinityPreset|(updateStrategy|\\w+Service)\\.type|(resizePolicy|topologySpreadConstraints)\\[.*)|status\\.result");

  private transient UnknownFields unknownSpec = UnknownFields.NONE;
  private transient UnknownFields unknownStatus = UnknownFields.NONE;
  private transient List<UnreadableValue> unreadable = List.of();
  private transient ObjectLimits.@Nullable Excess excess;

  public UnknownFields unknownSpec() {
    return unknownSpec;
  }

  public UnknownFields unknownStatus() {
    return unknownStatus;
  }

  List<UnreadableValue> unreadable() {
    return unreadable;
  }

  /** Returns the values that this version can't read, and for which no default may stand in. */
  public List<UnreadableValue> blockingValues() {
    return unreadable.stream()
        .filter(one -> !LENIENT_FIELDS.matcher(one.field()).matches())
        // Every reconciliation observes a Unit's phase again.
        .filter(one -> !(getKind().equals("Unit") && one.field().equals("status.phase")))
        .toList();
  }

  public boolean fullyKnown() {
    return unknownSpec.isEmpty() && unknownStatus.isEmpty() && unreadable.isEmpty();
  }

  /**
   * Says why this object must not be reconciled, if that is so. An unreadable value reads as
   * absent, so a new retention policy would pass for the default, and a finished restore for a new
   * one.
   */
  public Optional<String> whyUnreadable() {
    return blockingValues().stream()
        .findFirst()
        .map(one ->
            "%s %s has the value \"%s\" in %s, which this version of UPM doesn't know."
                .formatted(getKind(), getMetadata().getName(), one.text(), one.field()))
        .or(this::exceededLimit);
  }

  /**
   * Says which of the {@link ObjectLimits} this object exceeds. A part of it may be missing then.
   */
  public Optional<String> exceededLimit() {
    return Optional.ofNullable(excess)
        .map(one ->
            one.describe(
                getKind(),
                Objects.requireNonNullElse(getMetadata().getNamespace(), ""),
                getMetadata().getName()));
  }

  void markExcess(ObjectLimits.Excess found) {
    excess = found;
  }

  /** Makes a write of this object preserve the unknown fields in the live object's spec. */
  public void preserveSpecOf(UpmResource<?, ?> live) {
    unknownSpec = live.unknownSpec;
  }

  /** Makes a write of this object preserve the unknown fields in the live object's status. */
  public void preserveStatusOf(UpmResource<?, ?> live) {
    unknownStatus = live.unknownStatus;
  }

  /** Completes a copy with the original's unknown fields and unreadable values. */
  public void preserveAllOf(UpmResource<?, ?> original) {
    preserveSpecOf(original);
    preserveStatusOf(original);
    unreadable = original.unreadable;
    excess = original.excess;
  }

  void preserveRestOf(PartialRead<?> read) {
    unknownSpec = read.unknown().in("spec");
    unknownStatus = read.unknown().in("status");
    unreadable = read.unreadable();
  }
}
