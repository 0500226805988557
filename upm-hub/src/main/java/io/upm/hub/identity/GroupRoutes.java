package io.upm.hub.identity;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.RequestFields;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lets administrators manage groups. A group exists while it has members. */
final class GroupRoutes {
  private record Group(String name, String source, List<String> members) {}

  private final IdentityServices services;

  GroupRoutes(IdentityServices services) {
    this.services = services;
  }

  void addTo(ApiRoutes routes) {
    routes.get("/groups", this::list);
    routes.put("/groups/{group}", this::setMembers);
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
    return ApiReply.items(
        members.entrySet().stream()
            .map(group ->
                new Group(
                    group.getKey(),
                    AccountNames.isOidcGroup(group.getKey()) ? "oidc" : "local",
                    group.getValue()))
            .toList());
  }

  private ApiReply setMembers(ApiCall call) {
    services.changes().requireManager(call, "group.change", call.path("group"));
    String group = localGroup("group", AccountNames.normalize(call.path("group")));
    RequestFields fields = call.fields("members");
    if (!fields.has("members")) {
      throw fields.missing("members");
    }
    List<HubAccount> accounts = services.database().read(AccountTable::all);
    List<String> before =
        accounts.stream()
            .filter(account -> account.groups().contains(group))
            .map(HubAccount::name)
            .toList();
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
              () ->
                  services
                      .database()
                      .change(handle ->
                          AccountTable.setMembers(handle, group, members, services.now())));
    }
    return ApiReply.ok(new Group(group, "local", after));
  }
}
