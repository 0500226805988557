package io.upm.hub.engines.set;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.SetTopologySpec;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.EditedObject;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.MaskScripts;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.plan.Redaction;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.SetPlanner;
import io.upm.operations.status.UnitSetRole;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The UnitSet in a request's path, which the caller may read. */
public record RequestedSet(UserCluster cluster, UnitSet set, EngineCatalog engines) {
  /** Finds the UnitSet of a request. */
  public record Finder(ClusterFleet fleet, EngineCatalog engines) {
    public RequestedSet of(ApiCall call) {
      return of(fleet.of(call), call.path("project"), call.path("name"));
    }

    public RequestedSet of(UserCluster cluster, String project, String name) {
      return new RequestedSet(cluster, cluster.require(UnitSet.class, project, name), engines);
    }
  }

  public String project() {
    return set.getMetadata().getNamespace();
  }

  public String name() {
    return set.getMetadata().getName();
  }

  /** Returns {@code CLUSTER/PROJECT/NAME}. */
  public String qualifiedName() {
    return String.join("/", cluster.name(), project(), name());
  }

  /** Whether the set is a standby of another, or is being seeded as one. */
  public boolean isStandby() {
    return StandbySwitchover.isOrBecomesStandby(set);
  }

  /** Returns the folder in {@code spec.standbyOf}, unless the set is detached from it. */
  public Optional<String> desiredSource() {
    return standbyRole()
        .field()
        .filter(_ -> isStandby() || !standbyRole().isOrBecomesDetached())
        .map(StandbyOfSpec::sourceFolder);
  }

  public UnitSetRole standbyRole() {
    return new UnitSetRole(set);
  }

  public UnitSetSpec spec() {
    return set.effectiveSpec();
  }

  /** Returns empty if the engine's plugin is not installed. */
  public Optional<EngineSpec> engine() {
    return engines.find(cluster, spec().type(), spec().pluginVersion());
  }

  public EngineSpec requireEngine() {
    return engine()
        .orElseThrow(() ->
            ApiProblem.conflict(
                "No plugin for %s is active in cluster %s. An administrator can install it on the page Plugins."
                    .formatted(spec().type(), cluster.name())));
  }

  /** Returns the set's mode. Without one, the engine's first applies. */
  public Optional<EngineSpec.Mode> mode() {
    String name =
        Optional.ofNullable(spec().topology())
            .map(SetTopologySpec::mode)
            .or(() -> spec().variable(Names.MODE_VARIABLE))
            .orElse("");
    return knownEngine().flatMap(engine -> engine.mode(name));
  }

  public boolean may(HubPermission permission) {
    return cluster.may(permission, project());
  }

  /** Developers and operators can read the data anyway, through a password or a backup. */
  public boolean maySeeData() {
    return maySeeData(cluster, project());
  }

  static boolean maySeeData(UserCluster cluster, String project) {
    return cluster.may(HubPermission.DEVELOP, project)
        || cluster.may(HubPermission.OPERATE, project);
  }

  /**
   * Masks the passwords in a set's manifest or a part of it, such as those of a script. Whoever may
   * change the set sees them, because an edit sends a whole value back.
   */
  public static JsonNode withoutSecrets(UserCluster cluster, String project, JsonNode manifest) {
    return cluster.may(HubPermission.OWN, project)
        ? manifest
        : new Redaction(List.of()).object(MaskScripts.inUnitSet(manifest));
  }

  /** Hides what an action has reported from a viewer, because it can quote rows in any form. */
  public String visibleOutput(String output) {
    return output.isEmpty() || maySeeData() ? output : Redaction.MASK;
  }

  /**
   * Refuses a caller who doesn't own both this set's project and another one.
   *
   * @param change the subject of the message, such as {@code A move}
   */
  public void requireOwnerOfBoth(String change, UserCluster otherCluster, String otherProject) {
    requireOwner(change, cluster, project());
    requireOwner(change, otherCluster, ResourcePath.requireName("Project", otherProject));
  }

  private static void requireOwner(String change, UserCluster cluster, String project) {
    // An unreachable cluster grants nothing. A run waits out an outage, but fails on a denial.
    cluster.requireReachable();
    if (!cluster.may(HubPermission.OWN, project)) {
      cluster.requireReachable();
      throw new ApiProblem(
          ApiProblem.Reason.FORBIDDEN,
          "%s needs the role owner in both projects, and you don't have it in %s/%s."
              .formatted(change, cluster.name(), project));
    }
  }

  /** Needs the right to read Secrets. */
  public boolean isImporting() {
    return cluster
        .find(Secret.class, project(), Names.importSecret(name()))
        .filter(secret -> secret.hasOwnerReferenceFor(set))
        .isPresent();
  }

  /**
   * Begins a change of this set.
   *
   * @throws ApiProblem if it is the copy in an upgrade or an unfinished clone, and only the runtime
   *     may do that to it
   */
  public PlannedChange change(String action) {
    UpgradeCopy.of(cluster, set)
        .flatMap(copy -> copy.refusalOf(action))
        .or(() -> ClonedSet.of(cluster, set).flatMap(cloned -> cloned.refusalOf(action)))
        .ifPresent(reason -> {
          throw ApiProblem.conflict(reason);
        });
    PlannedChange change =
        new PlannedChange(cluster, action, project(), name()).editing(edited(cluster, set));
    return isStandby() && !isTakingOver() ? change.onStandby() : change;
  }

  public static EditedObject edited(UserCluster cluster, UnitSet set) {
    return EditedObject.ofSpec(set, () -> HubJson.object().set("spec", visibleSpec(cluster, set)));
  }

  /** Returns the spec with its recorded defaults, as the user may see it. */
  public static JsonNode visibleSpec(UserCluster cluster, UnitSet set) {
    return withoutSecrets(
        cluster,
        set.getMetadata().getNamespace(),
        UserCluster.toJson(set.copyWith(set.effectiveSpec())).path("spec"));
  }

  /** Whether this standby may become the primary without another request to it. */
  private boolean isTakingOver() {
    return switch (StandbySwitchover.conditionOf(set).map(Condition::getReason).orElse("")) {
      case StandbyReasons.PROMOTION_PENDING, StandbyReasons.PROMOTING -> true;
      case StandbyReasons.FENCED -> false;
      default -> desiredSource().isEmpty() || standbyRole().isOrBecomesDetached();
    };
  }

  public ClusterWrite patch(JsonNode patch) {
    return ClusterWrite.merge(UnitSet.class, project(), name(), patch);
  }

  public SetPlanner planner() {
    return new SetPlanner(
        cluster.reader(project()),
        set,
        one -> new RequestedSet(cluster, one, engines).knownEngine());
  }

  public boolean hasUnit(@Nullable String unit) {
    return unit != null && unit.matches(Pattern.quote(name()) + "-\\d{1,3}");
  }

  public Optional<KnownEngine> knownEngine() {
    return engines.describe(cluster, spec().type(), spec().pluginVersion());
  }
}
