package io.upm.hub.identity;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.RequestFields;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Signs in with a password, signs out, and manages the current user's password and sessions. */
final class SessionRoutes {
  /** Stands in the audit log for a name without an account, which may be a mistyped password. */
  static final String UNKNOWN_USER = "(unknown)";

  private static final String METHOD = "a password";

  private record State(LoginReplies.@Nullable Me user, @Nullable String oidcProvider) {}

  private final IdentityServices services;
  private final Optional<String> oidcProvider;

  SessionRoutes(IdentityServices services, Optional<String> oidcProvider) {
    this.services = services;
    this.oidcProvider = oidcProvider;
  }

  void addTo(ApiRoutes routes) {
    routes.anonymous("GET", "/session", this::state);
    routes.anonymous("POST", "/session", this::signIn);
    routes.delete("/session", this::signOut);
    routes.get(
        "/me",
        call -> ApiReply.ok(services.replies().me(services.users().require(call).account())));
    routes.put("/me/password", this::changePassword);
    routes.get("/me/sessions", call -> ApiReply.items(sessionsOf(services.users().require(call))));
    routes.delete("/me/sessions/{id}", this::revoke);
  }

  private ApiReply state(ApiCall call) {
    return ApiReply.ok(
        new State(
            services
                .users()
                .find(call)
                .map(user -> services.replies().me(user.account()))
                .orElse(null),
            oidcProvider.orElse(null)));
  }

  private ApiReply signIn(ApiCall call) {
    RequestFields fields = call.fields("name", "password");
    String name = AccountNames.normalize(fields.requiredText("name"));
    String password = fields.verbatim("password").orElseThrow(() -> fields.missing("password"));
    Optional<HubAccount> known =
        services.database().read(handle -> AccountTable.byName(handle, name));
    Optional<HubAccount> verified = verify(call, name, known, password);
    if (verified.isEmpty()) {
      services
          .changes()
          .recordFailedLogin(
              known.map(HubAccount::name).orElse(UNKNOWN_USER),
              call.address(),
              METHOD,
              known.filter(HubAccount::disabled).isPresent()
                  ? "The account is disabled."
                  : "The name or the password is wrong.");
      throw wrongLogin();
    }
    HubAccount account = verified.get();
    String secret =
        services
            .changes()
            .signIn(
                name,
                call.address(),
                METHOD,
                handle -> {
                  requireUnchanged(handle, account);
                  return SessionTable.start(handle, account, call.address(), services.now());
                });
    return services.replies().withSession(ApiReply.ok(services.replies().me(account)), secret);
  }

  private Optional<HubAccount> verify(
      ApiCall call, String name, Optional<HubAccount> known, String password) {
    return services
        .throttle()
        .attempt(
            call.address(),
            name,
            () ->
                services
                        .passwords()
                        .matches(password, known.map(HubAccount::passwordHash).orElse(null))
                    ? known.filter(account -> !account.disabled())
                    : Optional.<HubAccount>empty());
  }

  /** The password may have been reset while it was being checked. */
  private static void requireUnchanged(Handle handle, HubAccount verified) {
    if (AccountTable.lock(handle, verified.id())
        .filter(
            now -> !now.disabled() && Objects.equals(now.passwordHash(), verified.passwordHash()))
        .isEmpty()) {
      throw wrongLogin();
    }
  }

  private static ApiProblem wrongLogin() {
    return new ApiProblem(
        Reason.UNAUTHENTICATED, "The name or the password is wrong, or the account is disabled.");
  }

  private ApiReply signOut(ApiCall call) {
    SignedIn user = services.users().require(call);
    if (user.token().isPresent()) {
      throw ApiProblem.conflict(
          "This request has an API token, not a session. To revoke the token, use DELETE /api/v1/me/tokens/%s."
              .formatted(user.id()));
    }
    end(call, user.id(), "Sign out.");
    return services.replies().signedOut();
  }

  private ApiReply revoke(ApiCall call) {
    SessionTable.View session =
        sessionsOf(services.users().require(call)).stream()
            .filter(view -> view.id().equals(call.path("id")))
            .findFirst()
            .orElseThrow(() -> ApiProblem.notFound("Session", call.path("id")));
    end(call, session.id(), "End the session from %s.".formatted(session.address()));
    return session.current() ? services.replies().signedOut() : ApiReply.noContent();
  }

  private void end(ApiCall call, String id, String summary) {
    services
        .changes()
        .apply(
            call.caller(),
            Intent.inHub("session.delete", call.caller().name(), summary, ""),
            handle -> SessionTable.end(handle, id));
  }

  private List<SessionTable.View> sessionsOf(SignedIn user) {
    return services.database().read(handle -> SessionTable.of(handle, user, services.now()));
  }

  private ApiReply changePassword(ApiCall call) {
    SignedIn user = services.users().require(call);
    HubAccount account = user.account();
    if (!account.isLocal()) {
      throw ApiProblem.conflict(
          "User %s signs in with the OIDC provider. Change the password there."
              .formatted(account.name()));
    }
    RequestFields fields = call.fields("currentPassword", "password");
    String current =
        fields.verbatim("currentPassword").orElseThrow(() -> fields.missing("currentPassword"));
    String password =
        PasswordHasher.newPassword(fields).orElseThrow(() -> fields.missing("password"));
    var intent =
        Intent.inHub(
            "user.password",
            account.name(),
            "Change the password, and end all other sessions.",
            "");
    if (verify(call, account.name(), Optional.of(account), current).isEmpty()) {
      ApiProblem wrong = ApiProblem.invalid("currentPassword", "This is not the current password.");
      services.changes().recordRefusal(call.caller(), intent, wrong);
      throw wrong;
    }
    String hash = services.passwords().hash(password);
    services
        .changes()
        .apply(
            call.caller(),
            intent,
            handle -> {
              requireUnchanged(handle, account);
              AccountTable.setPassword(handle, account, hash);
              SessionTable.endOthers(handle, user);
            });
    return ApiReply.noContent();
  }
}
