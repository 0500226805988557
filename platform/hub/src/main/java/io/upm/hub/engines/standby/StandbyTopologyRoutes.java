package io.upm.hub.engines.standby;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStore;
import io.upm.hub.engines.set.UnitSetRow;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.status.UnitSetRole;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a source and its standbys in all clusters, starting from any of them. Only a folder in the
 * bucket links them. The clusters' rows narrow the search, and the caller's rights limit it.
 */
public record StandbyTopologyRoutes(RequestedSet.Finder sets) {
  private record Topology(
      @Nullable String sourceFolder, List<Member> members, List<String> unreachableClusters) {}

  private record Member(
      UnitSetRow row,
      String role,
      String reason,
      String message,
      List<MemberUnit> units,
      @Nullable Long lagSeconds,
      @Nullable String dataUntil,
      boolean streaming,
      @Nullable String delay,
      boolean held,
      @Nullable String until) {}

  private record MemberUnit(String name, String role, boolean ready) {}

  private record Found(FleetCluster cluster, List<Member> members) {}

  /** The search for the other sets of the source in a folder. */
  private record Search(RequestedSet start, String folder) {
    /**
     * Returns the rows that may belong to it, as {@code PROJECT/NAME}. A standby has no primary.
     */
    List<String> candidatesIn(FleetCluster cluster) {
      return cluster.sets().entrySet().stream()
          .filter(row -> row.getValue().engine().equals(start.spec().type()))
          .filter(row -> row.getValue().primary().isEmpty() || mayBeSource(row.getKey()))
          .map(Map.Entry::getKey)
          .filter(key -> !start.qualifiedName().equals(cluster.name() + "/" + key))
          .filter(key ->
              cluster.reviews().mayView(start.cluster().caller(), FleetCluster.namespaceOf(key)))
          .toList();
    }

    /** A successor whose units are stopped no longer says which set it follows. */
    private boolean isSourceOrSuccessor(String other) {
      return other.equals(folder) || start.desiredSource().equals(Optional.of(other));
    }

    private boolean mayBeSource(String key) {
      return folder.endsWith("/" + key + "/");
    }

    Found readFrom(FleetCluster cluster) {
      var user = new UserCluster(cluster, start.cluster().caller());
      return new Found(
          cluster,
          candidatesIn(cluster).stream().flatMap(key -> readMember(user, key).stream()).toList());
    }

    private Optional<Member> readMember(UserCluster cluster, String key) {
      String[] name = key.split("/", 2);
      try {
        return cluster
            .find(UnitSet.class, name[0], name[1])
            .map(set -> new RequestedSet(cluster, set, start.engines()))
            .filter(set -> set.isStandby() || mayBeSource(key))
            .map(StandbyStatus::read)
            .filter(status ->
                status.followedFolder().equals(Optional.of(folder))
                    || ownFolder(status.set()).filter(this::isSourceOrSuccessor).isPresent())
            .map(StandbyTopologyRoutes::describe);
      } catch (ApiProblem problem) {
        // The right to view is cached, and may have been revoked.
        if (problem.reason() == ApiProblem.Reason.FORBIDDEN) {
          return Optional.empty();
        }
        throw problem;
      }
    }
  }

  public void addTo(ClusterRoutes routes) {
    routes.get(
        ClusterRoutes.UNIT_SET + "/standbys", call -> ApiReply.ok(topologyOf(sets.of(call))));
  }

  private Topology topologyOf(RequestedSet set) {
    if (!set.isStandby() && StandbySwitchover.conditionOf(set.set()).isEmpty()) {
      return new Topology(null, List.of(), List.of());
    }
    StandbyStatus status = StandbyStatus.read(set);
    Member own = describe(status);
    return status
        .followedFolder()
        .or(() -> ownFolder(set).filter(_ -> !set.isStandby()))
        .map(folder -> searchClusters(new Search(set, folder), own))
        .orElseGet(() -> new Topology(null, List.of(own), List.of()));
  }

  private Topology searchClusters(Search search, Member own) {
    List<FleetCluster> clusters = sets.fleet().all();
    List<Found> answers =
        ClusterFleet.fromResponsive(clusters, cluster -> List.of(search.readFrom(cluster)));
    return new Topology(
        search.folder(),
        Stream.concat(Stream.of(own), answers.stream().flatMap(found -> found.members().stream()))
            .sorted(
                Comparator.comparing(Member::role)
                    .thenComparing(member ->
                        String.join(
                            "/",
                            member.row().cluster(),
                            member.row().project(),
                            member.row().name())))
            .toList(),
        clusters.stream()
            .filter(cluster -> answers.stream().map(Found::cluster).noneMatch(cluster::equals))
            .filter(cluster -> !search.candidatesIn(cluster).isEmpty())
            .map(FleetCluster::name)
            .toList());
  }

  private static Optional<String> ownFolder(RequestedSet set) {
    return SetStore.find(set).map(store -> store.folderOf(set));
  }

  private static Member describe(StandbyStatus status) {
    RequestedSet set = status.set();
    Optional<Condition> condition = StandbySwitchover.conditionOf(set.set());
    Optional<UnitSetRole> standby = Optional.of(set.standbyRole()).filter(_ -> set.isStandby());
    return new Member(
        UnitSetRow.of(set.cluster().cluster(), set.set()),
        set.isStandby() ? "standby" : "source",
        condition.map(Condition::getReason).orElse(""),
        condition.map(Condition::getMessage).orElse(""),
        status
            .units()
            .propertyStream()
            .map(unit ->
                new MemberUnit(
                    unit.getKey(),
                    unit.getValue().path("role").asText(),
                    unit.getValue().path("ready").asBoolean()))
            .toList(),
        status.lagSeconds().orElse(null),
        status.dataUntil().map(Instant::toString).orElse(null),
        status.isStreaming(),
        standby.flatMap(UnitSetRole::field).map(StandbyOfSpec::delay).orElse(null),
        standby.flatMap(UnitSetRole::limit).isPresent(),
        standby.flatMap(UnitSetRole::until).orElse(null));
  }
}
