package io.upm.cli.hub;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.upm.host.archive.Digests;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;

/** The token of a login link. The cluster gets only its digest. */
final class OneTimeLogin {
  static final String SECRET = "upm-hub-login";
  static final Duration VALIDITY = Duration.ofMinutes(15);

  private static final int TOKEN_BYTES = 32;

  private final String token;
  private final Instant expires;

  OneTimeLogin(String token, Instant expires) {
    this.token = token;
    this.expires = expires;
  }

  static OneTimeLogin create(Instant now) {
    byte[] random = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(random);
    // In hex, because terminals take a dash at the end of a URL for punctuation.
    return new OneTimeLogin(
        HexFormat.of().formatHex(random), now.plus(VALIDITY).truncatedTo(ChronoUnit.SECONDS));
  }

  /** Browsers don't send a fragment, so the token gets into no proxy's log. */
  String link(String address) {
    return address + "/login#token=" + token;
  }

  Secret secret(String namespace) {
    return new SecretBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(SECRET)
        .endMetadata()
        .addToData("sha256", base64(digest()))
        .addToData("expires", base64(expires.toString()))
        .build();
  }

  private String digest() {
    return Digests.sha256(token.getBytes(UTF_8));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
