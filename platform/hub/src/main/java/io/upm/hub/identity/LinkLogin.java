package io.upm.hub.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.Caller;
import io.upm.hub.api.RequestFields;
import io.upm.hub.store.StoreKeys;
import java.security.MessageDigest;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Signs in the account admin with the link of {@code upm hub open}. Whoever may write the Secret
 * with the link's digest administers the hub.
 */
final class LinkLogin {
  private static final String METHOD = "a login link, which makes admin an enabled administrator";

  private final IdentityServices services;
  private final Supplier<Map<String, String>> loginSecret;

  LinkLogin(IdentityServices services, Supplier<Map<String, String>> loginSecret) {
    this.services = services;
    this.loginSecret = loginSecret;
  }

  void addTo(ApiRoutes routes) {
    routes.anonymous("POST", "/session/link", this::signIn);
  }

  private ApiReply signIn(ApiCall call) {
    RequestFields fields = call.fields("token", "password");
    String digest = StoreKeys.digest(fields.requiredText("token"));
    if (services
        .throttle()
        .attempt(call.address(), null, () -> Optional.of(digest).filter(this::isUsable))
        .isEmpty()) {
      ApiProblem refusal = unusable();
      services
          .changes()
          .recordFailedLogin(AccountNames.ADMIN, call.address(), "a login link", refusal.detail());
      throw refusal;
    }
    Optional<String> hash = PasswordHasher.newPassword(fields).map(services.passwords()::hash);
    if (hash.isEmpty() && findAdmin().map(HubAccount::passwordHash).isEmpty()) {
      throw ApiProblem.invalid(
          "password",
          "The account admin has no password yet. Choose one with 12 to 256 characters.");
    }
    String secret =
        services
            .changes()
            .signIn(
                AccountNames.ADMIN,
                call.address(),
                METHOD + (hash.isPresent() ? " with a new password" : ""),
                handle -> {
                  if (wasUsed(handle, digest)) {
                    throw unusable();
                  }
                  handle.execute(
                      "INSERT INTO used_login_links (token_digest, used_at) VALUES (?, ?)",
                      digest,
                      services.now().toEpochMilli());
                  HubAccount admin = restoreAdmin(handle);
                  hash.ifPresent(newHash -> {
                    AccountTable.setPassword(handle, admin, newHash);
                    SessionTable.endAll(handle, admin);
                    TokenTable.revokeAll(handle, admin);
                    LoginThrottle.reset(handle, admin);
                  });
                  return SessionTable.start(handle, admin, call.address(), services.now());
                });
    services.users().forget(List.of(AccountNames.ADMIN));
    return services
        .replies()
        .withSession(
            ApiReply.ok(services.replies().me(findAdmin().orElseThrow(LinkLogin::unusable))),
            secret);
  }

  private Optional<HubAccount> findAdmin() {
    return services.database().read(handle -> AccountTable.byName(handle, AccountNames.ADMIN));
  }

  private HubAccount restoreAdmin(Handle handle) {
    Optional<HubAccount> existing = AccountTable.byName(handle, AccountNames.ADMIN);
    if (existing.isEmpty()) {
      var admin =
          HubAccount.local(
              AccountNames.ADMIN, "Administrator", List.of(Caller.ADMINISTRATORS), services.now());
      AccountTable.insert(handle, admin);
      return admin;
    }
    HubAccount admin = existing.get();
    AccountTable.update(
        handle,
        admin,
        admin.with(
            admin.displayName(),
            /* nowDisabled= */ false,
            Stream.concat(admin.groups().stream(), Stream.of(Caller.ADMINISTRATORS)).toList()),
        services.now());
    return admin;
  }

  private boolean isUsable(String digest) {
    Map<String, String> secret = loginSecret.get();
    return MessageDigest.isEqual(
            digest.getBytes(UTF_8),
            AccountNames.normalize(secret.getOrDefault("sha256", "")).getBytes(UTF_8))
        && isInFuture(secret.getOrDefault("expires", ""))
        && !services.database().read(handle -> wasUsed(handle, digest));
  }

  private boolean isInFuture(String time) {
    try {
      return OffsetDateTime.parse(time.strip()).toInstant().isAfter(services.now());
    } catch (DateTimeParseException e) {
      return false;
    }
  }

  private static boolean wasUsed(Handle handle, String digest) {
    return handle
        .select("SELECT used_at FROM used_login_links WHERE token_digest = ?", digest)
        .mapTo(Long.class)
        .findOne()
        .isPresent();
  }

  private static ApiProblem unusable() {
    return new ApiProblem(
        Reason.UNAUTHENTICATED,
        "This login link has expired, was used, or was replaced. To get a new one, run: upm hub open");
  }
}
