package io.upm.hub.identity;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.NamedRights;
import io.upm.hub.api.NamedRights.Right;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.RequestFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets administrators manage groups. A group exists while it has members or rights, so that a new
 * group never gets the rights of a forgotten one.
 */
final class GroupRoutes {
  private record Group(String name, List<String> members, List<Right> rights) {
    @JsonProperty
    String source() {
      return AccountNames.isOidcGroup(name) ? "oidc" : "local";
    }

    @JsonProperty
    String etag() {
      return version().etag();
    }

    boolean exists() {
      return !members.isEmpty() || !rights.isEmpty();
    }

    ObjectVersion version() {
      return exists()
          ? ObjectVersion.ofFields("Group " + name, name, Map.of("members", members), "members")
          : ObjectVersion.absent("Group " + name);
    }

    Group withMembersAmong(List<HubAccount> accounts) {
      return new Group(
          name,
          accounts.stream()
              .filter(account -> account.groups().contains(name))
              .map(HubAccount::name)
              .toList(),
          rights);
    }
  }

  private final IdentityServices services;
  private final NamedRights rights;

  GroupRoutes(IdentityServices services, NamedRights rights) {
    this.services = services;
    this.rights = rights;
  }

  void addTo(ApiRoutes routes) {
    routes.get("/groups", this::list);
    routes.put("/groups/{group}", this::setMembers);
    routes.delete("/groups/{group}", this::delete);
  }

  static String localGroup(String field, String name) {
    if (AccountNames.isOidcGroup(name)) {
      throw ApiProblem.invalid(
          field,
          "The OIDC provider manages the groups with the prefix oidc:. Change their members there.");
    }
    if (name.equals(Caller.EVERYONE)) {
      throw ApiProblem.invalid(field, "Every account is in the group users. Choose another name.");
    }
    return AccountNames.local(field, name);
  }

  private ApiReply list(ApiCall call) {
    services.changes().requireManager(call.caller());
    var members = new TreeMap<String, List<String>>();
    for (HubAccount account : services.database().read(AccountTable::all)) {
      account
          .groups()
          .forEach(
              group -> members.computeIfAbsent(group, _ -> new ArrayList<>()).add(account.name()));
    }
    Map<String, List<Right>> held = rightsByGroup(call.caller());
    held.keySet().forEach(group -> members.putIfAbsent(group, List.of()));
    return ApiReply.items(
        members.entrySet().stream()
            .map(group ->
                new Group(
                    group.getKey(), group.getValue(), held.getOrDefault(group.getKey(), List.of())))
            .toList());
  }

  private Map<String, List<Right>> rightsByGroup(Caller caller) {
    return rights.all(caller).stream()
        .filter(right -> right.subjectKind().equals(NamedRights.GROUP))
        .filter(right -> !right.subject().equals(Caller.EVERYONE))
        .collect(Collectors.groupingBy(Right::subject));
  }

  private Group read(ApiCall call, String action, String name, List<HubAccount> accounts) {
    Group group =
        new Group(name, List.of(), rightsByGroup(call.caller()).getOrDefault(name, List.of()))
            .withMembersAmong(accounts);
    services.changes().requireVersion(call, group.version(), action, name);
    return group;
  }

  private void replaceMembers(ApiCall call, Group group, List<HubAccount> members) {
    services
        .database()
        .change(handle -> {
          group.withMembersAmong(AccountTable.all(handle)).version().requireMatch(call);
          AccountTable.setMembers(handle, group.name(), members, services.now());
        });
  }

  private ApiReply delete(ApiCall call) {
    String name = AccountNames.normalize(call.path("group"));
    services.changes().requireManager(call, "group.delete", name);
    Group group = read(call, "group.delete", name, services.database().read(AccountTable::all));
    requireDeletable(group);
    if (!call.dryRun()) {
      services
          .changes()
          .run(
              call.caller(),
              Intent.inHub(
                  "group.delete",
                  name,
                  "Delete group %s with its roles.".formatted(name),
                  "members: %s".formatted(group.members())),
              group.members(),
              () -> {
                rights.revokeRoles(call.caller(), NamedRights.GROUP, name);
                replaceMembers(call, group, List.of());
              });
    }
    return ApiReply.noContent();
  }

  private static void requireDeletable(Group group) {
    if (!group.exists()) {
      throw ApiProblem.notFound("Group", group.name());
    }
    if (group.name().equals(Caller.ADMINISTRATORS)) {
      throw ApiProblem.conflict("The hub needs the group administrators, so it can't be deleted.");
    }
    if (AccountNames.isOidcGroup(group.name()) && !group.members().isEmpty()) {
      throw ApiProblem.conflict(
          "The OIDC provider manages group %s. Revoke its roles instead.".formatted(group.name()));
    }
    for (Right right : group.rights()) {
      if (right.rule() != null) {
        throw ApiProblem.conflict(
            "Rule %s needs the approvals of group %s. Change that rule first."
                .formatted(right.rule(), group.name()));
      }
    }
  }

  private ApiReply setMembers(ApiCall call) {
    services.changes().requireManager(call, "group.change", call.path("group"));
    String group = localGroup("group", AccountNames.normalize(call.path("group")));
    RequestFields fields = call.fields("members");
    if (!fields.has("members")) {
      throw fields.missing("members");
    }
    List<HubAccount> accounts = services.database().read(AccountTable::all);
    Group current = read(call, "group.change", group, accounts);
    List<String> before = current.members();
    List<String> after =
        fields.texts("members").stream().map(AccountNames::normalize).distinct().sorted().toList();
    List<HubAccount> members =
        after.stream()
            .map(name ->
                accounts.stream()
                    .filter(account -> account.name().equals(name))
                    .findFirst()
                    .orElseThrow(() ->
                        ApiProblem.notAllowed(
                            "members",
                            name,
                            "the names of existing accounts. An OIDC user has one after the first login")))
            .toList();
    String self = call.caller().name();
    if (group.equals(Caller.ADMINISTRATORS) && before.contains(self) && !after.contains(self)) {
      throw UserRoutes.notYourself("leave the group administrators");
    }
    if (!call.dryRun()) {
      services
          .changes()
          .run(
              call.caller(),
              Intent.inHub(
                  "group.change",
                  group,
                  "Set the members of group %s.".formatted(group),
                  "members: %s -> %s".formatted(before, after)),
              Stream.concat(before.stream(), after.stream()).toList(),
              () -> replaceMembers(call, current, members));
    }
    return ApiReply.ok(new Group(group, after, current.rights()));
  }
}
