package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Standbys and the runtime verify real servers, and so do clones. */
class PostgresVerificationIT {
  @TempDir private Path folder;

  static List<String> images() {
    return PostgresUnit.IMAGES.oldestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void verifiesUntilTheCertificateIsRemoved(String image) throws Exception {
    List<PostgresUnit> units =
        Stream.of(0, 1).map(at -> new PostgresUnit(image, PostgresEngine.SYNC, at, 0)).toList();
    try (var loop = new PostgresLoop(units)) {
      TestCertificate own = TestCertificate.makeWithCa(folder);
      for (PostgresUnit unit : units) {
        own.write(unit.certificate());
        Files.writeString(unit.certificate().resolve("verify-peers"), "");
      }
      units.parallelStream().forEach(PostgresUnit::start);
      loop.settle();
      PostgresUnit primary = loop.primary();
      PostgresUnit standby = loop.standbys().getFirst();
      loop.until(_ -> verifies(standby));

      refusesAForeignCertificate(primary, standby);
      loop.until(
          decision -> decision instanceof Decision.WaitFor || decision instanceof Decision.Nothing);
      assertThat(verifies(standby)).as("the agents report different CAs").isTrue();
      assertThatThrownBy(() -> reclone(standby, primary)).matches(ReportedCas::isRefusal);

      Path bundle = standby.certificate().resolve("ca.crt");
      Files.writeString(
          bundle,
          Files.readString(bundle) + Files.readString(primary.certificate().resolve("ca.crt")));
      loop.until(_ -> verifies(standby));
      loop.settle();
      primary.sql("CREATE TABLE acknowledged (id int)");
      reclone(standby, primary);
      standby.start();
      assertThat(verifies(standby)).as("a clone verifies from its start").isTrue();
      loop.settle();

      standby.stop();
      for (String file : List.of("verify-peers", "ca.crt", "tls.crt", "tls.key")) {
        Files.delete(standby.certificate().resolve(file));
      }
      standby.start();
      assertThat(verifies(standby)).as("its certificate was removed").isFalse();
      loop.settle();
      assertThat(loop.primary()).isSameAs(primary);
    }
  }

  private void refusesAForeignCertificate(PostgresUnit primary, PostgresUnit standby)
      throws Exception {
    var reported = new Node(primary.endpoint(), true, Optional.of(awaitLoaded(primary)));
    PostgresLogin login =
        PostgresLogin.administrator(primary.instance(), primary.agent().accounts())
            .verifiedWith(ReportedCas.of(reported));
    PostgresSession.open(login, PostgresUnit.PATIENCE).close();

    TestCertificate.makeWithCa(folder).write(primary.certificate());
    awaitLoaded(primary);
    // The test has copied the key as another user than the server runs as.
    primary.box().own();
    primary.value("SELECT pg_reload_conf()");
    await()
        .untilAsserted(() -> {
          assertThatThrownBy(() -> PostgresSession.open(login, PostgresUnit.PATIENCE).close())
              .matches(ReportedCas::isRefusal);
        });
    primary.value("SELECT count(pg_terminate_backend(pid)) FROM pg_stat_replication");
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> standby.log().contains("certificate verify failed"));
  }

  private static void reclone(PostgresUnit standby, PostgresUnit primary) {
    Endpoint donor = primary.endpoint();
    Instance own = standby.instance();
    standby.become(
        own.version(),
        own.settings(),
        List.of(new Peer(donor.name(), primary.instance().identity().ordinal(), donor.host())));
    standby.run(
        ActionDescriptor.CLONE,
        new CloneStandby.Parameters(
            donor.name(), "true", null, String.valueOf(donor.port()), null, null));
  }

  private static boolean verifies(PostgresUnit standby) {
    return standby.value("SHOW primary_conninfo").contains("sslmode=verify-ca");
  }

  private static Health awaitLoaded(PostgresUnit unit) {
    return await()
        .atMost(Duration.ofSeconds(30))
        .until(unit::probe, health -> health.facts().containsKey(PeerVerification.ISSUER));
  }
}
