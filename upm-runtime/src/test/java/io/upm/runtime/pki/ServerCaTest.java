package io.upm.runtime.pki;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServerCaTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
  private static final List<String> NAMES =
      List.of("*.db-headless-svc.demo.svc", " DB.example.com", "10.0.0.7", "2001:db8::7");

  private final Map<String, String> root = ServerCa.newRoot(NOW);

  private ServerCa after(int days) {
    return new ServerCa(root, InstantSource.fixed(NOW.plus(Duration.ofDays(days))));
  }

  @Test
  void theCertificateIsSignedByTheCaAndHasTheNames() throws GeneralSecurityException {
    Map<String, String> issued = after(0).issue("db", NAMES);
    X509Certificate certificate = Pem.certificate(requireNonNull(issued.get("tls.crt")));
    certificate.verify(Pem.certificate(requireNonNull(issued.get("ca.crt"))).getPublicKey());
    assertThat(certificate.getSubjectAlternativeNames())
        .contains(List.of(2, "db.example.com"), List.of(7, "10.0.0.7"));
    assertThat(ServerCa.hasNames(issued, NAMES)).isTrue();
    assertThat(ServerCa.hasNames(issued, NAMES.subList(0, 3))).isFalse();
  }

  @Test
  void itIsDueAMonthBeforeItExpiresAndWhenTheCaChanges() {
    Map<String, String> issued = after(0).issue("db", NAMES);
    assertThat(after(59).isCurrent(issued)).isTrue();
    assertThat(after(60).isCurrent(issued)).isFalse();
    assertThat(new ServerCa(ServerCa.newRoot(NOW), InstantSource.fixed(NOW)).isCurrent(issued))
        .isFalse();
  }

  @Test
  void aDamagedSecretIsNoCa() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ServerCa(Map.of(), InstantSource.fixed(NOW)));
  }

  @Test
  void theCasOfOtherSetsStayWhileTheyAreUnknown() {
    ServerCa ca = after(0);
    String other = new ServerCa(ServerCa.newRoot(NOW), InstantSource.fixed(NOW)).certificate();
    Map<String, String> trusting =
        ca.withPeerCas(
            ca.issue("db", List.of("db")), Optional.of(other + "# note\n" + other), Map.of());

    Map<String, String> renewed =
        ca.withPeerCas(ca.issue("db", List.of("db")), Optional.empty(), trusting);

    assertThat(renewed).containsEntry("ca.crt", ca.certificate() + other);
    assertThat(ca.isCurrent(renewed)).isTrue();
  }
}
