package io.upm.hub.identity;

import io.upm.hub.api.ApiReply;
import io.upm.hub.api.PresentedSecret;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds the replies that describe the current user or set a cookie.
 *
 * @param publicUrl if it is an https URL, cookies are sent only over TLS
 */
record LoginReplies(Optional<URI> publicUrl, String hubVersion) {
  /** The schema {@code Me}. */
  record Me(
      String name, String displayName, String source, List<String> groups, String hubVersion) {}

  Me me(HubAccount account) {
    return new Me(
        account.name(),
        account.displayName(),
        account.source(),
        account.asCaller(SignedIn.VIA_SESSION, "").groups(),
        hubVersion);
  }

  ApiReply withSession(ApiReply reply, String secret) {
    return withCookie(reply, PresentedSecret.SESSION_COOKIE, secret, SessionTable.LIFETIME);
  }

  ApiReply signedOut() {
    return withCookie(ApiReply.noContent(), PresentedSecret.SESSION_COOKIE, "", Duration.ZERO);
  }

  ApiReply withCookie(ApiReply reply, String name, String value, Duration lifetime) {
    boolean secure = publicUrl.filter(url -> "https".equals(url.getScheme())).isPresent();
    return reply.withHeader(
        "Set-Cookie",
        "%s=%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Lax%s"
            .formatted(name, value, lifetime.toSeconds(), secure ? "; Secure" : ""));
  }
}
