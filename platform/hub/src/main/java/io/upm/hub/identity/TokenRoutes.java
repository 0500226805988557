package io.upm.hub.identity;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.RequestFields;
import io.upm.hub.store.StoreKeys;
import io.upm.records.time.TypedDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** Lists, creates and revokes the current user's API tokens. */
final class TokenRoutes {
  /** Lets secret scanners recognize a token. */
  private static final String PREFIX = "upm_";

  private static final int MAX_TOKENS = 100;
  private static final Duration DEFAULT_LIFETIME = Duration.ofDays(30);
  private static final Duration MAX_LIFETIME = Duration.ofDays(366);
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} ._@/()'-]{0,63}");

  private final IdentityServices services;

  TokenRoutes(IdentityServices services) {
    this.services = services;
  }

  void addTo(ApiRoutes routes) {
    routes.get("/me/tokens", call -> ApiReply.items(tokensOf(services.users().require(call))));
    routes.post("/me/tokens", this::create);
    routes.delete("/me/tokens/{id}", this::revoke);
  }

  private List<TokenTable.View> tokensOf(SignedIn user) {
    return services
        .database()
        .read(handle -> TokenTable.of(handle, user.account(), services.now()));
  }

  private ApiReply create(ApiCall call) {
    SignedIn user = services.users().require(call);
    RequestFields fields = call.fields("name", "expiresIn", "readOnly");
    String name = fields.requiredText("name");
    if (!NAME.matcher(name).matches()) {
      throw ApiProblem.notAllowed(
          "name",
          name,
          "up to 64 letters, digits, blanks and the characters . _ @ / ( ) ' -, starting with a letter or digit");
    }
    Instant now = services.now();
    Instant requested =
        now.plus(fields.text("expiresIn").map(TokenRoutes::parseLifetime).orElse(DEFAULT_LIFETIME));
    Instant expires =
        user.token().map(TokenTable.View::expires).filter(requested::isAfter).orElse(requested);
    String secret = PREFIX + StoreKeys.newSecret();
    var token =
        new TokenTable.View(
            StoreKeys.newId(now),
            name,
            fields.flag("readOnly").orElse(false),
            now,
            expires,
            null,
            secret);
    requireFreeName(tokensOf(user), name);
    services
        .changes()
        .apply(
            call.caller(),
            Intent.inHub(
                "token.create",
                user.account().name(),
                "Create the API token %s.".formatted(name),
                "readOnly: %s\nexpires: %s".formatted(token.readOnly(), expires)),
            handle -> TokenTable.insert(handle, user, token, StoreKeys.digest(secret)));
    return ApiReply.ok(token);
  }

  private static void requireFreeName(List<TokenTable.View> existing, String name) {
    if (existing.stream().anyMatch(token -> token.name().equalsIgnoreCase(name))) {
      throw ApiProblem.conflict(
          "You already have a token named %s. Revoke it, or choose another name.".formatted(name));
    }
    if (existing.size() >= MAX_TOKENS) {
      throw ApiProblem.conflict(
          "You have %d tokens, which is the limit. Revoke one first.".formatted(MAX_TOKENS));
    }
  }

  private static Duration parseLifetime(String text) {
    // One year is the only number of years within the limit.
    Duration lifetime =
        TypedDuration.parse(text.replaceFirst("(?i)^1 ?y(ears?)?$", "365d")).orElse(Duration.ZERO);
    if (lifetime.toSeconds() == 0 || lifetime.compareTo(MAX_LIFETIME) > 0) {
      throw ApiProblem.refused(
          "expiresIn",
          text,
          TypedDuration.advice(text, "a duration such as 30m, 12h or 90d, of at most 366d"));
    }
    return lifetime;
  }

  private ApiReply revoke(ApiCall call) {
    SignedIn user = services.users().require(call);
    TokenTable.View token =
        tokensOf(user).stream()
            .filter(view ->
                view.id().equals(call.path("id")) || view.name().equalsIgnoreCase(call.path("id")))
            .findFirst()
            .orElseThrow(() -> ApiProblem.notFound("Token", call.path("id")));
    services
        .changes()
        .apply(
            call.caller(),
            Intent.inHub(
                "token.revoke",
                user.account().name(),
                "Revoke the API token %s, and any that it has created.".formatted(token.name()),
                ""),
            handle -> TokenTable.revoke(handle, token.id()));
    return ApiReply.noContent();
  }
}
