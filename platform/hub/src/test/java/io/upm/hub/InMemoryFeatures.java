package io.upm.hub;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.NamedRights;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands in for the cluster: administrators may do everything, and tests script four routes. */
final class InMemoryFeatures implements HubFeatures {
  static final String PROJECTS = "/clusters/local/projects";
  static final String UNIT_SET = PROJECTS + "/shop/unitsets/orders";
  static final String REVEALED_PASSWORD = "revealed-database-password";

  final AuditTrail audit;
  final ChangeFeed feed;
  final List<String> projects = new CopyOnWriteArrayList<>();
  final List<String> rolesRemoved = new CopyOnWriteArrayList<>();
  volatile Map<String, String> loginSecret = Map.of();
  volatile boolean ready = true;

  /** Runs within each change of the cluster, before it takes effect. */
  volatile Runnable duringChange = () -> {};

  volatile ApiReply.Streamed log = _ -> {};

  InMemoryFeatures(AuditTrail audit, ChangeFeed feed) {
    this.audit = audit;
    this.feed = feed;
  }

  @Override
  public HubAccess access() {
    return (caller, _) -> caller.groups().contains(Caller.ADMINISTRATORS);
  }

  @Override
  public void addRoutes(ApiRoutes routes) {
    String unitSet = "/clusters/{cluster}/projects/{project}/unitsets/{name}";
    routes.get("/clusters", _ -> ApiReply.items(List.of()));
    routes.post("/clusters/{cluster}/projects", this::createProject);
    routes.post(
        unitSet + "/connection/reveal",
        _ -> ApiReply.ok(Map.of("entries", Map.of("password", REVEALED_PASSWORD))));
    routes.get(unitSet + "/units/{unit}/logs", _ -> ApiReply.streamed("application/x-ndjson", log));
  }

  private ApiReply createProject(ApiCall call) {
    String name = call.fields("name").requiredText("name");
    if (!call.dryRun()) {
      var _ =
          audit.record(
              call.caller(),
              new Intent("project.create", "local", name, name, "Create project " + name, ""),
              () -> {
                duringChange.run();
                return projects.add(name);
              });
    }
    return ApiReply.ok(
        Map.of(
            "state",
            call.dryRun() ? "planned" : "applied",
            "summary",
            name,
            "command",
            "",
            "warnings",
            List.of(),
            "mayLoseData",
            false,
            "plan",
            List.of()));
  }

  @Override
  public NamedRights rights() {
    return new NamedRights() {
      @Override
      public List<Right> all(Caller caller) {
        return List.of();
      }

      @Override
      public void revokeRoles(Caller by, String subjectKind, String subject) {
        duringChange.run();
        rolesRemoved.add(subject);
      }
    };
  }

  @Override
  public Map<String, String> loginSecret() {
    return loginSecret;
  }

  @Override
  public boolean ready() {
    return ready;
  }

  @Override
  public Map<String, Long> gauges() {
    return Map.of("upm_hub_projects", (long) projects.size());
  }

  @Override
  public void close() {}
}
