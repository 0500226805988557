package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.RestoreFromSpec;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.spi.action.BackupDescriptor;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name that a restore creates. It must be free, or belong to a set whose restore has failed.
 */
public record RestoreTarget(NamespaceReader cluster, String name) {
  /**
   * Returns the set of this name if its restore has failed.
   *
   * @throws ViewException if a unit would find data. It would ignore the backup and start as it is,
   *     which looks like a restore
   */
  public Optional<UnitSet> requireNoData(String from) {
    Optional<UnitSet> existing = cluster.find(UnitSet.class, name);
    if (existing.map(this::hasFailed).orElseGet(() -> cluster.pvcsOf(name).isEmpty())) {
      return existing;
    }
    String obstacle =
        existing.isPresent()
            ? "UnitSet %s already exists, and a restore never overwrites data. Use".formatted(name)
            : "the PVCs of a deleted UnitSet %s still exist, and a new set would start with their data. Delete them, or use"
                .formatted(name);
    throw new ViewException(
        ViewException.Kind.REFUSED,
        "%s another name: upm restore %s-restored --from %s -n %s"
            .formatted(obstacle, name, from, cluster.namespace()),
        obstacle + " another name.");
  }

  private boolean hasFailed(UnitSet set) {
    return !set.isMarkedForDeletion()
        && (set.getStatus() == null || set.getStatus().readyUnits() == 0)
        && failedCall(set.getSpec().restoreFrom()).isPresent();
  }

  /** Returns the calls that restore the first unit from this source. */
  public Stream<GrpcCall> calls(@Nullable RestoreFromSpec from) {
    return cluster.list(GrpcCall.class, Map.of(Names.LABEL_RESTORES, Names.unit(name, 0))).stream()
        .filter(call -> !call.isMarkedForDeletion())
        .filter(call ->
            from != null
                && (from.backup() != null
                    || from.needsSnapshot()
                    || from.parameterTree().equals(requestedParameters(call))));
  }

  /** Leaves out the one that the runtime adds. */
  private static JsonNode requestedParameters(GrpcCall call) {
    JsonNode all = call.getSpec().parameterTree();
    return all instanceof ObjectNode fields
        ? fields.deepCopy().without(BackupDescriptor.SET_CREATED)
        : all;
  }

  private Optional<GrpcCall> failedCall(@Nullable RestoreFromSpec from) {
    return calls(from)
        .filter(call ->
            call.getStatus() != null && call.getStatus().phase() == GrpcCallStatus.Phase.FAILED)
        .findFirst();
  }

  /** Replaces these fields of the spec. A unit restores again when its failed call is gone. */
  void addRetry(OperationPlan plan, UnitSet failed, ObjectNode fields) {
    ArrayNode patch = fields.arrayNode();
    fields.forEachEntry((field, value) ->
        patch.addObject().put("op", "add").put("path", "/spec/" + field).set("value", value));
    plan.write(
        ObjectWrite.of(ObjectWrite.Verb.EDIT, ObjectWrite.typeOf(UnitSet.class), failed, patch));
    failedCall(new JsonMapper().convertValue(fields.get("restoreFrom"), RestoreFromSpec.class))
        .map(ObjectWrite::delete)
        .ifPresent(plan::write);
  }
}
