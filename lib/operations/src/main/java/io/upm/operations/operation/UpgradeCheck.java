package io.upm.operations.operation;

import com.fasterxml.jackson.annotation.JsonValue;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.UpgradeRequest;
import io.upm.api.UpgradeStatus;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The upgrade check that was last requested of a UnitSet, and its result so far. It does no I/O.
 *
 * @param image the requested {@code spec.image}; null if that stays
 * @param message what is awaited, why it has failed, or what it has noticed; may be empty
 * @param irreversible whether the previous version can't open the data afterwards
 * @param needsConsent whether it is irreversible, and neither a backup nor consent comes before
 */
public record UpgradeCheck(
    String version,
    @Nullable String image,
    State state,
    String message,
    boolean irreversible,
    boolean needsConsent) {

  /** A check is {@code PENDING} until the runtime has seen the request. */
  public enum State {
    PENDING,
    CHECKING,
    FAILED,
    PASSED;

    @JsonValue
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns empty if the set has no request. */
  public static Optional<UpgradeCheck> of(UnitSet set) {
    return UpgradeRequest.of(set).map(request -> of(set, request));
  }

  public UpgradeCheck withMessage(String other) {
    return new UpgradeCheck(version, image, state, other, irreversible, needsConsent);
  }

  public boolean hasEnded() {
    return state == State.FAILED || state == State.PASSED;
  }

  private static UpgradeCheck of(UnitSet set, UpgradeRequest request) {
    String version = Optional.ofNullable(request.version()).orElse(set.effectiveSpec().version());
    Optional<UpgradeStatus> answer =
        Optional.ofNullable(set.getStatus())
            .map(UnitSetStatus::upgradeCheck)
            .filter(status -> request.id().equals(status.request()));
    boolean irreversible = answer.filter(UpgradeStatus::irreversible).isPresent();
    return new UpgradeCheck(
        version,
        request.image(),
        answer.map(UpgradeCheck::stateOf).orElse(State.PENDING),
        answer.map(UpgradeStatus::message).orElse(""),
        irreversible,
        irreversible && set.getSpec().backup() == null && !hasConsent(set, version));
  }

  /** Whether the set may get this version without a backup before. */
  public static boolean hasConsent(UnitSet set, String version) {
    return version.equals(
        set.getMetadata().getAnnotations().get(Names.ANNOTATION_ALLOW_IRREVERSIBLE));
  }

  private static State stateOf(UpgradeStatus status) {
    return switch (status.phase()) {
      case CHECKING -> State.CHECKING;
      case FAILED -> State.FAILED;
      case PASSED, NEEDS_CONSENT, BACKING_UP -> State.PASSED;
    };
  }
}
