package io.upm.hub.identity;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.CallAuthenticator;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.NamedRights;
import io.upm.hub.api.OidcSettings;
import io.upm.hub.store.HubDatabase;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The entry to this package: its routes, and the authentication of requests. */
public final class HubIdentity implements AutoCloseable {
  /** How the hub presents itself, and with which provider it signs users in. */
  public record Options(Optional<URI> publicUrl, Optional<OidcSettings> oidc, String hubVersion) {}

  private final IdentityServices services;
  private final Optional<OidcSettings> oidc;

  public HubIdentity(
      Options options,
      HubDatabase database,
      AuditTrail audit,
      ChangeFeed feed,
      HubAccess access,
      InstantSource clock) {
    var users = new SignedInUsers(database, clock);
    oidc = options.oidc();
    services =
        new IdentityServices(
            database,
            users,
            new IdentityChanges(database, audit, feed, access, users, clock),
            new PasswordHasher(),
            new LoginThrottle(database, clock),
            new LoginReplies(options.publicUrl(), options.hubVersion()),
            clock);
  }

  public CallAuthenticator authenticator() {
    return services.users();
  }

  /**
   * Adds the routes for logins, the current user, users and groups.
   *
   * @param loginSecret reads the Secret of the current login link
   */
  public void addRoutes(
      ApiRoutes routes, Supplier<Map<String, String>> loginSecret, NamedRights rights) {
    new SessionRoutes(services, oidc.map(OidcSettings::name)).addTo(routes);
    new LinkLogin(services, loginSecret).addTo(routes);
    new TokenRoutes(services).addTo(routes);
    new UserRoutes(services, rights).addTo(routes);
    new GroupRoutes(services, rights).addTo(routes);
    Optional<OidcLogin> login = oidc.map(settings -> new OidcLogin(services, settings));
    routes.anonymous(
        "GET", "/session/oidc", call -> login.orElseThrow(HubIdentity::noProvider).start(call));
    routes.anonymous(
        "GET", OidcLogin.CALLBACK, call -> login.orElseThrow(HubIdentity::noProvider).finish(call));
  }

  private static ApiProblem noProvider() {
    return new ApiProblem(
        Reason.NOT_FOUND, "This hub has no OIDC provider. Sign in with a local account.");
  }

  @Override
  public void close() {
    services.users().close();
  }
}
