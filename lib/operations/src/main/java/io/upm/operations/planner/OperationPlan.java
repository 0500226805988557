package io.upm.operations.planner;

import io.upm.operations.operation.Patches;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.plan.ObjectRisks;
import io.upm.operations.plan.Risk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a planner returns: refusals, warnings, risks and writes. The tool and the hub only present
 * them.
 *
 * <p>The hub obeys each refusal, whereas the tool lets its user override it. If nobody may go
 * ahead, the planner throws a {@link io.upm.operations.ViewException} instead.
 */
public final class OperationPlan {
  /** Why the operation should not run. */
  public record Refusal(Reason reason, String message) {}

  /** Whether the objects' state is the cause, or a GitOps tool that would revert the writes. */
  public enum Reason {
    STATE,
    MANAGED_EXTERNALLY
  }

  private final List<Refusal> refusals = new ArrayList<>();

  /** The command is empty, or a sentence with a space before it. */
  private record Warning(String text, String command) {}

  private final List<Warning> warnings = new ArrayList<>();
  private final List<Risk> statedRisks = new ArrayList<>();
  private final List<ObjectWrite> writes = new ArrayList<>();
  private final List<String> repeated = new ArrayList<>();
  private Optional<String> dataLoss = Optional.empty();
  private boolean alreadyDone;

  OperationPlan refuse(Reason reason, String message) {
    refusals.add(new Refusal(reason, message));
    return this;
  }

  OperationPlan refuseIf(boolean applies, String message) {
    return applies ? refuse(Reason.STATE, message) : this;
  }

  /** Refuses a request for the state that the objects have already. */
  OperationPlan alreadyDoneIf(boolean applies, String message) {
    alreadyDone |= applies;
    return refuseIf(applies, message);
  }

  public boolean changesNothing() {
    return alreadyDone || writes.isEmpty();
  }

  OperationPlan warn(String warning) {
    return warn(warning, /* command= */ "");
  }

  /**
   * @param command what a user of the tool can do about it
   */
  OperationPlan warn(String warning, String command) {
    warnings.add(new Warning(warning, command));
    return this;
  }

  OperationPlan warnIf(boolean applies, String warning) {
    return applies ? warn(warning) : this;
  }

  /** Notes the kind and name of an object that has already done the same. */
  OperationPlan repeats(String object) {
    repeated.add(object);
    return this;
  }

  public List<String> repeated() {
    return List.copyOf(repeated);
  }

  /** Adds a risk that the writes don't show. */
  void risk(Risk.Kind kind, String message) {
    statedRisks.add(new Risk(kind, message));
  }

  OperationPlan write(ObjectWrite write) {
    writes.add(write);
    return this;
  }

  /** Adds a merge patch to the one for the same object, so that both take effect together. */
  OperationPlan mergeIntoWrite(ObjectWrite patch) {
    for (int index = 0; index < writes.size(); index++) {
      ObjectWrite planned = writes.get(index);
      if (planned.kind().equals(patch.kind()) && planned.name().equals(patch.name())) {
        writes.set(
            index, planned.withBody(Patches.mergeInto(planned.body().deepCopy(), patch.body())));
        return this;
      }
    }
    return write(patch);
  }

  OperationPlan losesDataOf(String setOrUnit) {
    dataLoss = Optional.of(setOrUnit);
    return this;
  }

  public List<Refusal> refusals() {
    var all = new ArrayList<>(refusals);
    for (ObjectWrite write : writes) {
      GitOpsTools.reverting(write.before(), write.after())
          .filter(_ -> !alreadyDone && all.stream().allMatch(one -> one.reason() == Reason.STATE))
          .map(tool -> GitOpsTools.refusal(tool, write.name()))
          .ifPresent(message -> all.add(new Refusal(Reason.MANAGED_EXTERNALLY, message)));
    }
    return all;
  }

  /** Returns the first refusal that a commit to Git would not avoid. */
  public Optional<String> obstacle() {
    return refusals.stream()
        .filter(one -> one.reason() == Reason.STATE)
        .map(Refusal::message)
        .findFirst();
  }

  public List<String> warnings() {
    return warnings.stream().map(one -> one.text() + one.command()).toList();
  }

  /** Returns the warnings for a client whose form has the remedies. */
  public List<String> warningsWithoutCommands() {
    return warnings.stream().map(Warning::text).toList();
  }

  public List<Risk> risks() {
    var risks = new ArrayList<>(statedRisks);
    for (ObjectWrite write : writes) {
      risks.addAll(ObjectRisks.between(write.kind(), write.name(), write.before(), write.after()));
    }
    dataLoss.ifPresent(name -> ObjectRisks.addDataLoss(risks, name));
    return risks;
  }

  /** Returns the writes in the order of sending. */
  public List<ObjectWrite> writes() {
    return List.copyOf(writes);
  }

  /** Returns the set or unit whose data may be lost. */
  public Optional<String> dataLoss() {
    return dataLoss;
  }
}
