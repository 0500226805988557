package io.upm.runtime.pki;

import java.time.InstantSource;

/** CAs for tests of other packages. */
public final class CaFixture {
  private CaFixture() {}

  public static CertificateAuthority create(InstantSource clock) {
    return new InMemoryCa(InMemoryCa.newRoot(clock.instant()), clock);
  }
}
