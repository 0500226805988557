package io.upm.operations.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A short action on a set's primary, for which its caller waits.
 *
 * @param purpose the part of the GrpcCall's name that follows the unit's
 * @param retries null for the default
 */
public record PrimaryCall(
    String action, String purpose, Duration deadline, @Nullable Integer retries) {
  private static final Duration TIME_TO_LIVE = Duration.ofHours(1);

  /** Returns the first unit if the set has no primary. */
  public static String primaryOf(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .map(UnitSetStatus::primary)
        .filter(unit -> !unit.isEmpty())
        .orElse(Names.unit(set.getMetadata().getName(), 0));
  }

  public GrpcCall build(UnitSet set, ObjectNode parameters) {
    String primary = primaryOf(set);
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName("%s-%s-".formatted(primary, purpose))
            .withNamespace(set.getMetadata().getNamespace())
            .build());
    call.setSpec(
        new GrpcCallSpec(
            primary,
            set.getSpec().type(),
            action,
            parameters,
            /* secretRef= */ null,
            Math.toIntExact(TIME_TO_LIVE.toSeconds()),
            Math.toIntExact(deadline.toSeconds()),
            retries,
            /* cancel= */ null));
    return call;
  }
}
