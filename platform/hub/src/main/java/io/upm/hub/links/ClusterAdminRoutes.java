package io.upm.hub.links;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.ChangeExecutor;
import io.upm.hub.fleet.ClusterInfoRoutes;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.store.StoreKeys;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Registers, labels and removes clusters, and issues their join tokens. */
record ClusterAdminRoutes(FleetServices services, LinkedClusters clusters) {
  private static final int MAX_NAME_LENGTH = 63;

  /** Lets a scanner for leaked secrets recognize a token. */
  private static final String TOKEN_PREFIX = "upmjoin_";

  /** The schema JoinToken of the API. */
  private record JoinToken(String cluster, String token, Instant expires, String command) {}

  void addTo(ApiRoutes routes) {
    routes.post("/clusters", this::add);
    routes.patch(ClusterRoutes.CLUSTER, this::changeLabels);
    routes.delete(ClusterRoutes.CLUSTER, this::remove);
    routes.post(ClusterRoutes.CLUSTER + "/join-token", this::renewToken);
  }

  /** Returns the name of a new cluster in lower case. */
  static String parseName(String text, String field) {
    return ResourcePath.newName(
        RequestFields.of(HubJson.object().put(field, text), ""), field, MAX_NAME_LENGTH);
  }

  private ApiReply add(ApiCall call) {
    requireManager(call, "cluster.add", /* name= */ "");
    RequestFields fields = call.fields("name", "labels");
    String name = ResourcePath.newName(fields, "name", MAX_NAME_LENGTH);
    Map<String, String> labels = fields.labels("labels");
    if (isLocal(name) || find(name).isPresent()) {
      String detail =
          isLocal(name)
              ? "%s is the name of the hub's own cluster. Choose another name.".formatted(name)
              : "Cluster %s exists already. Choose another name, or renew its join token."
                  .formatted(name);
      throw new ApiProblem(
          ApiProblem.Reason.CONFLICT, detail, List.of(new ApiProblem.FieldError("name", detail)));
    }
    JoinToken token = newToken(call, name);
    apply(
        call,
        intent("cluster.add", name, "Register cluster %s.".formatted(name), diff(Map.of(), labels)),
        handle -> storeToken(handle, ClusterTable.insert(handle, name, labels, now()), token));
    return ApiReply.ok(token);
  }

  private ApiReply changeLabels(ApiCall call) {
    String name = nameIn(call);
    requireManager(call, "cluster.change", name);
    RequestFields fields = call.fields("labels");
    if (!fields.has("labels")) {
      throw fields.missing("labels");
    }
    Map<String, String> labels = fields.labels("labels");
    String stored = isLocal(name) ? ClusterRow.LOCAL : requireLinked(name).name();
    Optional<ClusterRow> current = find(stored);
    String summary = "Change the labels of cluster %s.".formatted(name);
    // A stale request has not asked to remove the labels that its user never saw.
    current.ifPresent(row ->
        services
            .audit()
            .requireVersion(
                call,
                row.registration().version(name),
                intent("cluster.change", name, summary, diff(Map.of(), labels))));
    Map<String, String> before = current.map(ClusterRow::labels).orElse(Map.of());
    apply(
        call,
        intent("cluster.change", name, summary, diff(before, labels)),
        handle -> {
          if (isLocal(name) && ClusterTable.byName(handle, stored).isEmpty()) {
            var _ = ClusterTable.insert(handle, stored, Map.of(), now());
          }
          ClusterRow row = require(handle, stored);
          row.registration().version(name).requireMatch(call);
          ClusterTable.setLabels(handle, row, labels);
        });
    return ApiReply.ok(
        ClusterInfoRoutes.item(services.fleet(), services.fleet().require(name), call.caller()));
  }

  private ApiReply remove(ApiCall call) {
    String name = nameIn(call);
    requireManager(call, "cluster.remove", name);
    ClusterRow row = requireLinked(name);
    AuditTrail.Intent removal =
        intent(
            "cluster.remove",
            name,
            "Remove cluster %s from the hub. Its databases keep running.".formatted(name),
            diff(row.labels(), Map.of()));
    services.audit().requireVersion(call, row.registration().version(name), removal);
    ChangeExecutor.requireConfirmation(name, call.query("confirm"));
    apply(call, removal, handle -> ClusterTable.remove(handle, require(handle, name), now()));
    return ApiReply.noContent();
  }

