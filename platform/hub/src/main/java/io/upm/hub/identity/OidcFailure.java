package io.upm.hub.identity;

import java.util.Locale;

/** Why a login with the OIDC provider has failed. The message is for the logs. */
final class OidcFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** What the login page is told. */
  enum Kind {
    EXPIRED,
    DENIED,
    PROVIDER,
    CONFLICT,
    DISABLED
  }

  private final Kind kind;

  OidcFailure(Kind kind, String message) {
    super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.kind = kind;
  }

  String loginPage() {
    return "/login?error=" + kind.name().toLowerCase(Locale.ROOT);
  }

  String detail() {
    return String.valueOf(getMessage());
  }
}
