package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.NodeLogin;
import io.upm.plugin.kafka.client.Transport;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kafka.engine.MetadataVersionFile;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.provision.ApplyKafkaUser;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.ClientQuotas;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.DeclaredClient;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.Operation;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.TopicGrant;
import io.upm.plugin.kafka.provision.ApplyTopic;
import io.upm.plugin.kafka.provision.ApplyTopic.DeclaredTopic;
import io.upm.plugin.kafka.provision.DropKafkaUser;
import io.upm.plugin.kafka.provision.DropTopic;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.Peer;
import io.upm.spi.metric.EngineMetrics;
import io.upm.spi.metric.MetricFamily;
import io.upm.spi.metric.MetricSample;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the agent's work on one server of each release series, using Kafka's own clients. */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleNodeIT {
  @Parameter String image;

  private KafkaUnit unit;
  private KafkaClients clients;
  private Admin admin;
  private TestCertificate certificate;

  static List<String> images() {
    return new LocalImages("kafka").all();
  }

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void start() throws Exception {
    // All three peers have this unit's address, so that no other host is looked up.
    unit =
        new KafkaUnit(
            image,
            "kf-0",
            "",
            () ->
                IntStream.range(0, 3)
                    .mapToObj(at -> new Peer("kf-" + at, at, unit.box.address()))
                    .toList());
    Stream.of("default", "offsets_topic", "transaction_state_log")
        .forEach(name -> unit.parameters.put(name + "_replication_factor", "1"));
    unit.volumes.put("disk2", unit.box.root().resolve("LOG_MOUNT"));
    certificate = TestCertificate.make(unit.box.root());
    certificate.write(unit.volumes.get("certificate"));
    unit.configure(unit.instance().layout().config());
    unit.lifecycle.initialize(unit.instance());
    KafkaVolumeState note = new NodeVolumes(unit.instance()).state().orElseThrow();
    unit.run(
        new PlaceNode(),
        new PlaceNode.Parameters(
            note.token(),
            note.clusterId(),
            new NodePlacement("zone-a", "127.0.0.1", 30094, 30095).text()));
    unit.awaitReady();
    clients = new KafkaClients(unit.address(KafkaEngine.CLIENT), "admin", KafkaUnit.ADMIN_PASSWORD);
    admin = clients.admin();
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void stop() {
    try (KafkaUnit _ = unit) {
      admin.close(Duration.ZERO);
    }
  }

  @Test
  void reportsTheVersionOfItsImage() {
    assertThat(image).endsWith(":" + unit.tend().facts().get(Health.RUNNING_VERSION));
  }

  @Test
  void itsDataNeedTheReleaseOfItsMetadataVersion() {
    Instance instance = unit.instance();

    assertThat(unit.lifecycle.dataVersion(instance))
        .contains(MetadataVersionFile.releaseOf(instance.version()));
  }

  @Test
  void theImagesServerJudgesTheSettingsOfAnUpgrade() {
    try (var check = new KafkaUnit(image, "kf-0", "", List::of)) {
      Runnable run =
          () -> {
            check.configure(check.instance().layout().config());
            check.lifecycle.checkUpgrade(check.instance(), EngineVersion.parse("3.9.2"));
          };
      run.run();

      check.parameters.put("removed.setting", "1");
      assertThatThrownBy(run::run).hasMessageContainingAll("doesn't start", "removed.setting");
      check.settings.put("KAFKA_HOME", "/usr");
      assertThatThrownBy(run::run).hasMessageContaining("server doesn't run");
    }
  }

  @Test
  void eachListenerAnnouncesWhereItsClientsReachIt() throws Exception {
    assertThat(admin.describeCluster().nodes().get())
        .singleElement()
        .isEqualTo(new org.apache.kafka.common.Node(0, unit.box.address(), 9092, "zone-a"));
    assertThat(settings(ConfigResource.Type.BROKER, "0").get("advertised.listeners"))
        .contains(
            "OUTSIDE://127.0.0.1:30094",
            "OUTSIDETLS://127.0.0.1:30095",
            "TLS://" + unit.address(KafkaEngine.TLS));
    KafkaClients encrypted =
        new KafkaClients(unit.address(KafkaEngine.TLS), "admin", KafkaUnit.ADMIN_PASSWORD)
            .with("security.protocol", "SASL_SSL")
            .with("sasl.mechanism", "SCRAM-SHA-256")
            .with("ssl.truststore.type", "PEM")
            .with("ssl.endpoint.identification.algorithm", "")
            .with(
                "ssl.truststore.location",
                unit.volumes.get("certificate").resolve("ca.crt").toString());
    try (Admin overTls = encrypted.admin()) {
      assertThat(overTls.describeCluster().controller().get().port()).isEqualTo(9093);
    }
  }

  @Test
  void aRenewedCertificateIsShownWithoutARestart() throws Exception {
    assertThat(certificate.isShownAt(unit.box.address(), 9093)).isTrue();
    certificate = TestCertificate.make(unit.box.root(), 30);
    certificate.write(unit.volumes.get("certificate"));

    eventually(() -> {
      assertThat(unit.tend().facts()).doesNotContainKey("advice.certificate");
      assertThat(
              certificate.isShownAt(unit.box.address(), 9093)
                  && certificate.isShownAt(unit.box.address(), 9095))
          .isTrue();
    });
  }

  @Test
  void aTopicGetsWhatIsDeclaredAndKeepsWhatWasSetByHand() throws Exception {
    topic(
        "orders",
        Map.of("partitions", " 6 ", "retention.ms", "60000", "Cleanup_Policy", "compact,delete"));
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    admin
        .incrementalAlterConfigs(
            Map.of(
                resource,
                List.of(
                    new AlterConfigOp(
                        new ConfigEntry("segment.ms", "7200000"), AlterConfigOp.OpType.SET))))
        .all()
        .get();

    topic(
        "orders",
        Map.of(
            "partitions",
            "9",
            "replicas",
            "1",
            "retention.ms",
            "",
            "cleanup.policy",
            "compact,delete"));

    eventually(() -> {
      assertThat(
              admin
                  .describeTopics(List.of("orders"))
                  .allTopicNames()
                  .get()
                  .get("orders")
                  .partitions())
          .hasSize(9);
      assertThat(settings(ConfigResource.Type.TOPIC, "orders"))
          .containsEntry("segment.ms", "7200000")
          .containsEntry("retention.ms", "604800000")
          .containsEntry("cleanup.policy", "compact,delete");
      for (String volume : List.of("data", "disk2")) {
        assertThat(unit.volumes.get(volume).resolve("kafka/logs"))
            .isDirectoryContaining("glob:**/orders-*");
      }
    });
    assertRefused("orders", Map.of("partitions", "8"), "at least the 9");
    assertRefused("orders", Map.of("replicas", "2"), "leastReplicas");
    assertRefused("orders", Map.of("partitions", "many"), "spec.options.partitions");
    assertRefused("orders", Map.of("retention.ms", "a week"), "retention.ms");
    assertRefused("other", Map.of("no.such", "1"), "no.such");
    unit.run(new DropTopic(), new DropTopic.Parameters("orders"));
    unit.run(new DropTopic(), new DropTopic.Parameters("orders"));
    eventually(
        () -> assertThat(admin.listTopics().names().get()).doesNotContain("orders", "other"));
  }

  @Test
  void aUserMayDoWhatIsDeclaredAndNoMore() throws Exception {
    topic("shop.paid", Map.of());
    topic("stock", Map.of());
    var byHand =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "stock", PatternType.LITERAL),
            new AccessControlEntry(
                "User:shop", "192.0.2.1", AclOperation.READ, AclPermissionType.ALLOW));
    admin.createAcls(List.of(byHand)).all().get();
    var writes = new TopicGrant("shop.*", List.of(Operation.WRITE, Operation.READ));
    user(
        "first ü",
        new ClientQuotas("2Mi", null, "50", null),
        writes,
        new TopicGrant("stock", List.of(Operation.ALL)),
        new TopicGrant("group:shop*", List.of(Operation.READ)),
        new TopicGrant("cluster:", List.of(Operation.DESCRIBE)));
    eventually(() -> send("first ü", "stock"));
    assertThat(quotas())
        .containsExactly(Map.of("producer_byte_rate", 2097152.0, "request_percentage", 50.0));

    user("second", null, writes);

    eventually(() -> send("second", "shop.paid"));
    assertThatThrownBy(() -> send("second", "stock"))
        .hasRootCauseInstanceOf(TopicAuthorizationException.class);
    assertThatThrownBy(() -> send("first ü", "shop.paid"))
        .hasRootCauseInstanceOf(SaslAuthenticationException.class);
    assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).hasSize(3).contains(byHand);
    assertThat(quotas()).isEmpty();
    unit.run(new DropKafkaUser(), new DropKafkaUser.Parameters("shop"));
    unit.run(new DropKafkaUser(), new DropKafkaUser.Parameters("shop"));
    eventually(() -> assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).isEmpty());
    assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("admin");
    assertThatThrownBy(() -> unit.run(new DropKafkaUser(), new DropKafkaUser.Parameters("admin")))
        .hasMessageContaining("a system account of the UnitSet");
  }

  @Test
  void everyParameterIsKafkasAndTheDynamicOnesChangeWhileItRuns(@TempDir Path next)
      throws Exception {
    Path inForce = unit.instance().layout().config();
    assertThat(settings(ConfigResource.Type.BROKER, "0"))
        .containsAllEntriesOf(KafkaSettings.forServer(KafkaSettings.read(inForce)));
    LiveParameters live = unit.lifecycle.live().orElseThrow();
    unit.parameters.putAll(
        Map.of(
            "log_retention_hours",
            "-1",
            "message_max_bytes",
            "2 MiB",
            "min_insync_replicas",
            "1",
            "max_connections",
            "500"));
    unit.configure(next);

    List<ParameterChange> changes = live.changes(unit.instance(), inForce, next);
    live.apply(unit.instance(), changes);

    assertThat(changes).hasSize(4).allMatch(change -> change.impact() == Impact.DYNAMIC);
    assertThat(live.drift(unit.instance(), next)).isEmpty();
    assertThat(live.drift(unit.instance(), inForce))
        .hasSize(4)
        .anyMatch(said -> said.startsWith("log.retention.ms is \"-1\" for all brokers"));
    eventually(() ->
        assertThat(settings(ConfigResource.Type.BROKER, "0"))
            .containsEntry("log.retention.ms", "-1")
            .containsEntry("message.max.bytes", "2097152"));
    live.apply(unit.instance(), live.changes(unit.instance(), next, inForce));
  }

  @Test
  void nodesAcceptBothPasswordsUntilTheRotationEnds() {
    LiveAccounts live = unit.lifecycle.liveAccounts().orElseThrow();
    Map<String, String> before = Map.copyOf(unit.passwords);
    Map<String, String> after = Map.of("admin", "admin 2", "replication", "node 2");

    assertThat(live.change(unit.instance(), accounts(after), accounts(Map.of()))).isEmpty();
    unit.passwords.putAll(after);

    assertThat(takes("node 2") && takes(KafkaUnit.NODE_PASSWORD)).isTrue();
    eventually(() -> {
      try (Admin renewed = new KafkaClients(clients.addresses(), "admin", "admin 2").admin()) {
        assertThat(renewed.describeCluster().nodes().get()).hasSize(1);
      }
    });
    assertThat(live.settle(unit.instance(), accounts(before))).isEmpty();
    assertThat(takes(KafkaUnit.NODE_PASSWORD)).isFalse();
    assertThat(unit.box.log())
        .doesNotContain("node 2", "admin 2", NodeLogin.of(Password.of("node 2")).secret().reveal());
    assertThat(live.change(unit.instance(), accounts(before), accounts(Map.of()))).isEmpty();
    unit.passwords.putAll(before);
  }

  @Test
  void everyMetricIsThereAndAGroupsLagIsItsUnreadRecords() throws Exception {
    topic("clicks", Map.of("partitions", "2"));
    try (var producer = clients.producer()) {
      for (int number = 0; number < 10; number++) {
        producer.send(new ProducerRecord<>("clicks", number % 2, null, "click")).get();
      }
    }
    try (var consumer = clients.with("group.id", "a \"group\"").consumer()) {
      consumer.commitSync(
          Map.of(
              new TopicPartition("clicks", 0),
              new OffsetAndMetadata(1),
              new TopicPartition("clicks", 1),
              new OffsetAndMetadata(2)));
    }
    EngineMetrics metrics = unit.lifecycle.metrics().orElseThrow();

    List<MetricSample> samples = metrics.collect(unit.instance(), Duration.ofMinutes(1));

    assertThat(samples)
        .filteredOn(one -> one.family().name().equals("kafka_consumer_group_lag_records"))
        .singleElement()
        .isEqualTo(samples.getLast().family().sample(7, "a \"group\"", "clicks"));
    assertThat(metrics.families())
        .filteredOn(family -> samples.stream().noneMatch(one -> one.family().equals(family)))
        .extracting(MetricFamily::name)
        .containsExactlyInAnyOrder(
            "kafka_replica_lag_records",
            "kafka_unchecked_logs",
            "kafka_consumer_group_unknown_lag_partitions",
            "kafka_consumer_group_stuck_partitions");
  }

  private boolean takes(String password) {
    try (KafkaConnection _ =
        KafkaConnection.open(
            unit.box.address(),
            9091,
            Transport.PLAINTEXT,
            Password.of(password),
            Duration.ofMinutes(1))) {
      return true;
    } catch (PluginException e) {
      assertThat(e).matches(KafkaConnection::isWrongPassword);
      return false;
    }
  }

  private static Accounts accounts(Map<String, String> passwords) {
    return user -> Optional.ofNullable(passwords.get(user)).map(Password::of);
  }

  private void topic(String name, Map<String, String> options) {
    unit.run(new ApplyTopic(), new DeclaredTopic(name, options));
  }

  private void assertRefused(String name, Map<String, String> options, String words) {
    assertThatThrownBy(() -> topic(name, options))
        .hasMessageContaining(words)
        .extracting(e -> ((PluginException) e).kind())
        .isEqualTo(PluginException.Kind.USER);
  }

  @Test
  void onlyTheSuperuserGrantsControlOfTheCluster() throws Exception {
    for (Operation operation : List.of(Operation.ALL, Operation.ALTER, Operation.ALTER_CONFIGS)) {
      assertThatThrownBy(() -> grantOnCluster(operation))
          .hasMessageContainingAll(operation.name(), "create that ACL as the superuser");
    }
    var acl =
        new AclBinding(
            new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
            new AccessControlEntry("User:tool", "*", AclOperation.ALTER, AclPermissionType.ALLOW));
    assertThat(admin.describeAcls(acl.toFilter()).values().get()).isEmpty();

    admin.createAcls(List.of(acl)).all().get();
    eventually(() -> assertThat(admin.describeAcls(acl.toFilter()).values().get()).hasSize(1));
    grantOnCluster(Operation.ALTER);

    assertThat(admin.deleteAcls(List.of(acl.toFilter())).all().get()).containsExactly(acl);
  }

  private void grantOnCluster(Operation operation) {
    var grant = new TopicGrant("cluster:", List.of(operation));
    unit.run(
        new ApplyKafkaUser(), new DeclaredClient("tool", "secret", List.of(grant), null, null));
  }

  private void user(String password, ClientQuotas quotas, TopicGrant... grants) {
    unit.run(
        new ApplyKafkaUser(), new DeclaredClient("shop", password, List.of(grants), quotas, null));
  }

  private void send(String password, String topic) throws Exception {
    try (var producer =
        new KafkaClients(clients.addresses(), "shop", password)
            .with("enable.idempotence", false)
            .producer()) {
      producer.send(new ProducerRecord<>(topic, "one")).get();
    }
  }

  private Collection<Map<String, Double>> quotas() throws Exception {
    return admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().values();
  }

  private Map<String, String> settings(ConfigResource.Type type, String name) throws Exception {
    var resource = new ConfigResource(type, name);
    return admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
        .filter(entry -> entry.value() != null)
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  private static void eventually(ThrowingRunnable holds) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .ignoreExceptions()
        .untilAsserted(holds);
  }
}
