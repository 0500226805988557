package io.upm.cli.hub;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.CredentialText;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubFailure;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.hubclient.StoredLogins;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Printable;
import io.upm.cli.text.HubText;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Exchanges the user's credentials for an API token that only this machine has, and stores it. */
final class TokenExchange {
  private final HubClient hub;
  private final @Nullable String ca;
  private final StoredLogins logins;
  private final String lifetime;

  TokenExchange(HubClient hub, @Nullable String ca, StoredLogins logins, String lifetime) {
    this.hub = hub;
    this.ca = ca;
    this.logins = logins;
    this.lifetime = lifetime;
  }

  /** Logs in, and returns the message for the user. */
  String withPassword(String user, String password) {
    hub.signIn(user, password);
    try {
      return createAndStore(currentUser());
    } finally {
      try {
        hub.send(HubRequest.delete("/session").atMostOnce());
      } catch (HubFailure _) {
        // The session expires by itself, and nobody else has its cookie.
      }
    }
  }

  /** Logs in, and returns the message for the user. */
  String withToken(String token) {
    hub.useToken(token, "Create a token in the console under My account.");
    String user = currentUser();
    try {
      return createAndStore(user);
    } catch (HubFailure e) {
      if (e.status() != HTTP_FORBIDDEN) {
        throw e;
      }
      // A read-only token can't create another one.
      logins.save(new StoredLogins.Login(hub.origin().toString(), user, token, null, ca));
      return "You are logged in to %s as %s, with a read-only token. It is stored in %s."
          .formatted(hub.origin(), user, logins.file());
    }
  }

  private String currentUser() {
    return Printable.field(hub.send(HubRequest.get("/me")), "name");
  }

  private String createAndStore(String user) {
    String name =
        "upm-cli-%s-%06x"
            .formatted(LocalDate.now(ZoneOffset.UTC), ThreadLocalRandom.current().nextInt(1 << 24));
    JsonNode token =
        hub.send(
            HubRequest.post("/me/tokens")
                .body(Map.of("name", name, "expiresIn", lifetime))
                .atMostOnce());
    var login =
        new StoredLogins.Login(
            hub.origin().toString(),
            user,
            CredentialText.token("the hub's reply", token.path("secret").asText()),
            token.path("id").asText(),
            ca);
    try {
      logins.save(login);
    } catch (CliException e) {
      hub.send(HubRequest.delete("/me/tokens/%s", token.path("id").asText()));
      throw e;
    }
    return "You are logged in to %s as %s until %s.%nThe API token %s is stored in %s."
        .formatted(hub.origin(), user, HubText.time(token.path("expires")), name, logins.file());
  }

  /** Revokes a login's token if the tool has created it. The client then has that token. */
  static void revoke(HubClient hub, StoredLogins.Login login) {
    String id = login.tokenId();
    if (id == null) {
      return;
    }
    try {
      hub.useToken(login.token(), "").send(HubRequest.delete("/me/tokens/%s", id));
    } catch (HubFailure e) {
      // The hub doesn't accept a token that has already expired or been revoked.
      if (e.status() != HTTP_UNAUTHORIZED) {
        throw e;
      }
    }
  }
}