  private ApiReply renewToken(ApiCall call) {
    String name = nameIn(call);
    requireManager(call, "cluster.renew-token", name);
    JoinToken token = newToken(call, requireLinked(name).name());
    apply(
        call,
        intent(
            "cluster.renew-token",
            name,
            "Issue a new join token for cluster %s.".formatted(name),
            /* diff= */ ""),
        handle -> storeToken(handle, require(handle, name), token));
    return ApiReply.ok(token);
  }

  /** An attempt without the permission is audited too. */
  private void requireManager(ApiCall call, String action, String name) {
    if (!services.fleet().allows(call.caller(), HubPermission.MANAGE_CLUSTERS)) {
      var _ =
          services
              .audit()
              .record(
                  call.caller(),
                  intent(action, name, "Manage clusters.", /* diff= */ ""),
                  () -> {
                    services.fleet().require(call.caller(), HubPermission.MANAGE_CLUSTERS);
                    return true;
                  });
    }
  }

  private void apply(ApiCall call, AuditTrail.Intent intent, Consumer<Handle> transaction) {
    var _ =
        services
            .audit()
            .record(
                call.caller(),
                intent,
                () -> {
                  services.database().change(transaction);
                  return true;
                });
    clusters.publishChange();
  }

  private JoinToken newToken(ApiCall call, String name) {
    return new JoinToken(
        name,
        TOKEN_PREFIX + StoreKeys.newSecret(),
        now().plus(LinkAdmission.TOKEN_LIFETIME).truncatedTo(ChronoUnit.SECONDS),
        "upm cluster join " + hubUrl(call));
  }

  /** The hub itself speaks plain HTTP, so without a public URL it knows only its host name. */
  private String hubUrl(ApiCall call) {
    return services
        .publicUrl()
        .map(URI::toString)
        .or(() ->
            call.header("host")
                .filter(host -> host.matches("[-.:\\w]+") && !host.matches("(localhost|127\\.).*"))
                .map("https://"::concat))
        .orElse("https://HUB_HOST");
  }

  private void storeToken(Handle handle, ClusterRow row, JoinToken token) {
    ClusterTable.setToken(handle, row, StoreKeys.digest(token.token()), token.expires(), now());
  }

  private static String nameIn(ApiCall call) {
    String name = call.path("cluster").toLowerCase(Locale.ROOT);
    if (name.length() > MAX_NAME_LENGTH) {
      throw ApiProblem.notFound("Cluster", name);
    }
    return ResourcePath.requireName("Cluster", name);
  }

  private boolean isLocal(String name) {
    return name.equals(services.fleet().local().name());
  }

  private ClusterRow requireLinked(String name) {
    if (isLocal(name)) {
      throw ApiProblem.conflict(
          "The hub runs in cluster %s, so that cluster has no link and can't be removed."
              .formatted(name));
    }
    return services.database().read(handle -> require(handle, name));
  }

  private Optional<ClusterRow> find(String name) {
    return services.database().read(handle -> ClusterTable.byName(handle, name));
  }

  private static ClusterRow require(Handle handle, String name) {
    return ClusterTable.byName(handle, name)
        .orElseThrow(() -> ApiProblem.notFound("Cluster", name));
  }

  private Instant now() {
    return services.clock().instant();
  }

  private static AuditTrail.Intent intent(String action, String name, String summary, String diff) {
    return new AuditTrail.Intent(action, name, /* project= */ "", name, summary, diff);
  }

  private static String diff(Map<String, String> before, Map<String, String> after) {
    return Stream.concat(linesOnlyIn(before, after, "-"), linesOnlyIn(after, before, "+"))
        .collect(Collectors.joining());
  }

  private static Stream<String> linesOnlyIn(
      Map<String, String> labels, Map<String, String> other, String sign) {
    return labels.entrySet().stream()
        .filter(label -> !label.getValue().equals(other.get(label.getKey())))
        .map(label -> "%s%s: %s\n".formatted(sign, label.getKey(), label.getValue()));
  }
}
