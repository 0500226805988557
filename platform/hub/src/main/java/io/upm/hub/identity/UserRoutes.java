package io.upm.hub.identity;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ListFilter;
import io.upm.hub.api.NamedRights;
import io.upm.hub.api.RequestFields;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets administrators manage accounts. */
final class UserRoutes {
  private static final int MAX_GROUPS = 100;

  private final IdentityServices services;
  private final NamedRights rights;

  UserRoutes(IdentityServices services, NamedRights rights) {
    this.services = services;
    this.rights = rights;
  }

  void addTo(ApiRoutes routes) {
    routes.get("/users", this::list);
    routes.post("/users", this::create);
    routes.patch("/users/{user}", this::change);
    routes.delete("/users/{user}", this::delete);
    routes.delete("/users/{user}/sessions", this::revokeCredentials);
  }

  private ApiReply list(ApiCall call) {
    services.changes().requireManager(call.caller());
    var filter = ListFilter.of(call, "source", "group");
    return ApiReply.items(
        services.database().read(AccountTable::all).stream()
            .filter(account -> filter.allows("source", account.source()))
            .filter(account ->
                Stream.concat(account.groups().stream(), Stream.of(Caller.EVERYONE))
                    .anyMatch(group -> filter.allows("group", group)))
            .filter(account ->
                filter.isFoundIn(
                    account.name(), account.displayName(), String.join(" ", account.groups())))
            .map(HubAccount::view)
            .toList());
  }

  private ApiReply create(ApiCall call) {
    services.changes().requireManager(call, "user.create", call.body().path("name").asText());
    RequestFields fields = call.fields("name", "displayName", "password", "groups");
    String name = AccountNames.local("name", fields.requiredText("name"));
    String password =
        PasswordHasher.newPassword(fields).orElseThrow(() -> fields.missing("password"));
    var account =
        HubAccount.local(
            name, displayName(fields).orElse(name), groups(fields, List.of()), services.now());
    if (find(name).isPresent()) {
      throw ApiProblem.conflict("User %s already exists. Choose another name.".formatted(name));
    }
    requireConsentToRights(call, name);
    if (!call.dryRun()) {
      String hash = services.passwords().hash(password);
      services
          .changes()
          .apply(
              call.caller(),
              Intent.inHub(
                  "user.create",
                  name,
                  "Create user %s.".formatted(name),
                  "displayName: %s\ngroups: %s".formatted(account.displayName(), account.groups())),
              handle -> {
                AccountTable.insert(handle, account);
                AccountTable.setPassword(handle, account, hash);
              });
    }
    return ApiReply.ok(account.view());
  }

  /** A role may have been granted to a misspelled name, or to an earlier bearer of this one. */
  private void requireConsentToRights(ApiCall call, String name) {
    rights.all(call.caller()).stream()
        .filter(right -> right.belongsTo(NamedRights.USER, name))
        .map(NamedRights.Right::describe)
        .reduce((first, next) -> first + ", " + next)
        .ifPresent(held ->
            ApiProblem.requireConfirmation(
                name,
                call.query("confirm"),
                "The name %s already has %s, which the new user would get. Revoke that unless it is meant for them."
                    .formatted(name, held)));
  }

  private ApiReply change(ApiCall call) {
    HubAccount before = target(call, "user.change");
    RequestFields fields = call.fields("displayName", "password", "disabled", "groups");
    HubAccount after = changed(call.caller(), before, fields);
    Optional<String> password = PasswordHasher.newPassword(fields);
    if (password.isPresent() && !before.isLocal()) {
      throw ApiProblem.invalid(
          "password",
          "User %s signs in with the OIDC provider, and can't have a password."
              .formatted(before.name()));
    }
    if (!call.dryRun()) {
      Optional<String> hash = password.map(services.passwords()::hash);
      String diff = diff(before, after) + (hash.isPresent() ? "password: changed\n" : "");
      services
          .changes()
          .apply(
              call.caller(),
              Intent.inHub(
                  "user.change",
                  before.name(),
                  "Change user %s.".formatted(before.name()),
                  diff.strip()),
              handle -> {
                // Fields that the request omits keep what another request has just written.
                HubAccount current =
                    AccountTable.lock(handle, before.id())
                        .orElseThrow(() -> ApiProblem.notFound("User", before.name()));
                current.version().requireMatch(call);
                AccountTable.update(
                    handle, current, changed(call.caller(), current, fields), services.now());
                hash.ifPresent(newHash -> {
                  AccountTable.resetPassword(handle, current, newHash, services.now());
                  TokenTable.revokeAll(handle, current);
                  LoginThrottle.reset(handle, current);
                });
                if (hash.isPresent() || after.disabled()) {
                  SessionTable.endAll(handle, current);
                }
              });
    }
    return ApiReply.ok(after.view());
  }

