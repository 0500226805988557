package io.upm.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.TestManifests;
import io.upm.runtime.testing.AcmeEngine;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientEndpointTest {
  private static final String PAIR = "spec/topology={mode: pair}";

  private final AcmeEngine engine = new AcmeEngine().offers("1.2.3");

  @Test
  void theUriHasTheCredentialsEscapedAndTheOtherEntriesHaveThemAsTheyAre() {
    var login = new Login("a@b", Optional.of("p$1 /:\\é"), "shop");
    Map<String, String> entries =
        new ClientEndpoint(TestManifests.set(PAIR), engine, Map.of("acme", 7100))
            .entries(login, Optional.of("PEM"));
    assertThat(entries)
        .isEqualTo(
            Map.of(
                "type",
                "acme",
                "provider",
                "upm",
                "host",
                "db-readwrite.demo.svc",
                "port",
                "7100",
                "database",
                "shop",
                "username",
                "a@b",
                "password",
                "p$1 /:\\é",
                "ca.crt",
                "PEM",
                "uri",
                "acme://a%40b:p%241%20%2F%3A%5C%C3%A9@db-readwrite.demo.svc:7100/shop"));
    assertThat(login.toString()).doesNotContain("p$1");
  }

  @Test
  void eachFormOfTheAddressHasADirectEntry() {
    assertThat(
            new ClientEndpoint(TestManifests.set(PAIR), engine, Map.of())
                .directEntries(new Login("app", Optional.of("secret"), "shop")))
        .isEqualTo(
            Map.of(
                "direct-host", "db-readwrite.demo.svc",
                "direct-port", "7000",
                "direct-uri", "acme://app:secret@db-readwrite.demo.svc:7000/shop"));
  }

  @Test
  void aPluginWithoutAProfileGivesHostPortAndCredentialsOfTheFirstIndependentUnit() {
    Map<String, String> entries =
        new ClientEndpoint(TestManifests.set(), new AcmeEngine(), Map.of())
            .entries(new Login("boss", Optional.empty(), ""), Optional.empty());
    assertThat(entries)
        .isEqualTo(
            Map.of(
                "type",
                "acme",
                "provider",
                "upm",
                "host",
                "db-0.db-headless-svc.demo.svc",
                "port",
                "7000",
                "username",
                "boss"));
  }

  @Test
  void onlyAnOutsideServiceWithoutRequiredTlsGetsAWarning() {
    String outside = "spec/topology/service={type: LoadBalancer}";
    assertThat(ExposureWarning.of(TestManifests.set(PAIR, outside), engine).orElseThrow())
        .startsWith("spec.topology.service exposes ACME")
        .contains("require_tls");
    assertThat(
            ExposureWarning.of(
                TestManifests.set(PAIR, outside, "spec/parameters={verbose: true}"), engine))
        .isEmpty();
    assertThat(
            ExposureWarning.of(
                TestManifests.set(PAIR, "spec/externalService={type: ClusterIP}"), engine))
        .isEmpty();
  }
}
