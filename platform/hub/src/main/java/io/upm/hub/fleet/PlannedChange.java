package io.upm.hub.fleet;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.operations.plan.Risk;
import io.upm.operations.planner.OperationPlan;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A change to one cluster that has not been made yet: its writes, and what the user should know
 * about them.
 */
public final class PlannedChange {
  /** The action of an upgrade in place, of a rehearsal, and of each step of an online upgrade. */
  public static final String UPGRADE_ACTION = "operation.upgrade";

  private final UserCluster cluster;
  private final String action;
  private final String project;
  private final String object;
  private final List<ClusterWrite> writes = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Risk> risks = new ArrayList<>();
  private final Map<String, String> requestFields = new HashMap<>();
  private final List<String> varyingFields = new ArrayList<>();
  private final List<HasMetadata> sources = new ArrayList<>();
  private final List<String> repeated = new ArrayList<>();
  private final Map<HubPermission, String> refusalsWithout = new EnumMap<>(HubPermission.class);
  private Map<String, String> goal = Map.of();
  private String summary = "";
  private String command = "";
  private boolean mayLoseData;
  private boolean takesTime;
  private boolean replacesOtherPods;
  private boolean isOnStandby;
  private Optional<String> confirmation = Optional.empty();
  private Optional<EditedObject> edited = Optional.empty();
  private Optional<Supplier<PlannedChange>> preparation = Optional.empty();

  /**
   * @param action for the audit log, such as {@code unitset.create}
   * @param project empty for a change of the whole cluster
   * @param object for the audit log; for anything that belongs to a UnitSet, the set's name
   */
  public PlannedChange(UserCluster cluster, String action, String project, String object) {
    this.cluster = cluster;
    this.action = action;
    this.project = project;
    this.object = object;
  }

  /**
   * Sets the summary.
   *
   * @param equivalent the command that does the same
   */
  public PlannedChange describe(String text, ShellCommand equivalent) {
    summary = text;
    command = equivalent.toString();
    return this;
  }

  /**
   * Takes over a planner's result. The executor refuses a change that a GitOps tool would revert,
   * because its preview must still show the manifest to commit.
   *
   * @throws ApiProblem if the plan has another refusal
   */
  public PlannedChange following(OperationPlan plan) {
    plan.obstacle()
        .ifPresent(message -> {
          throw ApiProblem.conflict(message);
        });
    warnings.addAll(plan.warningsWithoutCommands());
    risks.addAll(plan.risks());
    repeated.addAll(plan.repeated());
    plan.dataLoss().ifPresent(this::losesData);
    plan.writes().stream().map(ClusterWrite::of).forEach(writes::add);
    return this;
  }

  public PlannedChange write(ClusterWrite write) {
    writes.add(write);
    return this;
  }

  /** Says what the operator will do with the object that this change creates. */
  public PlannedChange explain(List<String> steps) {
    notes.addAll(steps);
    return this;
  }

  public PlannedChange warn(String warning) {
    warnings.add(warning);
    return this;
  }

  /** Declares a risk that neither the plan nor the writes show. */
  public PlannedChange risking(Risk.Kind kind, String message) {
    risks.add(new Risk(kind, message));
    return this;
  }

  /** Ties the review and the approval to an object that is only read, such as a copy's source. */
  public PlannedChange concerning(HasMetadata source) {
    sources.add(source);
    return this;
  }

  List<HasMetadata> sources() {
    return List.copyOf(sources);
  }

  /** Requires a permission in the project, beside the rights that the writes need. */
  public PlannedChange requiring(HubPermission permission, String refusal) {
    refusalsWithout.put(permission, refusal);
    return this;
  }

  void requirePermissions() {
    refusalsWithout.forEach((permission, refusal) -> {
      if (!cluster.may(permission, project)) {
        // An unreachable cluster grants nothing. A run waits out an outage, but fails on a denial.
        cluster.requireReachable();
        throw new ApiProblem(ApiProblem.Reason.FORBIDDEN, refusal);
      }
    });
  }

  /**
   * Names the request's field that is blamed if the API server refuses a field with this prefix.
   */
  public PlannedChange blame(String manifestField, String requestField) {
    requestFields.put(manifestField, requestField);
    return this;
  }

  /**
   * Names a field whose value differs each time the change is planned, such as a time. An approval
   * doesn't cover it.
   *
   * @param field a prefix of a manifest's field, such as {@code spec.parameters.deadline}
   */
  public PlannedChange varies(String field) {
    varyingFields.add(field);
    return this;
  }

  /** Names the object whose version a request may send. */
  public PlannedChange editing(EditedObject read) {
    edited = Optional.of(read);
    return this;
  }

  Optional<EditedObject> edited() {
    return edited;
  }

  /** Has the user type a name before the change is made. */
  public PlannedChange confirmWith(String name) {
    confirmation = Optional.of(name);
    return this;
  }

  public PlannedChange losesData(String nameToConfirm) {
    mayLoseData = true;
    return confirmWith(nameToConfirm);
  }

  /** Declares an effect on a set that isn't written, for which there is no forecast. */
  public PlannedChange replacesPodsOf(String set) {
    replacesOtherPods = true;
    risks.add(
        new Risk(
            Risk.Kind.INTERRUPTS_CLIENTS,
            "The Pods of %s are replaced one at a time, and their clients must reconnect."
                .formatted(set)));
    return takingTime();
  }

  public boolean replacesOtherPods() {
    return replacesOtherPods;
  }

  /** The operator has work to do after the writes. */
  public PlannedChange takingTime() {
    takesTime = true;
    return this;
  }

  /**
   * Sets a step that runs only when the change is really made. The writes are those of its result.
   */
  public PlannedChange preparedBy(Supplier<PlannedChange> step) {
    preparation = Optional.of(step);
    return this;
  }

  /** Runs the preparation, if there is one. */
  public PlannedChange prepare() {
    return preparation.map(Supplier::get).orElse(this);
  }

  public UserCluster cluster() {
    return cluster;
  }

  public String action() {
    return action;
  }

  public String project() {
    return project;
  }

  public String object() {
    return object;
  }

  public String summary() {
    return summary;
  }

  public String command() {
    return command;
  }

  public List<ClusterWrite> writes() {
    return List.copyOf(writes);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  List<Risk> risks() {
    return List.copyOf(risks);
  }

  public Map<String, String> requestFields() {
    return Map.copyOf(requestFields);
  }

  public List<String> varyingFields() {
    return List.copyOf(varyingFields);
  }

  public boolean mayLoseData() {
    return mayLoseData;
  }

  /** Limits an approval of this change to the time in which its set is a standby. */
  public PlannedChange onStandby() {
    isOnStandby = true;
    return warn("%s/%s/%s is a standby of another set.".formatted(cluster.name(), project, object));
  }

  /** Sets the query of the route for rollouts that judges this change, instead of the whole set. */
  public PlannedChange awaiting(Map<String, String> rolloutQuery) {
    goal = Map.copyOf(rolloutQuery);
    return this;
  }

  public Map<String, String> goal() {
    return goal;
  }

  /** Returns the objects that have already done what this change does. */
  public List<String> repeated() {
    return List.copyOf(repeated);
  }

  public boolean isOnStandby() {
    return isOnStandby;
  }

  public boolean takesTime() {
    return takesTime;
  }

  public Optional<String> confirmation() {
    return confirmation;
  }
}
