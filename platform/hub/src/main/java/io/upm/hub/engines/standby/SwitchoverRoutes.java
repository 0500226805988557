package io.upm.hub.engines.standby;

import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.UserCluster;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The planned switchover between a UnitSet and its standby. Each request names the other set as its
 * peer.
 */
public record SwitchoverRoutes(RequestedSet.Finder sets) {
  private static final String SWITCHOVER = ClusterRoutes.UNIT_SET + "/switchover";

  private record Peer(String cluster, String project, String name) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(SWITCHOVER + "-check", this::check);
    routes.get(SWITCHOVER, call -> ApiReply.ok(queriedPair(call).progress()));
    routes.post(SWITCHOVER, this::planRole);
  }

  private ApiReply check(ApiCall call) {
    SwitchoverPair pair = queriedPair(call);
    pair.requireRequestable();
    RequestedSet standby = pair.standby();
    return ApiReply.ok(new Peer(standby.cluster().name(), standby.project(), standby.name()));
  }

  private SwitchoverPair queriedPair(ApiCall call) {
    RequestedSet source = sets.of(call);
    return SwitchoverPair.of(
        source,
        peerOf(source, RequestFields.of(HubJson.MAPPER.valueToTree(call.queryParameters()), "")));
  }

  private PlannedChange planRole(ApiCall call) {
    RequestFields fields = call.fields("role", "peerCluster", "peerProject", "peerName", "address");
    String role =
        fields
            .choice("role", List.of("standby", "source"))
            .orElseThrow(() -> fields.missing("role"));
    Optional<String> address = fields.text("address").map(SwitchoverRoutes::requireAddress);
    if (role.equals("source") && address.isPresent()) {
      throw ApiProblem.invalid(
          "address", "Only the set that becomes the standby streams from an address.");
    }
    RequestedSet set = sets.of(call);
    RequestedSet peer = peerOf(set, fields);
    return role.equals("standby")
        ? SwitchoverPair.of(set, peer).demotion(address)
        : SwitchoverPair.of(peer, set).promotion();
  }

  private static String requireAddress(String text) {
    if (!StandbyOfSpec.isAddress(text)) {
      // The value is not repeated, because a pasted URL may have a password.
      throw ApiProblem.invalid(
          "address", "Use HOST or HOST:PORT, such as orders.west.example.com.");
    }
    return text;
  }

  private RequestedSet peerOf(RequestedSet set, RequestFields fields) {
    var cluster =
        new UserCluster(
            sets.fleet().require(fields.requiredText("peerCluster")), set.cluster().caller());
    String project = fields.text("peerProject").orElse(set.project()).toLowerCase(Locale.ROOT);
    String name = fields.text("peerName").orElse(set.name()).toLowerCase(Locale.ROOT);
    set.requireOwnerOfBoth("A switchover", cluster, project);
    RequestedSet peer =
        cluster
            .find(UnitSet.class, project, name)
            .map(found -> new RequestedSet(cluster, found, sets.engines()))
            .orElseThrow(() ->
                ApiProblem.conflict(
                    "%s/%s has no database %s to switch over with."
                        .formatted(cluster.name(), project, name)));
    if (peer.qualifiedName().equals(set.qualifiedName())) {
      throw ApiProblem.conflict(
          "%s can't switch over with itself. Name the cluster and the project of its standby."
              .formatted(set.qualifiedName()));
    }
    return peer;
  }
}
