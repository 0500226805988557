package io.upm.plugin.zookeeper.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.action.AdminCommand;
import io.upm.plugin.zookeeper.client.AdminSession;
import io.upm.plugin.zookeeper.client.FourLetterWords;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.engine.MemberDirectory;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.plugin.zookeeper.it.EnsembleFixture;
import io.upm.plugin.zookeeper.it.ZnodeClient;
import io.upm.plugin.zookeeper.it.ZookeeperUnit;
import io.upm.spi.Password;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricSample;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the plugin's assumptions on two members of each release series, with TLS between them. */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ZookeeperAssumptionsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int LAST = Order.DEFAULT + 1;

  @org.junit.jupiter.params.Parameter String image;
  private EnsembleFixture bench;
  private TestCertificate certificate;
  private TestCertificate renewed;

  static List<String> images() {
    return new LocalImages("zookeeper").all();
  }

  @BeforeAll
  void makeCertificates(@TempDir Path folder) throws Exception {
    certificate = TestCertificate.make(folder);
    renewed = TestCertificate.make(folder);
  }

  @BeforeParameterizedClassInvocation
  void start(String ofImage) throws Exception {
    bench = new EnsembleFixture(ofImage);
    for (int at = 0; at < 2; at++) {
      certificate.write(bench.unit(at).certificate());
      bench.unit(at).parameters().putAll(Map.of("quorum_tls", "require", "require_sasl", "true"));
    }
    bench.scale(2);
  }

  @AfterParameterizedClassInvocation
  void end() {
    bench.close();
  }

  /**
   * EnsembleDecide ties each step to one configuration version. See PrepRequestProcessor, case
   * reconfig.
   */
  @Test
  void refusesAChangeOfMembersThatAreNoLongerThese() throws IOException {
    try (AdminSession session =
        AdminSession.open(bench.leader().letters(), EnsembleFixture.ADMIN)) {
      assertThatThrownBy(() -> session.reconfigure("", "2", version() - 1))
          .hasMessageContaining("version has changed");
    }
  }

  /**
   * EnsembleDecide.promote relies on this. ZooKeeper's Leader.isQuorumSynced counts only followers.
   */
  @Test
  void givesNoVoteToAnObserverThatTheMajorityWouldNeed() throws IOException {
    Endpoint second = bench.unit(1).endpoint();
    try (AdminSession session = AdminSession.open(bench.unit(0).letters(), EnsembleFixture.ADMIN)) {
      session.reconfigure(
          Membership.observer(2, second.host(), second.port()).text(""), "", version());
      await()
          .atMost(PATIENCE)
          .until(() ->
              bench.unit(1).serving().filter(one -> one.mode().equals("observer")).isPresent());

      assertThatThrownBy(() ->
              session.reconfigure(
                  Membership.of(2, second.host(), second.port()).text(""), "", version()))
          .hasMessageContaining("no quorum");
    }
    bench.settle();
  }

  /** SaslLogins and AdminSession rely on this. See ZooKeeperServer.processSasl. */
  @Test
  void letsOnlyTheSecretsUsersInAndOnlyItsAdministratorChangeMembers() throws IOException {
    FourLetterWords server = bench.leader().letters();
    var wrong = Password.of("wrong");
    assertThatThrownBy(() -> AdminSession.open(server, new Credential("admin", wrong)))
        .hasMessageContaining("rejects the user or password");
    AdminSession.open(
            server, new Credential("admin", wrong, List.of(EnsembleFixture.ADMIN.password())))
        .close();
    try (AdminSession session =
            AdminSession.open(server, new Credential("client", Password.of("for-clients")));
        var stranger = new ZnodeClient(bench.leader())) {
      assertThatThrownBy(() -> session.reconfigure("", "2", version()))
          .hasMessageContaining("not the ensemble's administrator");
      assertThat(stranger.create("anything")).isFalse();
    }
  }

  /** metrics.table relies on this. See ZooKeeper's MonitorCommand. */
  @Test
  void aLeaderHasEveryMetric() {
    ZookeeperUnit leader = bench.leader();
    EngineMetrics metrics = leader.lifecycle().metrics().orElseThrow();

    assertThat(metrics.collect(leader.instance(), PATIENCE))
        .extracting(MetricSample::family)
        .containsAll(metrics.families());
  }

  /** AdminCommand relies on this. See NettyServerCnxn.checkFourLetterWord. */
  @Test
  void answersOnlyCommandsThatAreAllowed() {
    ZookeeperUnit unit = bench.unit(0);

    assertThat(unit.run("admin-command", new AdminCommand.Parameters("ruok")).values())
        .containsEntry("answer", "imok");
    for (String word : List.of("envi", "oops")) {
      assertThatThrownBy(() -> unit.run("admin-command", new AdminCommand.Parameters(word)))
          .hasMessageContainingAll(word, "four_letter_words");
    }
  }

  /** TlsSettings relies on this. Manual, "client.certReload". */
  @Test
  void showsARenewedCertificateWithoutARestart() throws Exception {
    ZookeeperUnit unit = bench.unit(0);
    int port = ZookeeperEngine.CLIENT_TLS.number();
    assertThat(certificate.isShownAt(unit.endpoint().host(), port)).isTrue();

    for (TestCertificate next : List.of(renewed, certificate)) {
      next.write(unit.certificate());
      unit.tend();
      unit.box().own();
      await().atMost(PATIENCE).until(() -> next.isShownAt(unit.endpoint().host(), port));
    }
  }

  /**
   * SaslLogins relies on this. In 3.8, SaslQuorumServerCallbackHandler keeps the name of the
   * previous login, so it matters that the second server has already authenticated to the first.
   * The test leaves the second server stopped.
   */
  @Test
  @Order(LAST)
  void letsNoServerOfAnotherEnsembleIn() throws IOException {
    ZookeeperUnit first = bench.unit(0);
    ZookeeperUnit stranger = bench.unit(1);
    MemberDirectory folder = MemberDirectory.of(stranger.instance());
    ZookeeperVolumeState own = folder.state().orElseThrow();
    stranger.kill();
    DataSafety.verify(
        "a server without a quorum stops serving",
        () -> await().atMost(PATIENCE).until(() -> first.serving().isEmpty()));
    int before = first.box().log().length();
    folder.write(ZookeeperVolumeState.member("b".repeat(12)));
    try {
      stranger.tend();
      String vote = "n.sid:2";
      String since =
          await()
              .atMost(PATIENCE)
              .until(
                  () -> first.box().log().substring(before),
                  log -> log.contains(vote) || log.contains("DIGEST-MD5: "));

      assertThat(since).as("the stranger takes part in the election").doesNotContain(vote);
    } finally {
      stranger.kill();
      folder.write(own);
    }
  }

  /**
   * ZookeeperLifecycle relies on this for db.autocreate: FastLeaderElection ignores a zxid of -1.
   * The test leaves the ensemble without a quorum.
   */
  @Test
  @Order(LAST + 1)
  void aVoterWithoutDataElectsNobody() throws IOException {
    ZookeeperUnit emptied = bench.unit(1);
    emptied.kill();
    DataSafety.verify(
        "a server without a quorum stops serving",
        () -> await().atMost(PATIENCE).until(() -> bench.unit(0).serving().isEmpty()));
    Directories.delete(MemberDirectory.of(emptied.instance()).versionDirectory());
    await().atMost(PATIENCE).pollInSameThread().until(() -> emptied.tend().alive());

    DataSafety.verify(
        "a voter without data elects no leader",
        () ->
            await()
                .atMost(PATIENCE)
                .during(Duration.ofSeconds(4))
                .until(() -> !bench.unit(0).serving().isPresent()));
    assertThat(emptied.box().log()).contains("n.zxid:0xffffffffffffffff");
  }

  private long version() {
    return bench.unit(0).serving().orElseThrow().members().version();
  }
}
