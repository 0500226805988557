package io.upm.operations.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.UnitSet;
import io.upm.operations.ShellWords;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.SetPlanner;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes the same edit in the spec of each set.
 *
 * @param edit must also work for a set that has it already
 */
public record FleetEdit(Consumer<SetEdit> edit) implements FleetChange {
  private static final JsonMapper JSON = new JsonMapper();

  @Override
  public boolean isRequestedOf(UnitSet set) {
    return obstacle(set).isEmpty() && reversePatch(set).isEmpty();
  }

  @Override
  public OperationPlan plan(SetPlanner sets, Instant now) {
    return sets.edit(edit);
  }

  @Override
  public Optional<String> obstacle(UnitSet set) {
    try {
      edit.accept(new SetEdit(set));
      return Optional.empty();
    } catch (ViewException refusal) {
      return Optional.ofNullable(refusal.getMessage());
    }
  }

  /** Nothing records the previous values, so only the command that has changed them knows them. */
  @Override
  public Optional<String> revertCommand(UnitSet before, Snapshot now) {
    ObjectNode fields = reversePatch(before);
    JsonNode spec =
        SetEdit.databaseOf(before).isPresent()
            ? JSON.createObjectNode().set("proxy", fields)
            : fields;
    return Optional.of(
            "kubectl patch unitset %s -n %s --type merge -p %s"
                .formatted(
                    new SetEdit(before).editedSet(),
                    before.getMetadata().getNamespace(),
                    ShellWords.quote(JSON.createObjectNode().set("spec", spec).toString())))
        .filter(_ -> !fields.isEmpty());
  }

  /** Returns the fields of the spec that the edit changes, with their present values. */
  private ObjectNode reversePatch(UnitSet set) {
    var edited = new SetEdit(set);
    edit.accept(edited);
    JsonNode patch =
        edited.patch().at(SetEdit.databaseOf(set).isPresent() ? "/spec/proxy" : "/spec");
    ObjectNode spec = JSON.valueToTree(set.getSpec());
    return differences(spec, Patches.mergeInto(spec.deepCopy(), patch));
  }

  /** Returns the merge patch that leads from {@code after} to {@code before}. */
  private static ObjectNode differences(JsonNode before, JsonNode after) {
    ObjectNode patch = JSON.createObjectNode();
    after.forEachEntry((name, value) -> {
      if (!before.has(name) && !(value.isObject() && value.isEmpty())) {
        patch.putNull(name);
      }
    });
    before.forEachEntry((name, value) -> {
      JsonNode other = after.path(name);
      if (value.isObject() && other.isObject()) {
        Optional.of(differences(value, other))
            .filter(nested -> !nested.isEmpty())
            .ifPresent(nested -> patch.set(name, nested));
      } else if (!value.equals(other) && !(value.isNull() && other.isMissingNode())) {
        patch.set(name, value);
      }
    });
    return patch;
  }
}