  private static HubAccount changed(Caller caller, HubAccount before, RequestFields fields) {
    HubAccount after =
        before.with(
            fields.has("displayName")
                ? displayName(fields).orElse(before.name())
                : before.displayName(),
            fields.flag("disabled").orElse(before.disabled()),
            fields.has("groups") ? groups(fields, before.oidcGroups()) : before.groups());
    if (before.name().equals(caller.name())) {
      if (after.disabled()) {
        throw notYourself("disable your own account");
      }
      if (before.groups().contains(Caller.ADMINISTRATORS)
          && !after.groups().contains(Caller.ADMINISTRATORS)) {
        throw notYourself("leave the group administrators");
      }
    }
    return after;
  }

  private static String diff(HubAccount before, HubAccount after) {
    return diffLine("displayName", before.displayName(), after.displayName())
        + diffLine("disabled", before.disabled(), after.disabled())
        + diffLine("groups", before.groups(), after.groups());
  }

  private static String diffLine(String field, Object before, Object after) {
    return before.equals(after) ? "" : "%s: %s -> %s\n".formatted(field, before, after);
  }

  private ApiReply delete(ApiCall call) {
    HubAccount account = target(call, "user.delete");
    if (account.name().equals(call.caller().name())) {
      throw notYourself("delete your own account");
    }
    if (!call.dryRun()) {
      services
          .changes()
          .run(
              call.caller(),
              Intent.inHub(
                  "user.delete",
                  account.name(),
                  "Delete user %s with its roles, sessions and tokens.".formatted(account.name()),
                  ""),
              List.of(account.name()),
              () -> {
                rights.revokeRoles(call.caller(), NamedRights.USER, account.name());
                services.database().change(handle -> AccountTable.delete(handle, account));
              });
    }
    return ApiReply.noContent();
  }

  private ApiReply revokeCredentials(ApiCall call) {
    HubAccount account = target(call, "user.revoke");
    if (!call.dryRun()) {
      services
          .changes()
          .apply(
              call.caller(),
              Intent.inHub(
                  "user.revoke",
                  account.name(),
                  "End the sessions and revoke the tokens of %s.".formatted(account.name()),
                  ""),
              handle -> {
                SessionTable.endAll(handle, account);
                TokenTable.revokeAll(handle, account);
              });
    }
    return ApiReply.noContent();
  }

  private HubAccount target(ApiCall call, String action) {
    String name = AccountNames.normalize(call.path("user"));
    services.changes().requireManager(call, action, name);
    HubAccount account = find(name).orElseThrow(() -> ApiProblem.notFound("User", name));
    services.changes().requireVersion(call, account.version(), action, name);
    return account;
  }

  private Optional<HubAccount> find(String name) {
    return services.database().read(handle -> AccountTable.byName(handle, name));
  }

  private static Optional<String> displayName(RequestFields fields) {
    return fields.text("displayName").map(text -> AccountNames.displayName("displayName", text));
  }

  /** The groups from the provider stay, whether or not the request repeats them. */
  private static List<String> groups(RequestFields fields, List<String> fromProvider) {
    List<String> local =
        fields.texts("groups").stream()
            .map(AccountNames::normalize)
            .filter(group -> !group.equals(Caller.EVERYONE) && !fromProvider.contains(group))
            .map(group -> GroupRoutes.localGroup("groups", group))
            .toList();
    if (local.size() > MAX_GROUPS) {
      throw ApiProblem.invalid(
          "groups", "It has %d groups. Use at most %d.".formatted(local.size(), MAX_GROUPS));
    }
    return Stream.concat(local.stream(), fromProvider.stream()).toList();
  }

  static ApiProblem notYourself(String change) {
    return ApiProblem.conflict(
        "You can't %s, because that would lock you out. Ask another administrator."
            .formatted(change));
  }
}
