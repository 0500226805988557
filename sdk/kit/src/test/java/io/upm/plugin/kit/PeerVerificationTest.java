package io.upm.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The resources are two CAs with the same subject, and an expired certificate from the first. */
class PeerVerificationTest {
  private static final Health READY = new Health(true, true, "", "", Map.of(), Map.of());
  private static final Instant VALID = Instant.parse("2020-02-01T00:00:00Z");

  @TempDir private Path folder;

  @Test
  void reportsNothingWithoutTheMarker() throws IOException {
    Instance instance = mount("issuer");
    Files.delete(folder.resolve("verify-peers"));

    assertThat(PeerVerification.addFacts(instance, READY, VALID)).isEqualTo(READY);
  }

  @Test
  void findsTheIssuerAmongCasWithOneSubject() throws IOException {
    Node source = node("a", mount("other", "issuer"), READY, VALID);
    var trust =
        new ReplicationTrust(
            List.of(
                source,
                node("b", mount("issuer"), READY, VALID),
                node("c", mount("other"), READY, VALID)));

    assertThat(ReportedCas.of(source).certificates()).hasSize(2);
    assertThat(trust.caFile("b", "a")).contains(folder + "/./ca.crt");
    assertThat(trust.caFile("c", "b")).as("they belong to different sets").isEmpty();
    assertThat(List.of("b", "c"))
        .filteredOn(
            name -> trust.needsChange(name, "a", /* verifies= */ false, /* connected= */ true))
        .containsExactly("b");
  }

  @Test
  void anExpiredCertificateNeitherEndsVerificationNorDisturbsAReplica() throws IOException {
    Instant later = VALID.plus(Duration.ofDays(365));
    Node source = node("a", mount("issuer"), READY, later);

    assertThat(ReportedCas.of(source).isPresent()).isTrue();
    var trust = new ReplicationTrust(List.of(source, node("b", mount("issuer"), READY, later)));
    assertThat(trust.needsChange("b", "a", /* verifies= */ true, /* connected= */ false)).isFalse();
    assertThat(trust.needsChange("b", "a", /* verifies= */ false, /* connected= */ true)).isFalse();
  }

  @Test
  void aServerThatMayFailIsStillVerified() throws IOException {
    assertThat(
            List.of(
                node("starting", mount("issuer"), Health.notReady("starting"), VALID),
                node(
                    "unloaded",
                    mount("issuer"),
                    READY.withFact("certificate", "not loaded"),
                    VALID),
                node("mismatched", mount("other"), READY, VALID)))
        .allMatch(node -> ReportedCas.of(node).isPresent());
  }

  @Test
  void theLastKnownCaAppliesWithoutReports() throws IOException {
    ReportedCas cas = ReportedCas.of(node("a", mount("issuer"), READY, VALID));
    var known = new NodeTls("db", cas.encode(), "/tls", /* required= */ false);
    List<Node> nodes =
        Stream.of("a", "b")
            .map(name ->
                new Node(new Endpoint(name, name, 1), true, Optional.empty()).withTls(known))
            .toList();

    assertThat(ReportedCas.of(nodes.getFirst())).isEqualTo(cas);
    assertThat(new ReplicationTrust(nodes).caFile("b", "a")).contains("/tls/./ca.crt");
  }

  @Test
  void aRemovedCertificateChangesOnlyADisconnectedReplica() {
    ReplicationTrust trust = ReplicationTrust.NONE;

    assertThat(trust.needsChange("b", "a", /* verifies= */ true, /* connected= */ true)).isFalse();
    assertThat(trust.needsChange("b", "a", /* verifies= */ true, /* connected= */ false)).isTrue();
    assertThat(trust.needsChange("b", "a", /* verifies= */ false, /* connected= */ false))
        .isFalse();
  }

  private static Node node(String name, Instance instance, Health health, Instant now) {
    return new Node(
        new Endpoint(name, name, 1),
        true,
        Optional.of(PeerVerification.addFacts(instance, health, now)));
  }

  private Instance mount(String... cas) throws IOException {
    var bundle = new StringBuilder();
    for (String ca : cas) {
      bundle.append(read(ca));
    }
    Files.writeString(folder.resolve("ca.crt"), bundle);
    Files.writeString(folder.resolve("tls.crt"), read("server"));
    Files.writeString(folder.resolve("tls.key"), "");
    Files.writeString(folder.resolve("verify-peers"), "");
    return KitInstances.with(1, Map.of("certificate", folder));
  }

  private static String read(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/certificates", name + ".crt"));
  }
}
