package io.upm.hub.engines.clone;

import io.upm.api.Clone;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.ClonedSet;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.MaskScripts;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.CloneLookup;
import io.upm.operations.operation.Patches;
import io.upm.operations.plan.Risk;
import io.upm.operations.planner.ClonePlanner;
import io.upm.operations.planner.OperationPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The clones of a project. They are not below their UnitSet, because a refresh recreates that, and
 * a failed or expired clone has none.
 */
public record CloneRoutes(RequestedSet.Finder sets) {
  private static final String CLONE = ClusterRoutes.CLONES + "/{id}";

  private static final String UNSHARE = "stopSharingWith";

  private record CloneList(List<CloneItem> items) {}

  /** The Clone in a request's path, which the caller may read. */
  private record RequestedClone(UserCluster cluster, Clone resource) {
    String project() {
      return resource.getMetadata().getNamespace();
    }

    String name() {
      return resource.getMetadata().getName();
    }

    CloneLookup lookup() {
      return new CloneLookup(cluster.reader(project()));
    }

    ClonePlanner planner() {
      return new ClonePlanner(cluster.reader(project()), Instant.now());
    }
  }

  public void addTo(ClusterRoutes routes) {
    routes.get(ClusterRoutes.CLONES, this::list);
    routes.post(ClusterRoutes.CLONES, call -> new NewCloneRequest(sets, call).plan());
    routes.get(CLONE, call -> ApiReply.ok(CloneItem.of(find(call).resource())));
    routes.post(CLONE + "/refresh", this::refresh);
    routes.patch(CLONE, call -> call.body().has(UNSHARE) ? stopSharing(call) : changeExpiry(call));
    routes.delete(CLONE, this::delete);
  }

  private RequestedClone find(ApiCall call) {
    UserCluster cluster = sets.fleet().of(call);
    return new RequestedClone(
        cluster, cluster.require(Clone.class, call.path("project"), call.path("id")));
  }

  private ApiReply list(ApiCall call) {
    Optional<String> from = call.query("from");
    return ApiReply.ok(
        new CloneList(
            sets.fleet().of(call).list(Clone.class, call.path("project")).stream()
                .filter(clone ->
                    from.isEmpty()
                        || (!clone.crossesNamespaces()
                            && from.get().equalsIgnoreCase(clone.getSpec().unitSet())))
                .map(CloneItem::of)
                .sorted(Comparator.comparing(CloneItem::name))
                .toList()));
  }

  private PlannedChange refresh(ApiCall call) {
    RequestFields fields = call.fields("until", MaskScripts.FIELD);
    RequestedClone clone = find(call);
    Clone resource = clone.resource();
    ClonePlanner planner = clone.planner();
    var common = new CloneFields(fields, planner);
    Optional<String> until = common.until();
    Optional<String> newScript =
        common.script().filter(script -> !script.equals(resource.getSpec().mask()));
    Optional<UnitSet> source = unmaskedSource(clone);
    boolean hasData = CloneItem.of(resource).data() != null;
    PlannedChange change =
        CloneExposure.ofRefresh(resource, source, until, newScript)
            .begin(
                clone.cluster(),
                "clone.refresh",
                clone.project(),
                clone.name(),
                planner.refresh(resource, until, newScript));
    source.ifPresent(change::concerning);
    source
        .filter(set -> CloneExposure.isNewer(set, resource))
        .ifPresent(set ->
            change.warn(
                "%s is not the database that %s was created from, but a new one with the same name."
                    .formatted(set.getMetadata().getName(), clone.name())));
    return change
        .editing(CloneItem.edited(resource))
        .varies("spec.refresh")
        .takingTime()
        .blame("spec.", "")
        .explain(
            hasData
                ? List.of(
                    "Its address and its passwords stay. If the copy fails, it keeps its data.")
                : List.of())
        .describe(
            (hasData
                    ? "Replace the data of the clone %s by a new copy of %s%s%s."
                    : "Try again to create the clone %s as a copy of %s%s%s.")
                .formatted(
                    clone.name(),
                    resource.getSpec().unitSet(),
                    until.map(", as of "::concat).orElse(""),
                    newScript.map(_ -> ", and mask it with a new script").orElse("")),
            ShellCommand.upm("clone", "--refresh", clone.name())
                .option("--until", until)
                .option("--mask", newScript.map(_ -> CloneFields.SCRIPT_FILE))
                .in(clone.project()));
  }

