package io.upm.hub.engines.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubPermission;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.ViewException;
import io.upm.operations.backup.AccidentGroup;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.backup.RecoveryScope;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.RestorePoint;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The accidents and restore points in a UnitSet's logs. A search is a GrpcCall that only reads, so
 * it needs no ticket. Everyone who may view the set sees the result of the latest one.
 */
public record AccidentRoutes(RequestedSet.Finder sets) {
  private static final String ACCIDENTS = ClusterRoutes.UNIT_SET + "/accidents";

  private record SearchResult(
      List<AccidentItem> items,
      List<GroupItem> groups,
      boolean incomplete,
      List<String> notes,
      @Nullable String searched,
      boolean searching,
      @Nullable String problem) {}

  /**
   * The schema {@code AccidentGroup}.
   *
   * @param statements indexes of the list's items, the oldest first
   */
  private record GroupItem(
      List<Integer> statements,
      String database,
      List<String> schemas,
      List<String> tables,
      boolean routine) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(ACCIDENTS, this::list);
    routes.query(ACCIDENTS + "/search", this::search);
    routes.post(ClusterRoutes.UNIT_SET + "/restore-points", this::createRestorePoint);
  }

  private ApiReply list(ApiCall call) {
    RequestedSet set = sets.of(call);
    return ApiReply.ok(resultOf(callsLike(set, requestedCall(set, call::query))));
  }

  private ApiReply search(ApiCall call) {
    RequestedSet set = sets.of(call);
    if (!set.may(HubPermission.OPERATE)) {
      throw new ApiProblem(
          ApiProblem.Reason.FORBIDDEN,
          "Searching the logs needs the role operator in project %s.".formatted(set.project()));
    }
    GrpcCall requested = requestedCall(set, call.fields("database", "table")::text);
    var calls = new ArrayList<>(callsLike(set, requested));
    if (!call.dryRun() && calls.stream().noneMatch(AccidentRoutes::isRunning)) {
      calls.addFirst(set.cluster().client().resource(requested).create());
    }
    return ApiReply.ok(resultOf(calls));
  }

  private static GrpcCall requestedCall(
      RequestedSet set, Function<String, Optional<String>> filter) {
    obstacle(set)
        .ifPresent(message -> {
          throw ApiProblem.conflict(message);
        });
    return new AccidentSearch(
            set.set(),
            filter.apply("database"),
            filter.apply("table").stream().toList(),
            /* transaction= */ Optional.empty())
        .call();
  }

  /** Returns why a set can neither search its logs nor recover a table. */
  static Optional<String> obstacle(RequestedSet set) {
    return isSupported(set)
        ? AccidentSearch.obstacle(set.set())
        : Optional.of(
            "The plugin for %s in cluster %s can't recover a table. Restore into a new database instead."
                .formatted(set.spec().type(), set.cluster().name()));
  }

  static boolean isSupported(RequestedSet set) {
    return set.engine()
        .filter(engine -> AccidentSearch.isSupportedBy(engine, set.set()))
        .isPresent();
  }

  /** Returns the newest first. A search with another filter or store would hide accidents. */
  private static List<GrpcCall> callsLike(RequestedSet set, GrpcCall requested) {
    GrpcCallSpec spec = requested.getSpec();
    return set.cluster().list(GrpcCall.class, set.project()).stream()
        .filter(one ->
            one.getSpec().action().equals(spec.action())
                && set.hasUnit(one.getSpec().targetUnit())
                && Objects.equals(one.getSpec().store(), spec.store())
                && one.getSpec().parameterTree().equals(spec.parameterTree()))
        // A deleted set of the same name had other logs.
        .filter(one -> !created(one).isBefore(created(set.set())))
        .sorted(Comparator.<GrpcCall, Instant>comparing(AccidentRoutes::created).reversed())
        .toList();
  }

  private static SearchResult resultOf(List<GrpcCall> calls) {
    boolean searching = calls.stream().anyMatch(AccidentRoutes::isRunning);
    String problem = null;
    for (GrpcCall call : calls) {
      try {
        AccidentList list = AccidentSearch.resultOf(call);
        return new SearchResult(
            list.accidents().stream().map(AccidentItem::of).toList(),
            groupsOf(list.accidents()),
            list.incomplete(),
            list.notes(),
            created(call).toString(),
            searching,
            problem);
      } catch (ViewException e) {
        if (problem == null && !searching) {
          problem = e.getMessage();
        }
      }
    }
    return new SearchResult(
        List.of(),
        List.of(),
        /* incomplete= */ false,
        List.of(),
        /* searched= */ null,
        searching,
        problem);
  }

  /** A restore point's group has what was hit since, if that was in one database. */
  private static List<GroupItem> groupsOf(List<Accident> entries) {
    var indexes = new HashMap<Accident, Integer>();
    entries.forEach(entry -> indexes.put(entry, indexes.size()));
    var items = new ArrayList<GroupItem>();
    BiConsumer<List<Accident>, Optional<AccidentGroup>> add =
        (statements, hit) -> {
          RecoveryScope scope =
              hit.map(AccidentGroup::scope).orElse(RecoveryScope.ofDatabase(/* database= */ ""));
          items.add(
              new GroupItem(
                  statements.stream().map(one -> indexes.getOrDefault(one, 0)).toList(),
                  scope.database(),
                  scope.schemas(),
                  scope.tables(),
                  hit.filter(AccidentGroup::isRoutine).isPresent()));
        };
    AccidentGroup.of(entries).forEach(group -> add.accept(group.statements(), Optional.of(group)));
    for (Accident entry : entries) {
      if (entry.kind() == Accident.Kind.RESTORE_POINT) {
        List<AccidentGroup> since = AccidentGroup.since(entry, entries);
        add.accept(List.of(entry), since.stream().findFirst().filter(_ -> since.size() == 1));
      }
    }
    items.sort(Comparator.comparing(item -> item.statements().getFirst()));
    return items;
  }

  private PlannedChange createRestorePoint(ApiCall call) {
    String name = call.fields("name").requiredText("name");
    RequestedSet set = sets.of(call);
    OperationPlan plan =
        KubernetesErrors.forField(
            "name",
            () ->
                RestorePoint.plan(
                    set.cluster().reader(set.project()),
                    set.set(),
                    Optional.of(set.requireEngine()),
                    name));
    return set.change("restore-point.create")
        .following(plan)
        .takingTime()
        .describe(
            "Create restore point %s in %s.".formatted(name, set.name()),
            ShellCommand.upm("restore-point", set.name(), name).in(set.project()));
  }

  /** Without a runtime, nothing ends a call at its deadline. */
  private static boolean isRunning(GrpcCall call) {
    return (call.getStatus() == null || !call.getStatus().ended())
        && call.getSpec()
            .deadline()
            .filter(limit -> created(call).plus(limit).isAfter(Instant.now()))
            .isPresent();
  }

  private static Instant created(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }
}
