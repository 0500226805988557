package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.clone.CloneDonor;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.plugin.mysql.replication.MysqlLogins;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Node;
import io.upm.testkit.engine.LiveNodes;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replicas and the runtime verify real servers, and so do clones. */
class MysqlVerificationIT {
  private static final String PASSWORD = "replication secret";
  private static final String STACK_ADVICE = Health.ADVICE + "groupStack";

  @TempDir private Path folder;

  static List<String> images() {
    return SecureTransportIT.images();
  }

  @ParameterizedTest
  @MethodSource("images")
  void verifiesUntilTheCertificateIsRemoved(String image) throws Exception {
    try (MysqlUnit source = start(image, MysqlEngine.SEMI_SYNC, 0);
        MysqlUnit replica = start(image, MysqlEngine.SEMI_SYNC, 1)) {
      List<MysqlUnit> units = List.of(source, replica);
      requestVerification(units);
      var loop = new MysqlLoop(MysqlLoop.spec(MysqlEngine.SEMI_SYNC, units), PASSWORD);
      loop.use(new MysqlAgents(units));
      loop.settle();
      assertThat(status(replica, "source_ssl_ca_file")).endsWith("ca.crt");

      refusesAForeignCertificate(source, replica);
      loop.until(
          decision -> decision instanceof Decision.WaitFor || decision instanceof Decision.Nothing);
      assertThat(status(replica, "source_ssl_ca_file"))
          .as("the agents report different CAs")
          .endsWith("ca.crt");
      refusesAForeignDonor(source, replica);

      Path bundle = files(replica).resolve("ca.crt");
      Files.writeString(
          bundle, Files.readString(bundle) + Files.readString(files(source).resolve("ca.crt")));
      loop.settle();
      assertThat(status(replica, "source_ssl_ca_file")).as("it trusts both CAs").endsWith("ca.crt");
      source.run("CREATE DATABASE verified");
      replica.stop();
      new CloneUnit(InstantSource.system())
          .run(
              new CloneUnit.Parameters(source.endpoint().name(), "true", null, null, null),
              CloneUnitIT.context(source, replica, replica.instance().version()));
      replica.start();
      loop.settle();

      replica.stop();
      for (String file : List.of("verify-peers", "ca.crt", "tls.crt", "tls.key")) {
        Files.delete(files(replica).resolve(file));
      }
      replica.start();
      loop.settle();
      source.run("CREATE DATABASE unverified");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aNewGroupVerifiesItsMembersThroughRotations(String image) throws Exception {
    try (MysqlUnit first = start(image, MysqlEngine.GROUP_REPLICATION, 0);
        MysqlUnit second = start(image, MysqlEngine.GROUP_REPLICATION, 1);
        MysqlUnit third = start(image, MysqlEngine.GROUP_REPLICATION, 2)) {
      List<MysqlUnit> units = List.of(first, second, third);
      requestVerification(units);
      var loop = new GroupLoop(units, PASSWORD);
      loop.use(new MysqlAgents(units));
      loop.settle();

      assertThat(
              third
                  .rows(
                      "SELECT ssl_ca_file FROM performance_schema.replication_connection_configuration")
                  .toString())
          .contains(PeerVerification.CA_FILE_SUFFIX);
      refusesAForeignMember(third);

      // The two others stay in the group while the CA and the password are replaced.
      requestVerification(units);
      loop.settle();
      rotateReplicationPassword(units);
      third.run("STOP GROUP_REPLICATION");
      third.run("START GROUP_REPLICATION");
      awaitMembers(first, 3);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void anExistingGroupKeepsItsStackUntilTheUserChangesIt(String image) throws Exception {
    try (MysqlUnit first = start(image, MysqlEngine.GROUP_REPLICATION, 0);
        MysqlUnit second = start(image, MysqlEngine.GROUP_REPLICATION, 1)) {
      List<MysqlUnit> units = List.of(first, second);
      units.forEach(unit -> unit.reconfigure(Map.of(UpmParameters.GROUP_STACK, "xcom")));
      var loop = new GroupLoop(units, PASSWORD);
      loop.use(new MysqlAgents(units));
      loop.settle();
      requestVerification(units);

      units.forEach(unit -> unit.run("STOP GROUP_REPLICATION"));
      loop.settle();
      assertThat(second.value("SELECT @@group_replication_communication_stack")).isEqualTo("XCOM");

      assertThat(first.probe().facts()).doesNotContainKey(STACK_ADVICE);

      units.forEach(unit -> unit.reconfigure(Map.of(UpmParameters.GROUP_STACK, "MYSQL")));
      second.stop();
      second.start();
      loop.settle();
      assertThat(second.probe().facts().get(STACK_ADVICE)).contains("XCOM", "upm stop");

      units.forEach(MysqlUnit::stop);
      units.forEach(MysqlUnit::start);
      loop.settle();
      assertThat(units)
          .allMatch(unit -> unit.value("SELECT @@group_replication_ssl_mode").equals("VERIFY_CA"));

      first.stop();
      first.start();
      loop.settle();
      awaitMembers(first, 2);
      assertThat(first.probe().facts()).doesNotContainKey(STACK_ADVICE);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aNewGroupWithoutACertificateNeedsALogin(String image) {
    try (MysqlUnit first = start(image, MysqlEngine.GROUP_REPLICATION, 0);
        MysqlUnit second = start(image, MysqlEngine.GROUP_REPLICATION, 1)) {
      List<MysqlUnit> units = List.of(first, second);
      // A group with a certificate of the user's requires TLS, and has no CA either.
      units.forEach(unit -> unit.run("SET PERSIST require_secure_transport = ON"));
      var loop = new GroupLoop(units, PASSWORD);
      loop.use(new MysqlAgents(units));

      loop.settle();
      first.stop();
      first.start();
      loop.settle();

      awaitMembers(first, 2);
      assertThat(units)
          .allMatch(unit -> unit.value("SELECT @@" + UpmParameters.GROUP_STACK).equals("MYSQL"));
    }
  }

  /** The member trusts only another CA, so to it the whole group is foreign. */
  private void refusesAForeignMember(MysqlUnit member) throws Exception {
    member.run("STOP GROUP_REPLICATION");
    TestCertificate.makeWithCa(folder).write(files(member));
    awaitLoaded(member);

    try (MysqlSession session = member.admin()) {
      session.within(MysqlUnit.PATIENCE);
      assertThatThrownBy(() -> session.run("START GROUP_REPLICATION"))
          .hasMessageContaining("not configured properly");
    }
  }

  private static void rotateReplicationPassword(List<MysqlUnit> units) {
    Accounts previous =
        user ->
            Optional.ofNullable(Map.of("root", "root secret", "replication", PASSWORD).get(user))
                .map(Password::of);
    Accounts desired =
        user ->
            user.equals("replication")
                ? Optional.of(Password.of("rotated"))
                : previous.password(user);
    Accounts none = _ -> Optional.empty();
    awaitEach(
        units,
        unit ->
            unit.lifecycle().liveAccounts().orElseThrow().change(unit.instance(), desired, none));
    units.forEach(unit -> unit.passwords().put("replication", "rotated"));
    awaitEach(
        units,
        unit -> unit.lifecycle().liveAccounts().orElseThrow().settle(unit.instance(), previous));
  }

  private static void awaitEach(
      List<MysqlUnit> units, Function<MysqlUnit, Optional<String>> blocker) {
    await()
        .untilAsserted(() ->
            assertThat(units.stream().map(blocker).flatMap(Optional::stream).toList()).isEmpty());
  }

  private static void awaitMembers(MysqlUnit unit, int count) {
    await()
        .untilAsserted(() ->
            assertThat(
                    unit.rows(
                        "SELECT 1 FROM performance_schema.replication_group_members WHERE member_state = 'ONLINE'"))
                .hasSize(count));
  }

  private void requestVerification(List<MysqlUnit> units) throws Exception {
    TestCertificate own = TestCertificate.makeWithCa(folder);
    for (MysqlUnit unit : units) {
      own.write(files(unit));
      Files.writeString(files(unit).resolve("verify-peers"), "");
      awaitLoaded(unit);
    }
  }

  private void refusesAForeignCertificate(MysqlUnit source, MysqlUnit replica) throws Exception {
    var reported = new Node(source.endpoint(), true, Optional.of(source.probe()));
    var nodes = new LiveNodes(List.of(reported), Map.of(), _ -> {});
    var credential = new Credential("replication", Password.of(PASSWORD));
    TestCertificate.makeWithCa(folder).write(files(source));
    awaitLoaded(source);

    assertThatThrownBy(
            () -> MysqlLogins.query(nodes, reported, credential, MysqlUnit.PATIENCE, _ -> true))
        .hasMessage(ReportedCas.REFUSED);
    replica.run("STOP REPLICA IO_THREAD");
    replica.run("START REPLICA IO_THREAD");
    await().untilAsserted(() -> assertThat(status(replica, "last_io_errno")).isEqualTo("2026"));
  }

  /** The agent's check and the clone itself are separate connections. */
  private static void refusesAForeignDonor(MysqlUnit source, MysqlUnit replica) {
    Instance instance = replica.instance();
    CloneDonor donor =
        CloneDonor.find(
            source.endpoint().name(), CloneUnitIT.context(source, replica, instance.version()));
    assertThatThrownBy(donor::bytes).hasMessageContaining(ReportedCas.REFUSED);
    List<String> statements =
        donor
            .statements(instance.layout().data().resolve("copy"), PeerVerification.caFile(instance))
            .lines()
            .toList();
    assertThatThrownBy(() -> statements.forEach(replica::run))
        .hasStackTraceContaining("certificate verify failed");
  }

  private static void awaitLoaded(MysqlUnit unit) {
    await()
        .atMost(MysqlUnit.PATIENCE)
        .until(() -> unit.probe().facts().containsKey(PeerVerification.ISSUER));
  }

  private static MysqlUnit start(String image, String mode, int ordinal) {
    return MysqlUnit.running(
        MysqlUnit.Plan.of(image, mode, ordinal)
            .withAccounts(Map.of(), Map.of("root", "root secret", "replication", PASSWORD)));
  }

  private static Path files(MysqlUnit unit) {
    return unit.instance().layout().volumeOrData("certificate");
  }

  private static String status(MysqlUnit replica, String column) {
    return replica.rows("SHOW REPLICA STATUS").getFirst().getOrDefault(column, "");
  }
}
