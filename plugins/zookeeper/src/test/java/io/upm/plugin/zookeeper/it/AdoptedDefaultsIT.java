package io.upm.plugin.zookeeper.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.zookeeper.client.AdminSession;
import io.upm.plugin.zookeeper.client.ElectionPort;
import io.upm.plugin.zookeeper.client.FourLetterWords;
import io.upm.plugin.zookeeper.config.ZookeeperRevisedDefaults;
import io.upm.spi.engine.RevisedDefault;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An ensemble without the revised defaults adopts all of them while it runs. */
class AdoptedDefaultsIT {
  private static final String PENDING = "advice.quorumTls";

  static List<String> images() {
    return new LocalImages("zookeeper").newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void everyMemberRejoinsInBothRollingRestarts(String image, @TempDir Path folder)
      throws Exception {
    TestCertificate certificate = TestCertificate.make(folder);
    try (var ensemble = new EnsembleFixture(image)) {
      List<ZookeeperUnit> units = List.of(ensemble.unit(0), ensemble.unit(1), ensemble.unit(2));
      for (ZookeeperUnit unit : units) {
        certificate.write(unit.certificate());
      }
      ensemble.scale(3);
      ZookeeperUnit first = units.getFirst();
      assertThat(ZnodeClient.names(first)).contains("zookeeper");
      assertThat(ElectionPort.ask(first.endpoint().host())).isEqualTo(ElectionPort.REFUSES_TLS);
      assertUpmLogsInWithTls(first);

      for (RevisedDefault row : ZookeeperRevisedDefaults.all()) {
        units.forEach(unit -> unit.parameters().putAll(row.parameters()));
      }
      units.forEach(unit -> restart(ensemble, unit));

      assertThat(units)
          .map(unit -> unit.tend().facts().containsKey(PENDING))
          .containsExactly(true, true, false);
      assertThat(first.tend().facts().get(PENDING)).endsWith("upm restart zk -n shop");
      assertThatThrownBy(() -> ZnodeClient.names(first)).isInstanceOf(KeeperException.class);
      assertThat(first.letters().send("stat")).contains("not in the whitelist");

      units.forEach(unit -> restart(ensemble, unit));

      for (ZookeeperUnit unit : units) {
        assertThat(unit.tend().facts()).doesNotContainKey(PENDING);
        assertThat(unit.box().log()).contains("Using TLS encrypted quorum communication");
      }
      assertUpmLogsInWithTls(first);
    }
  }

  /** The login would fail on the plaintext port, because this client has a wrong number for it. */
  private static void assertUpmLogsInWithTls(ZookeeperUnit unit) throws Exception {
    FourLetterWords reported = RequireTlsIT.asReported(unit);
    var tlsOnly = new FourLetterWords(reported.host(), 1, reported.tls(), Duration.ofSeconds(20));
    AdminSession.open(tlsOnly, EnsembleFixture.ADMIN).close();
  }

  private static void restart(EnsembleFixture ensemble, ZookeeperUnit unit) {
    unit.kill();
    ensemble.scale(3);
    assertThat(unit.serving()).as(unit::log).isPresent();
  }
}
