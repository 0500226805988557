package io.upm.acceptance.node.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NodeScenarios;
import io.upm.acceptance.node.support.ZookeeperLedger;
import io.upm.acceptance.node.support.ZookeeperLogin;
import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.ScenarioSet;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;

/** Runs the scenario suite on a ZooKeeper ensemble. */
@Tag("side-by-side")
@Tag("scenarios")
@Tag("zookeeper")
class ZookeeperScenariosIT extends NodeScenarios {
  private static final int PORT = 2181;

  @Override
  public String displayName() {
    return "ZooKeeper";
  }

  @Override
  public String manifest() throws IOException {
    // The scenarios start some forty servers, and these options make each start cheaper.
    return example("zookeeper.yaml")
        + "  env: [{name: JDK_JAVA_OPTIONS, value: '-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'}]\n";
  }

  @Override
  public Ledger ledger(ScenarioSet set, String address) {
    return new ZookeeperLedger(address, login(set, address));
  }

  static ZooKeeper connect(ScenarioSet set) throws IOException {
    String address = set.address(set.primary());
    return new ZooKeeper(address + ":" + PORT, 30_000, _ -> {}, login(set, address).clientConfig());
  }

  /** After a change of the Secret, a member keeps the original password until it restarts. */
  private static ZookeeperLogin login(ScenarioSet set, String address) {
    var current = new ZookeeperLogin("client", set.password("client"));
    return !current.equals(ZookeeperLogin.OF_EXAMPLE) && current.isRefusedAt(address)
        ? ZookeeperLogin.OF_EXAMPLE
        : current;
  }

  @Override
  public Applicability<AwkwardData> awkwardData() {
    return Applicability.of(new ZookeeperAwkwardData());
  }

  @Override
  public Applicability<Replication> replication() {
    return Applicability.of(new Replication("ZookeeperEnsemble", 1, Leadership.ELECTED_BY_ENGINE));
  }

  @Override
  public Applicability<String> backupAction() {
    return Applicability.of("backup");
  }

  @Override
  public Applicability<Declaration> declaration() {
    return Applicability.notApplicable(
        "ZooKeeper has no databases, and its users are the keys of the Secret.");
  }

  @Override
  public Applicability<Administrator> administrator() {
    return Applicability.notApplicable(
        "ZooKeeper reads passwords from a file, and no client can change them.");
  }

  @Override
  public Applicability<Upgrade> upgrade() {
    return Applicability.of(new Upgrade("3.8.6", "3.9.7", "3.8.99", "tick_time", "soon"));
  }

  @Override
  public Applicability<Map<String, String>> breakingParameters() {
    return Applicability.of(
        Map.of("quorum_tls", "require", "tick_time", "1", "max_session_timeout", "1"));
  }

  @Override
  public Applicability<UnitOperation> tlsHandshake() {
    return handshakeAtPort(2281);
  }

  @Override
  public Applicability<List<Weakening>> durabilityWeakenings() {
    return Applicability.notApplicable(
        "ZooKeeper's `forceSync` is not a parameter, and no client can change it.");
  }

  /** A session on the leader owns 30 MB of ephemeral znodes. */
  @Override
  public Applicability<Load> heavyLoad() {
    return Applicability.of(set -> {
      var session = connect(set);
      for (int znode = 0; znode < 60; znode++) {
        session.create(
            "/bulk-",
            new byte[500_000],
            ZooDefs.Ids.OPEN_ACL_UNSAFE,
            CreateMode.EPHEMERAL_SEQUENTIAL);
      }
      return session;
    });
  }

  @Override
  public void recoverFromSurvivor(ScenarioSet set, String survivor) {
    if (set.status().replaceAll("\\s+", " ").contains("the action \"recover\" for " + survivor)) {
      set.startCall(
          "recover",
          survivor,
          "recover",
          Map.of("stopEngine", true, "parameters", Map.of("acceptDataLoss", "true")));
    }
  }

  @Override
  public Applicability<FileDamage> fileDamage() {
    return Applicability.of(new FileDamage("currentEpoch", "currentEpoch"));
  }

  @Override
  public Applicability<ParameterSamples> parameterSamples() {
    return Applicability.of(
        new ParameterSamples(
            Map.of("maxClientCnxns", "123", "syncLimit", "7"),
            (set, unit) ->
                assertThat(command(set, unit, "conf"))
                    .contains("maxClientCnxns=123", "syncLimit=7"),
            List.of("dataDir", "reconfigEnabled")));
  }

  @Override
  public void assertSafeDefaults(ScenarioSet set, String unit) throws Exception {
    for (String revealsSessions : List.of("dump", "cons", "stat")) {
      assertThat(command(set, unit, revealsSessions)).contains("not in the whitelist");
    }
    assertThat(set.upm("logs", unit).requireSuccess())
        .contains("autopurge.purgeInterval set to 1", "os.memory.max=1");
  }

  private static String command(ScenarioSet set, String unit, String word) throws Exception {
    try (var socket = new Socket(set.address(unit), PORT)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(word.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
