package io.upm.runtime.pki;

import java.time.InstantSource;

/** Authorities for tests of other packages. */
public final class TestAuthority {
  private TestAuthority() {}

  public static CertificateAuthority create(InstantSource clock) {
    return new InMemoryCa(InMemoryCa.newRoot(clock.instant()), clock);
  }
}
