package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.runtime.kube.SecretData;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownCasTest {
  private static final String PEM =
      "-----BEGIN CERTIFICATE-----\nAA\nAA\n-----END CERTIFICATE-----\n";

  private Instant now = Instant.EPOCH;
  private Optional<Map<String, String>> secret =
      Optional.of(Map.of("verify-peers", "true", "ca.crt", PEM + PEM.replace("AA", "BB")));
  private final KnownCas known = new KnownCas(_ -> readSecret(), () -> now);

  @Test
  void aRestartedRuntimeReadsTheSecret() {
    assertThat(cas(Optional.empty())).contains("AAAA,BBBB");
  }

  @Test
  void theLastReportAppliesUntilARotationMayHavePassedIt() {
    cas(
        Optional.of(
            Health.notReady("").withFact("tls.cas", "CCCC").withFact("tls.issuer", "CCCC")));

    assertThat(cas(Optional.empty())).contains("CCCC");
    assertThat(cas(Optional.of(Health.down("The probe timed out.")))).contains("CCCC");
    now = now.plus(KnownCas.MAX_AGE).plusSeconds(1);
    assertThat(cas(Optional.empty())).contains("AAAA,BBBB");
  }

  @Test
  void anUnreadableSecretKeepsTheLastCas() {
    cas(Optional.empty());
    secret = Optional.empty();
    now = now.plus(Duration.ofDays(1));

    assertThat(cas(Optional.empty())).contains("AAAA,BBBB");
  }

  @Test
  void unknownIsNotTakenForUnverified() {
    secret = Optional.empty();

    assertThatThrownBy(() -> cas(Optional.empty()))
        .hasMessageContaining("Secret shop/db-tls can't be read");
  }

  @Test
  void anOlderSetIsNotVerified() {
    secret = Optional.of(Map.of("ca.crt", PEM));

    assertThat(cas(Optional.empty())).isEmpty();
  }

  private Optional<Secret> readSecret() {
    Map<String, String> values = secret.orElseThrow(() -> new KubernetesClientException("timeout"));
    return Optional.of(new SecretBuilder().withData(SecretData.encode(values)).build());
  }

  private Optional<String> cas(Optional<Health> report) {
    var node = new Node(new Endpoint("db-0", "db-0", 1), true, report);
    return known
        .addTo(node, "shop", new CertificateMount("db-tls", /* tlsRequired= */ false))
        .tls()
        .map(NodeTls::cas);
  }
}
