package io.upm.hub.engines.database;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.DatabaseUser;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProxySpec;
import io.upm.api.UnitSetStatus;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.HubPermission;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.status.ClientSettings;
import io.upm.operations.status.StatusAssembly;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How to connect to a UnitSet. A connection Secret is the only kind of Secret that the hub reveals.
 */
public record ConnectionRoutes(
    RequestedSet.Finder sets, SetStatusReader statuses, AuditTrail audit) {
  private static final String CONNECTION = ClusterRoutes.UNIT_SET + "/connection";

  private record LoginItem(
      String secret,
      boolean administrator,
      @Nullable String user,
      boolean revealable,
      @JsonIgnore Optional<DatabaseUser> declaration) {}

  private record ConnectionItem(
      List<StatusView.ServiceRow> endpoints,
      Map<String, String> settings,
      boolean tls,
      List<LoginItem> logins,
      String command) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(CONNECTION, this::connection);
    routes.query(CONNECTION + "/reveal", this::reveal);
  }

  private ApiReply connection(ApiCall call) {
    RequestedSet set = sets.of(call);
    var endpoints = new ArrayList<StatusView.ServiceRow>();
    var settings = new TreeMap<String, String>();
    for (String name :
        set.spec().proxy() == null
            ? List.of(set.name())
            : List.of(set.name(), set.name() + ProxySpec.SUFFIX)) {
      Snapshot snapshot = statuses.snapshot(set.cluster(), set.project(), name);
      if (snapshot.found()) {
        endpoints.addAll(StatusAssembly.assemble(snapshot).services());
        settings.putAll(ClientSettings.of(snapshot.topologies()));
      }
    }
    return ApiReply.ok(
        new ConnectionItem(
            endpoints,
            settings,
            set.spec().certificateSecret() != null || set.spec().certificateProfile() != null,
            logins(set),
            ShellCommand.upm("connect", set.name()).in(set.project()).toString()));
  }

  /**
   * RBAC can't tell one generated Secret from another, so the administrator's also needs the right
   * to change the set.
   */
  private static List<LoginItem> logins(RequestedSet set) {
    return Stream.concat(
            Optional.ofNullable(set.set().getStatus()).map(UnitSetStatus::binding).stream()
                .map(binding ->
                    new LoginItem(
                        binding.name(),
                        /* administrator= */ true,
                        null,
                        set.may(HubPermission.OWN),
                        Optional.empty())),
            set.cluster().list(DatabaseUser.class, set.project()).stream()
                .filter(user -> user.getSpec().unitSet().equals(set.name()))
                .flatMap(user ->
                    Optional.ofNullable(user.getStatus()).map(ProvisionStatus::binding).stream()
                        .map(binding ->
                            new LoginItem(
                                binding.name(),
                                /* administrator= */ false,
                                ProvisionRoutes.inEngine(user),
                                set.may(HubPermission.DEVELOP),
                                Optional.of(user)))))
        .toList();
  }

  private static boolean isOwnedByASet(Secret secret) {
    return secret.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getKind().equals("UnitSet"));
  }

  private ApiReply reveal(ApiCall call) {
    String name = call.fields("secret").requiredText("secret");
    RequestedSet set = sets.of(call);
    LoginItem login =
        logins(set).stream()
            .filter(one -> one.secret().equals(name))
            .findFirst()
            .orElseThrow(() -> ApiProblem.notFound("Connection Secret", name));
    var intent =
        new AuditTrail.Intent(
            "connection.reveal",
            set.cluster().name(),
            set.project(),
            set.name(),
            "Reveal the password in %s.".formatted(name),
            "");
    return audit.record(
        call.caller(),
        intent,
        () -> {
          if (!login.revealable()) {
            throw new ApiProblem(
                ApiProblem.Reason.FORBIDDEN,
                "Revealing %s needs the role %s in project %s."
                    .formatted(name, login.administrator() ? "owner" : "developer", set.project()));
          }
          Secret secret = set.cluster().require(Secret.class, set.project(), name);
          // A runtime of 0.2.0 writes a user's login and an administrator's into one Secret if
          // their names collide.
          if (isOwnedByASet(secret) && !set.may(HubPermission.OWN)) {
            throw new ApiProblem(
                ApiProblem.Reason.FORBIDDEN,
                "Revealing %s needs the role owner in project %s, because it is an administrator's Secret too."
                    .formatted(name, set.project()));
          }
          login.declaration().ifPresent(new AdoptedPasswords(set)::requireRevealable);
          var entries = new TreeMap<String, String>();
          secret
              .getData()
              .forEach((key, value) ->
                  entries.put(
                      key, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
          return ApiReply.ok(Map.of("entries", entries));
        });
  }
}
