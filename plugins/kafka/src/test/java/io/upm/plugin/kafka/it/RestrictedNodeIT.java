package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.UnlistedBrokerSettings;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.provision.ApplyKafkaUser;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One server of each series with {@code require_tls}, a limited superuser and unlisted settings.
 */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestrictedNodeIT {
  private static final String TOKEN_KEY = "only in the Secret";

  @Parameter String image;

  private KafkaUnit unit;

  static List<String> images() {
    return new LocalImages("kafka").all();
  }

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void start() throws Exception {
    unit =
        new KafkaUnit(
            image,
            "kf-0",
            "",
            () ->
                IntStream.range(0, 3)
                    .mapToObj(at -> new Peer("kf-" + at, at, unit.box.address()))
                    .toList());
    unit.desiredUnits = 1;
    Path secret = Files.createDirectories(unit.box.root().resolve("secret"));
    Files.writeString(secret.resolve("tokens"), TOKEN_KEY);
    unit.parameters.putAll(
        Map.of(
            "require_tls", "on",
            "superuser_from_outside", "no",
            "superuser_networks", "192.0.2.0/24, " + unit.box.gateway(),
            "group_max_session_timeout_ms", " 900000 ",
            "fetch.max.bytes", "20Mi",
            "replica.fetch.backoff.ms", "300",
            "listener.name.outsidetls.ssl.enabled.protocols", "TLSv1.3",
            "config.providers", "dir",
            "config.providers.dir.class",
                "org.apache.kafka.common.config.provider.DirectoryConfigProvider",
            "delegation.token.secret.key", "${dir:%s:tokens}".formatted(secret)));
    TestCertificate.makeFor(unit.box.root(), List.of("ip:" + unit.box.address()))
        .write(unit.volumes.get("certificate"));
    unit.configure(unit.instance().layout().config());
    unit.lifecycle.initialize(unit.instance());
    KafkaVolumeState volume = new NodeVolumes(unit.instance()).state().orElseThrow();
    unit.run(
        new PlaceNode(),
        new PlaceNode.Parameters(
            volume.token(),
            volume.clusterId(),
            new NodePlacement("", unit.box.address(), 9094, 9095).text()));
    unit.awaitReady();
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void stop() {
    unit.close();
  }

  @Test
  void everyOpenPortHasTlsAndLoadsACertificateWithOtherNames() throws Exception {
    assertThat(List.of(KafkaEngine.CLIENT, KafkaEngine.OUTSIDE)).noneMatch(unit::isListening);

    TestCertificate renewed =
        TestCertificate.makeFor(
            unit.box.root(), List.of("dns:kafka.example.com", "ip:" + unit.box.address()));
    renewed.write(unit.volumes.get("certificate"));

    await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .untilAsserted(() -> {
          assertThat(unit.tend().facts()).doesNotContainKey("advice.certificate");
          assertThat(
                  List.of(
                      KafkaEngine.CONTROLLER,
                      KafkaEngine.REPLICATION,
                      KafkaEngine.TLS,
                      KafkaEngine.OUTSIDE_TLS))
              .allMatch(port -> renewed.isShownAt(unit.box.address(), port.number()));
        });
  }

  @Test
  void theSuperuserHasNoPrivilegesOutsideButATopicsOwnerHas() throws Exception {
    try (Admin inside = superuser(KafkaEngine.TLS).admin();
        Admin outside = superuser(KafkaEngine.OUTSIDE_TLS).admin()) {
      inside.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
      assertThatThrownBy(() -> outside.deleteTopics(List.of("orders")).all().get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
      assertThatThrownBy(() -> outside.describeUserScramCredentials().all().get())
          .hasCauseInstanceOf(ClusterAuthorizationException.class);
    }

    var grants = new ArrayList<ApplyKafkaUser.TopicGrant>();
    new KafkaPlugin()
        .ownership("orders", "shop")
        .orElseThrow()
        .grants()
        .forEach((resource, privileges) ->
            grants.add(
                new ApplyKafkaUser.TopicGrant(
                    resource,
                    privileges.stream().map(ApplyKafkaUser.Operation::valueOf).toList())));
    unit.run(
        new ApplyKafkaUser(),
        new ApplyKafkaUser.DeclaredClient("shop", "secret", grants, null, null));
    KafkaClients owner =
        new KafkaClients(unit.address(KafkaEngine.OUTSIDE_TLS), "shop", "secret")
            .withTls(authority());
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(KafkaException.class)
        .untilAsserted(() -> {
          try (var producer = owner.with("transactional.id", "shop-1").producer()) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "one")).get();
            producer.commitTransaction();
          }
        });
    try (var consumer = owner.with("group.id", "shop").consumer()) {
      consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
    }
    assertThat(owner.read("orders")).containsExactly("one");
  }

  @Test
  void unlistedSettingsReachTheServer() throws Exception {
    try (Admin admin = superuser(KafkaEngine.TLS).admin()) {
      var broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
      Config settings = admin.describeConfigs(List.of(broker)).all().get().get(broker);
      assertThat(
              Stream.of(
                      "group.max.session.timeout.ms", "fetch.max.bytes", "replica.fetch.backoff.ms")
                  .map(name -> settings.get(name).value()))
          .containsExactly("900000", "20971520", "300");
      assertThat(admin.createDelegationToken().delegationToken().get().hmac()).isNotEmpty();

      assertThat(
              settings.entries().stream()
                  .map(ConfigEntry::name)
                  .filter(name -> UnlistedBrokerSettings.whyReserved(name).isEmpty()))
          .as("no setting of Kafka is taken for a typo")
          .hasSizeGreaterThan(200)
          .allSatisfy(name ->
              assertThat(KafkaSettings.PARAMETERS.check(Map.of(name, "1")))
                  .noneMatch(problem -> problem.field().equals("spec.parameters")));
    }
    assertThat(unit.box.log()).doesNotContain(TOKEN_KEY);
  }

  @Test
  void kafkaChecksUnlistedSettingsBeforeTheyAreApplied() {
    assertThat(check(Map.of()).exitCode()).isZero();
    assertRefused("queued.max.requests", "many", "queued.max.requests");
    assertRefused("replica.fetch.wait.max.ms", "60000", "replica.socket.timeout.ms");
    assertRefused("queued.max.reqests", "100", "no broker setting queued.max.reqests");
    assertRefused("metric.reporters", "com.example.Missing", "could not be found");
    assertRefused(
        "ssl.cipher.suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "No client could connect");
  }

  private void assertRefused(String name, String value, String reason) {
    ProcessRunner.Result result = check(Map.of(name, value));
    assertThat(result.succeeded()).as(name).isFalse();
    assertThat(result.output()).contains(reason).hasLineCount(1);
  }

  private ProcessRunner.Result check(Map<String, String> added) {
    unit.parameters.putAll(added);
    Path candidate = unit.configure(unit.box.root().resolve("candidate"));
    unit.parameters.keySet().removeAll(added.keySet());
    return unit.box.run(
        unit.lifecycle.checkConfig(unit.instance(), candidate).orElseThrow(),
        new byte[0],
        Duration.ofMinutes(2));
  }

  private KafkaClients superuser(Port port) {
    return new KafkaClients(unit.address(port), "admin", KafkaUnit.ADMIN_PASSWORD)
        .withTls(authority());
  }

  private Path authority() {
    return unit.volumes.get("certificate").resolve("ca.crt");
  }
}
