package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NodeScenarios;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.ScenarioSet;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;

/**
 * Runs the scenario suite on Kafka in the combined mode. The primary is the leader of the writer's
 * partition. Every read goes to that leader, and the KafkaCluster is ready only when all replicas
 * are in sync.
 */
@Tag("side-by-side")
@Tag("scenarios")
@Tag("kafka")
class KafkaScenariosIT extends NodeScenarios {
  @Override
  public String displayName() {
    return "Kafka";
  }

  @Override
  public String manifest() throws IOException {
    return KafkaSet.example(KafkaSet.PATIENT);
  }

  /** Clients outside the cluster can only use the node ports. */
  @Override
  public Ledger ledger(ScenarioSet set, String address) {
    return new KafkaLedger(clients(set));
  }

  /** The first write creates the topic, with as many replicas as the set's size allows. */
  @Override
  public IdWriter openWriter(ScenarioSet set) throws IOException {
    return writerOf(set, new KafkaLedger(clients(set)));
  }

  @Override
  public String primary(ScenarioSet set) {
    return set.unit(new KafkaLedger(clients(set)).leaderId());
  }

  @Override
  public Applicability<AwkwardData> awkwardData() {
    return Applicability.of(new KafkaAwkwardData());
  }

  @Override
  public Applicability<Replication> replication() {
    return Applicability.of(new Replication(KafkaSet.KIND, 1, Leadership.ELECTED_BY_ENGINE));
  }

  /** The topics of a single broker have one replica, and would block a restart if they kept it. */
  @Override
  public void completeScaleOut(ScenarioSet set) {
    set.upm("restart", set.name(), "--wait=false").requireSuccess();
  }

  @Override
  public void completeRestore(ScenarioSet set) {
    set.upm("run", set.unit(0), "resume-retention", "--yes").requireSuccess();
  }

  @Override
  public Applicability<String> backupAction() {
    return Applicability.of("backup");
  }

  @Override
  public Applicability<Declaration> declaration() {
    return Applicability.of(
        new Declaration(
            "Database",
            Map.of(),
            (set, _) -> {
              // A write would create a missing topic.
              Set<String> topics = call(set, admin -> admin.listTopics().names());
              assertThat(topics).contains(Declaration.NAME);
              try (var producer = clients(set).producer()) {
                producer.send(new ProducerRecord<>(Declaration.NAME, "kept")).get();
              }
            },
            (set, _) -> assertThat(clients(set).read(Declaration.NAME)).containsExactly("kept"),
            (set, _) -> call(set, admin -> admin.deleteTopics(List.of(Declaration.NAME)).all())));
  }

  @Override
  public Applicability<Administrator> administrator() {
    return Applicability.of(
        new Administrator(
            "admin",
            (set, _) -> {
              var change =
                  new UserScramCredentialUpsertion(
                      "admin",
                      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096),
                      Administrator.CHANGED_PASSWORD);
              call(set, admin -> admin.alterUserScramCredentials(List.of(change)).all());
            },
            KafkaScenariosIT::brokerSettings));
  }

  @Override
  public Applicability<Upgrade> upgrade() {
    return Applicability.of(
        new Upgrade("3.9.2", "4.4.0", "3.9.99", "log.message.downconversion.enable", "true"));
  }

  @Override
  public Applicability<Map<String, String>> breakingParameters() {
    return Applicability.of(
        Map.of(
            "max_connections",
            "1",
            "socket_request_max_bytes",
            "100",
            "socket_send_buffer_bytes",
            "0"));
  }

  @Override
  public Applicability<UnitOperation> tlsHandshake() {
    return handshakeAtPort(9093);
  }

  @Override
  public Applicability<List<Weakening>> durabilityWeakenings() {
    return Applicability.of(
        List.of(
            new Weakening(
                "min.insync.replicas",
                (set, _) -> set.setParameter("min_insync_replicas", "1"),
                (set, _) -> set.revertParameter("min_insync_replicas")),
            new Weakening(
                "unclean.leader.election.enable",
                allowUncleanElections("true"),
                allowUncleanElections("false"))));
  }

  /** A producer keeps a transaction of 30 MB open. */
  @Override
  public Applicability<Load> heavyLoad() {
    return Applicability.of(set -> {
      var producer =
          clients(set)
              .with("transactional.id", "bulk")
              .with("transaction.timeout.ms", 600_000)
              .producer();
      producer.initTransactions();
      producer.beginTransaction();
      for (int record = 0; record < 60; record++) {
        producer.send(new ProducerRecord<>("bulk", "x".repeat(500_000))).get();
      }
      return () -> producer.close(Duration.ZERO);
    });
  }

  @Override
  public Applicability<Bystanders> bystanders() {
    return Applicability.of(
        new Bystanders(Map.of(), List.of(set -> new KafkaBystander(clients(set)))));
  }

  /** The writer's topic has three replicas. */
  @Override
  public int minimumUnitsWithData() {
    return 3;
  }

  @Override
  public Applicability<FileDamage> fileDamage() {
    return Applicability.of(new FileDamage("quorum-state", "quorum-state"));
  }

  @Override
  public Applicability<ParameterSamples> parameterSamples() {
    Map<String, String> accepted = Map.of("num.io.threads", "4", "message.max.bytes", "2000000");
    return Applicability.of(
        new ParameterSamples(
            accepted,
            (set, unit) -> assertThat(brokerSettings(set, unit)).containsAllEntriesOf(accepted),
            List.of("node.id", "listeners", "log.dirs")));
  }

  @Override
  public void assertSafeDefaults(ScenarioSet set, String unit) throws Exception {
    assertThat(brokerSettings(set, unit))
        .containsEntry("log.retention.hours", "168")
        .containsEntry("log.cleanup.policy", "delete")
        .containsEntry("min.insync.replicas", "2")
        .containsEntry("unclean.leader.election.enable", "false");
    try (Admin stranger =
        new KafkaClients(set.nodePortAddress(unit, "outside"), "admin", "wrong").admin()) {
      assertThatThrownBy(() -> stranger.listTopics().names().get())
          .hasCauseInstanceOf(SaslAuthenticationException.class);
    }
  }

  private static UnitOperation allowUncleanElections(String value) {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, KafkaLedger.TOPIC);
    var change =
        new AlterConfigOp(
            new ConfigEntry("unclean.leader.election.enable", value), AlterConfigOp.OpType.SET);
    return (set, _) ->
        call(set, admin -> admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all());
  }

  private static Map<String, String> brokerSettings(ScenarioSet set, String unit) throws Exception {
    var broker =
        new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(set.units().indexOf(unit)));
    return call(set, admin -> admin.describeConfigs(List.of(broker)).all())
        .get(broker)
        .entries()
        .stream()
        .filter(entry -> entry.value() != null)
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  private static <T> T call(ScenarioSet set, Function<Admin, KafkaFuture<T>> request)
      throws Exception {
    try (Admin admin = clients(set).admin()) {
      return request.apply(admin).get();
    }
  }

  static KafkaClients clients(ScenarioSet set) {
    String addresses =
        set.units().stream()
            .map(unit -> set.nodePortAddress(unit, "outside"))
            .collect(Collectors.joining(","));
    return new KafkaClients(addresses, "admin", set.password("admin"));
  }
}
