package io.upm.hub.identity;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.OidcSettings;
import io.upm.hub.api.PresentedSecret;
import io.upm.hub.store.StoreKeys;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs in with the OIDC provider. A cookie ties the callback to the browser that has started the
 * login, and a row in the store lets any replica complete it once.
 */
final class OidcLogin {
  static final String CALLBACK = "/session/oidc/callback";

  private static final Logger LOG = LoggerFactory.getLogger(OidcLogin.class);
  private static final String COOKIE = "upm_oidc";
  private static final String METHOD = "the OIDC provider";
  private static final String OMITTED_GROUPS =
      ", without groups, because the ID token only refers to them in _claim_names."
          + " In Entra ID, limit the claim to the groups that are assigned to the application";
  private static final Duration LIFETIME = Duration.ofMinutes(10);

  /** Browsers read a second slash or a backslash as the start of a host, and drop tabs. */
  private static final Pattern LOCAL_PATH = Pattern.compile("/(?!/)[!-~&&[^\\\\]]{0,1999}");

  private final IdentityServices services;
  private final OidcProvider provider;

  OidcLogin(IdentityServices services, OidcSettings settings) {
    this.services = services;
    this.provider =
        new OidcProvider(
            settings,
            URI.create(services.replies().publicUrl().orElseThrow() + "/api/v1" + CALLBACK),
            services.clock());
  }

  ApiReply start(ApiCall call) {
    var attempt = new OidcProvider.Attempt(StoreKeys.newSecret());
    String next = call.query("next").filter(LOCAL_PATH.asMatchPredicate()).orElse("/");
    try {
      URI url = provider.authorizationUrl(attempt);
      services
          .database()
          .change(handle -> {
            handle.execute(
                "DELETE FROM oidc_logins WHERE expires_at <= ?", services.now().toEpochMilli());
            handle.execute(
                "INSERT INTO oidc_logins (state_digest, next_path, expires_at) VALUES (?, ?, ?)",
                StoreKeys.digest(attempt.state()),
                next,
                services.now().plus(LIFETIME).toEpochMilli());
          });
      return services
          .replies()
          .withCookie(redirect(url.toString()), COOKIE, attempt.secret(), LIFETIME);
    } catch (OidcFailure failure) {
      LOG.warn("{}", failure.detail());
      return redirect(failure.loginPage());
    }
  }

  ApiReply finish(ApiCall call) {
    String name = SessionRoutes.UNKNOWN_USER;
    try {
      var attempt =
          PresentedSecret.cookie(call, COOKIE)
              .map(OidcProvider.Attempt::new)
              .filter(started -> started.state().equals(call.query("state").orElse("")))
              .orElseThrow(OidcLogin::expired);
      String next = claim(attempt);
      String code =
          call.query("code").orElseThrow(() -> refusedByProvider(call.query("error").orElse("")));
      OidcUser user = provider.redeem(attempt, code);
      name = user.name();
      return services.replies().withSession(redirect(next), signIn(user, call.address()));
    } catch (OidcFailure failure) {
      services.changes().recordFailedLogin(name, call.address(), METHOD, failure.detail());
      return redirect(failure.loginPage());
    }
  }

  /** Ends the attempt, and returns the path to return to. */
  private String claim(OidcProvider.Attempt attempt) {
    String digest = StoreKeys.digest(attempt.state());
    return services
        .database()
        .write(handle ->
            handle
                .select(
                    "SELECT next_path FROM oidc_logins WHERE state_digest = ? AND expires_at > ?",
                    digest,
                    services.now().toEpochMilli())
                .mapTo(String.class)
                .findOne()
                .filter(_ ->
                    handle.execute("DELETE FROM oidc_logins WHERE state_digest = ?", digest) == 1))
        .orElseThrow(OidcLogin::expired);
  }

  /** An account keeps its first name, because roles are bound to it. */
  private String signIn(OidcUser user, String address) {
    Optional<HubAccount> known =
        services.database().read(handle -> AccountTable.bySubject(handle, user.subjectDigest()));
    if (known.filter(HubAccount::disabled).isPresent()) {
      throw new OidcFailure(OidcFailure.Kind.DISABLED, "The account is disabled.");
    }
    if (known.isEmpty()
        && (user.name().equals(AccountNames.ADMIN)
            || services
                .database()
                .read(handle -> AccountTable.byName(handle, user.name()))
                .isPresent())) {
      throw new OidcFailure(
          OidcFailure.Kind.CONFLICT,
          "The name belongs to a local account, or to another user of the provider.");
    }
    HubAccount account =
        known.orElseGet(() ->
            HubAccount.oidc(user.name(), user.displayName(), user.subjectDigest(), services.now()));
    String method =
        user.groupsOmitted()
            ? METHOD + OMITTED_GROUPS
            : "%s, in the groups %s".formatted(METHOD, user.groups());
    if (user.groupsOmitted()) {
      LOG.warn("{} signs in with {}.", account.name(), method);
    }
    return services
        .changes()
        .signIn(
            account.name(),
            address,
            method,
            handle -> {
              if (known.isEmpty()) {
                AccountTable.insert(handle, account);
              }
              HubAccount current =
                  AccountTable.lock(handle, account.id())
                      .filter(locked -> !locked.disabled())
                      .orElseThrow(() ->
                          new ApiProblem(
                              Reason.UNAUTHENTICATED,
                              "The account was disabled or deleted during the login."));
              Stream<String> localGroups =
                  current.groups().stream().filter(group -> !AccountNames.isOidcGroup(group));
              AccountTable.update(
                  handle,
                  current,
                  current.with(
                      user.displayName(),
                      current.disabled(),
                      Stream.concat(localGroups, user.groups().stream()).toList()),
                  services.now());
              return SessionTable.start(handle, current, address, services.now());
            });
  }

  private static OidcFailure refusedByProvider(String error) {
    return new OidcFailure(
        error.equals("access_denied") ? OidcFailure.Kind.DENIED : OidcFailure.Kind.PROVIDER,
        "The provider has returned no code, and the error \"%s\".%s"
            .formatted(
                error,
                error.equals("invalid_scope")
                    ? " Set UPM_HUB_OIDC_SCOPES to scopes that the client may request."
                    : ""));
  }

  private static OidcFailure expired() {
    return new OidcFailure(
        OidcFailure.Kind.EXPIRED,
        "The login has expired, or was started in another browser or at another address than UPM_HUB_URL.");
  }

  private static ApiReply redirect(String location) {
    return new ApiReply(302, Map.of("Location", location), null, null);
  }
}