  /** Returns empty for a masked clone. The runtime copies nothing else from another project. */
  private static Optional<UnitSet> unmaskedSource(RequestedClone clone) {
    String source = clone.resource().getSpec().unitSet();
    if (clone.resource().crossesNamespaces() || clone.lookup().findMasked(source).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        clone
            .cluster()
            .find(UnitSet.class, clone.project(), source)
            .orElseThrow(() ->
                ApiProblem.conflict(
                    "The source %s doesn't exist, so %s can't be refreshed."
                        .formatted(source, clone.name()))));
  }

  private PlannedChange stopSharing(ApiCall call) {
    List<String> projects = call.fields(UNSHARE).texts(UNSHARE);
    RequestedClone clone = find(call);
    List<String> allowed = clone.resource().getSpec().allowedNamespaces();
    if (projects.isEmpty() || !allowed.containsAll(projects)) {
      throw ApiProblem.invalid(
          UNSHARE,
          "Choose among the projects that may copy it, which are: %s."
              .formatted(allowed.isEmpty() ? "none" : String.join(", ", allowed)));
    }
    OperationPlan plan = clone.planner().stopSharing(clone.resource(), projects);
    return new PlannedChange(clone.cluster(), "clone.unshare", clone.project(), clone.name())
        .following(plan)
        .editing(CloneItem.edited(clone.resource()))
        .describe(
            "Stop sharing the clone %s with %s."
                .formatted(clone.name(), String.join(", ", projects)),
            ShellCommand.patch(
                    "clone",
                    clone.name(),
                    Patches.specField(
                        "allowedNamespaces",
                        plan.writes().getFirst().body().at("/spec/allowedNamespaces")))
                .in(clone.project()));
  }

  /** An earlier expiry deletes the clone, so it must not be a way round the rules for that. */
  private PlannedChange changeExpiry(ApiCall call) {
    RequestFields fields = call.fields("expiresIn");
    RequestedClone clone = find(call);
    ClonePlanner planner = clone.planner();
    Duration remaining =
        new CloneFields(fields, planner)
            .duration("expiresIn")
            .orElseThrow(() -> fields.missing("expiresIn"));
    String typed = fields.requiredText("expiresIn");
    Optional<Instant> current = ClonePlanner.expiryOf(clone.resource());
    Instant expiry = planner.expiryIn(clone.resource(), remaining);
    boolean isEarlier = current.map(expiry::isBefore).orElse(true);
    PlannedChange change =
        new PlannedChange(
                clone.cluster(),
                isEarlier ? ClonedSet.DELETE_ACTION : "clone.extend",
                clone.project(),
                clone.name())
            .following(planner.expireIn(clone.resource(), remaining))
            .editing(CloneItem.edited(clone.resource()))
            .varies("spec.expiresAfter")
            .blame("spec.expiresAfter", "expiresIn")
            // The summary must not change between the review and the request.
            .explain(
                List.of(
                    "It expires at %s. spec.expiresAfter counts from its creation."
                        .formatted(expiry)))
            .describe(
                "Let the clone %s expire in %s, instead of %s."
                    .formatted(
                        clone.name(), typed, current.map(time -> "at " + time).orElse("never")),
                ShellCommand.upm("clone", clone.name(), "--expires", typed).in(clone.project()));
    return isEarlier
        ? change.risking(
            Risk.Kind.LOSES_DATA,
            "%s and its volumes are deleted sooner than they would have been."
                .formatted(clone.name()))
        : change;
  }

  private PlannedChange delete(ApiCall call) {
    RequestedClone clone = find(call);
    return deleting(
        new PlannedChange(clone.cluster(), ClonedSet.DELETE_ACTION, clone.project(), clone.name())
            .editing(CloneItem.edited(clone.resource())),
        clone.resource());
  }

  /** Completes a change that deletes a clone, whether the request has named it or its UnitSet. */
  public static PlannedChange deleting(PlannedChange change, Clone resource) {
    var clone = new RequestedClone(change.cluster(), resource);
    clone
        .lookup()
        .findSet(resource)
        .filter(set -> Boolean.TRUE.equals(set.getSpec().deletionProtection()))
        .ifPresent(_ -> {
          throw ApiProblem.conflict(
              "%s has deletion protection. Turn that off first.".formatted(clone.name()));
        });
    return change
        .following(clone.planner().delete(resource))
        .takingTime()
        .describe(
            "Delete the clone %s with its volumes and passwords. Its source %s is not changed."
                .formatted(clone.name(), resource.getSpec().unitSet()),
            ShellCommand.upm("clone", "--delete", clone.name()).in(clone.project()));
  }
}
