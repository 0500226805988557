package io.upm.runtime.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.upm.api.TestManifests;
import io.upm.api.VersionSkewModule;
import io.upm.runtime.kube.EvictionReview;
import io.upm.runtime.pki.CaFixture;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.validation.SetSubject.ExistingVolume;
import io.upm.runtime.validation.SetSubject.Surroundings;
import io.upm.runtime.validation.UnitData;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls the webhook over real TLS, as the API server does. */
class WebhookTest {
  private static final String PAIR = "spec/topology={mode: pair}";

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final AcmeEngine engine = new AcmeEngine();
  private final CertificateAuthority authority = CaFixture.create(Clock.systemUTC());
  private final WebhookServer server = bound();
  private Supplier<Set<String>> catchUp = Set::of;
  private BiFunction<String, String, Optional<String>> eviction = (space, pod) -> Optional.empty();

  private Optional<String> evictionWarning = Optional.empty();

  private WebhookServer bound() {
    var certificate = new ServingCertificate(authority, Clock.systemUTC(), "localhost");
    var review =
        new AdmissionValidator(
            VersionSkewModule.serialization(),
            engine,
            (kind, spec) ->
                kind.equals("AcmePair")
                    ? Optional.of(
                        spec.containsKey("source")
                            ? spec.keySet().stream()
                                .filter(field -> field.startsWith("future"))
                                .map(field -> new Problem("spec", field, "there is no such field"))
                                .toList()
                            : List.of(new Problem("spec.source", "", "a node")))
                    : Optional.empty(),
            () -> catchUp.get(),
            set ->
                new Surroundings(
                    Optional.empty(),
                    Map.of("data", new ExistingVolume("10Gi", "standard")),
                    List.of(new UnitData(Map.of(), Map.of())),
                    Set.of(EngineVersion.parse("1.1")),
                    List.of("pair", "pair"),
                    "",
                    List.of(),
                    List.of()));
    var bound = new WebhookServer(0, certificate.context(), review);
    bound.reviewEvictions(
        (space, pod, _) -> new EvictionReview.Answer(eviction.apply(space, pod), evictionWarning));
    return bound;
  }

  @BeforeEach
  void serve() {
    server.start();
  }

  @AfterEach
  void end() {
    server.close();
  }

  @Test
  void letsGoodSpecsPass() throws Exception {
    JsonNode response = ask("UnitSet", TestManifests.tree(TestManifests.SET, PAIR), null);

    assertThat(response.path("allowed").asBoolean()).isTrue();
    assertThat(response.path("uid").asText()).isEqualTo("request-uid");
  }

  @Test
  void refusesADeepObjectOfAnyKindButAllowsItsDeletion() throws Exception {
    ObjectNode deep = TestManifests.tree(TestManifests.SET);
    deep.withObjectProperty("spec")
        .putRawValue("parameters", new RawValue("{\"a\":".repeat(1100) + "1" + "}".repeat(1100)));

    for (String kind : List.of("UnitSet", "GrpcCall", "Backup", "AcmePair")) {
      assertThat(message(kind, deep, null))
          .contains("spec.parameters.a", "nested at most 100 levels");
    }
    assertThat(
            ask("UnitSet", TestManifests.tree(TestManifests.SET), deep).path("allowed").asBoolean())
        .isTrue();
    ObjectNode deletion = TestManifests.tree("{operation: DELETE, kind: {kind: UnitSet}}");
    assertThat(ask("/validate", deletion.set("oldObject", deep)).path("allowed").asBoolean())
        .isTrue();
  }

  @Test
  void refusesALargeSpecOfAnyKindButLetsAStoredOneShrink() throws Exception {
    for (String kind : List.of("UnitSet", "GrpcCall", "Backup", "AcmePair")) {
      assertThat(message(kind, withMotd(140_000), null))
          .contains("spec.parameters.motd", "may have at most 128 KiB")
          .hasSizeLessThan(200);
    }
    assertThat(ask("UnitSet", withMotd(120_000), null).path("allowed").asBoolean()).isTrue();
    assertThat(ask("UnitSet", withMotd(500_000), withMotd(900_000)).path("allowed").asBoolean())
        .isTrue();
  }

  @Test
  void refusesAnnotationsThatTheUnitsOfAnUnchangedSetCannotHold() throws Exception {
    ObjectNode annotated = withMotd(120_000);
    annotated.withObject("/metadata/annotations").put("note", "x".repeat(50_000));

    assertThat(message("UnitSet", annotated, withMotd(120_000))).contains("at most 150 KiB");
  }

  @Test
  void asksForARetryWhileOtherLargeObjectsAreValidated() throws Exception {
    var entered = new Semaphore(0);
    var finish =
        new CompletableFuture<Set<String>>().completeOnTimeout(Set.of(), 1, TimeUnit.MINUTES);
    catchUp =
        () -> {
          entered.release();
          return finish.join();
        };
    ObjectNode invalid = withMotd(100_000);
    invalid.withObject("/spec").put("units", 0);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int request = 0; request < 2; request++) {
          var _ = threads.submit(() -> ask("UnitSet", invalid, withMotd(100_000)));
        }
        assertThat(entered.tryAcquire(2, 30, TimeUnit.SECONDS)).isTrue();

        JsonNode third = ask("UnitSet", withMotd(100_001), withMotd(100_000));

        assertThat(third.path("uid").asText()).isEqualTo("request-uid");
        assertThat(third.at("/status/code").asInt()).isEqualTo(429);
        assertThat(ask("UnitSet", withMotd(10), null).path("allowed").asBoolean()).isTrue();
      } finally {
        finish.complete(Set.of());
      }
    }
  }

  @Test
  void disconnectsSendersThatStallAndServesTheNext() throws Exception {
    try (Socket first = stallAfter(140_000);
        Socket second = stallAfter(140_000);
        Socket small = stallAfter(10)) {
      for (Socket sender : List.of(first, second, small)) {
        assertThat(isDisconnected(sender)).isTrue();
      }

      assertThat(ask("UnitSet", withMotd(100_001), withMotd(100_000)).path("allowed").asBoolean())
          .isTrue();
    }
  }

  private Socket stallAfter(int bytes) throws Exception {
    Socket sender = clientTls().getSocketFactory().createSocket("localhost", server.port());
    sender.setSoTimeout(20_000);
    String head = "POST /validate HTTP/1.1\r\nHost: localhost\r\nContent-Length: 900000\r\n\r\n";
    sender.getOutputStream().write((head + " ".repeat(bytes)).getBytes(StandardCharsets.US_ASCII));
    return sender;
  }

  private static boolean isDisconnected(Socket sender) {
    try {
      return sender.getInputStream().read() < 0;
    } catch (IOException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }

  @Test
  void refusesANewVolumeForATestRestoreThatIsTooSmall() throws Exception {
    String verify = ", verify: {storages: [{name: data, size: 10k}]}";
    ObjectNode backup = backup("copy", verify);
    ObjectNode schedule = schedule("copy" + verify, "schedule: 0 2 * * *");

    assertThat(message("Backup", backup, null)).contains("spec.verify.storages.data.size", "10Gi");
    assertThat(message("BackupSchedule", schedule, null))
        .contains("spec.backup.verify.storages.data.size", "10Gi");
    assertThat(ask("Backup", backup("copy", verify + ", discard: true"), backup).path("allowed"))
        .hasToString("true");
  }

  private ObjectNode withMotd(int length) {
    engine.hasMotd = true;
    ObjectNode set = TestManifests.tree(TestManifests.SET, PAIR);
    set.withObject("/spec/parameters").put("motd", "x".repeat(length));
    return set;
  }

  @Test
  void refusesAParameterWhoseSecretIsMasked() throws Exception {
    ObjectNode set =
        TestManifests.tree(TestManifests.SET, "spec/parameters={motd: 'token=<redacted>'}");

    assertThat(message("UnitSet", set, null))
        .contains("spec.parameters.motd", "write the real value");
  }

  @Test
  void refusesBadSpecsWithAllMessages() throws Exception {
    JsonNode response =
        ask(
            "UnitSet",
            TestManifests.tree(
                TestManifests.SET,
                "spec/type=acme",
                "spec/version='9'",
                "spec/storages/0/size=10GB"),
            null);

    assertThat(response.path("allowed").asBoolean()).isFalse();
    assertThat(response.path("status").path("code").asInt()).isEqualTo(422);
    assertThat(response.path("status").path("message").asText())
        .contains("spec.version: \"9\" is not allowed")
        .contains("spec.storages.data.size: \"10GB\" is not allowed");
  }

  @Test
  void allowsAFieldOfANewerCrdButRefusesItsEnumValue() throws Exception {
    ObjectNode withField = TestManifests.tree(TestManifests.SET, "spec/future=1");
    ObjectNode withValue =
        TestManifests.tree(TestManifests.SET, "spec/updateStrategy={parameterRestart: Nightly}");

    assertThat(ask("UnitSet", withField, withValue).path("allowed").asBoolean()).isTrue();
    assertThat(message("UnitSet", withValue, withField))
        .contains("spec.updateStrategy.parameterRestart: \"Nightly\" is not allowed");
  }

  @Test
  void refusesATypoWhereTheCrdAllowsAnyField() throws Exception {
    ObjectNode set =
        TestManifests.tree(
            TestManifests.SET,
            "spec/storages=",
            "spec/storage=[{name: data, mountPath: /DATA_MOUNT, size: 10Gi, class: fast}]");

    assertThat(message("UnitSet", set, TestManifests.tree(TestManifests.SET)))
        .contains("spec.storage: \"class\" is not allowed");
  }

  @Test
  void allowsOnlyThoseUnknownFieldsThatATopologyHasAlready() throws Exception {
    String stored = "{spec: {source: a, future: 1}}";
    ObjectNode old = TestManifests.tree(stored);

    assertThat(
            ask("AcmePair", TestManifests.tree(stored, "spec/source=b"), old)
                .path("allowed")
                .asBoolean())
        .isTrue();
    assertThat(message("AcmePair", TestManifests.tree(stored, "spec/futures=1"), old))
        .contains("\"futures\" is not allowed");
  }

  @Test
  void namesTheRefusedFieldOfACall() throws Exception {
    ObjectNode call =
        TestManifests.tree(
            "{apiVersion: upm.syntropycloud.io/v1alpha1, kind: GrpcCall, metadata: {name: one},"
                + " spec: {targetUnit: db-0, type: acme, action: sing}}");

    assertThat(ask("GrpcCall", call, null).at("/status/details/causes/0/field").asText())
        .isEqualTo("spec.action");
  }

  @Test
  void refusesToChangeWhatTheDataOfAUnitWereMadeWith() throws Exception {
    ObjectNode wanted = TestManifests.tree(TestManifests.SET, "spec/parameters={page: 32K}", PAIR);

    assertThat(message("UnitSet", wanted, TestManifests.tree(TestManifests.SET, PAIR)))
        .contains("spec.parameters.page: \"32K\" is not allowed: \"16K\", which the data");
    assertThat(ask("UnitSet", wanted, null).path("allowed").asBoolean()).isTrue();
  }

  @Test
  void saysWhatIsAllowedAndDoesNothing() throws Exception {
    JsonNode response =
        ask(
            "UnitSet",
            TestManifests.tree(
                TestManifests.SET,
                "metadata/labels={upm.api/service.arch.mode: quorum}",
                "spec/extraVolume=[{volume: {name: init, configMap: {name: init}}, volumeMountPath:"
                    + " /docker-entrypoint-initdb.d}]"),
            null);

    assertThat(response.path("allowed").asBoolean()).isTrue();
    assertThat(response.path("warnings"))
        .extracting(JsonNode::asText)
        .satisfiesExactly(scripts ->
            assertThat(scripts).startsWith("UPM doesn't run the scripts in /docker-entryp"));
  }

  @Test
  void passesOnTheEnginesWarnings() throws Exception {
    ObjectNode set =
        TestManifests.tree(TestManifests.SET, "spec/storages/0/size=7Mi", "spec/units=2", PAIR);

    JsonNode response = ask("UnitSet", set, null);

    assertThat(response.path("allowed").asBoolean()).isTrue();
    assertThat(response.path("warnings"))
        .extracting(JsonNode::asText)
        .contains("7Mi are too few for 2 units");
  }

  @Test
  void refusesAVersionThatTheDataDoNotLeadTo() throws Exception {
    ObjectNode present = TestManifests.tree(TestManifests.SET, "spec/version='1.1'");

    assertThat(
            message(
                "UnitSet", TestManifests.tree(TestManifests.SET, "spec/version='2.0.1'"), present))
        .contains("spec.version: \"2.0.1\" is not allowed: 1.2 first");
    assertThat(
            ask("UnitSet", TestManifests.tree(TestManifests.SET), present)
                .path("allowed")
                .asBoolean())
        .isTrue();
  }

  @Test
  void refusesNothingBecauseAnotherReplicaWasQuicker() throws Exception {
    engine.installed(false);
    assertThat(message("UnitSet", TestManifests.tree(TestManifests.SET), null))
        .contains("spec.type: \"acme\" is not allowed");

    catchUp =
        () -> {
          engine.installed(true);
          return Set.of();
        };

    assertThat(
            ask("UnitSet", TestManifests.tree(TestManifests.SET, PAIR), null)
                .path("allowed")
                .asBoolean())
        .isTrue();
  }

  @Test
  void leavesToTheReconcilerWhatAPluginAllowsThatIsSlowToCome() throws Exception {
    engine.installed(false);
    catchUp = () -> Set.of("acme");

    JsonNode response = ask("UnitSet", TestManifests.tree(TestManifests.SET), null);

    assertThat(response.path("allowed").asBoolean()).isTrue();
    assertThat(response.path("warnings").path(0).asText()).contains("once plugin acme is loaded");
    engine.installed(true);
    catchUp = () -> Set.of("other");
    assertThat(message("UnitSet", TestManifests.tree(TestManifests.SET, "spec/version='9'"), null))
        .as("another plugin's rules are here")
        .contains("spec.version: \"9\" is not allowed");
  }

  @Test
  void refusesToShrinkAVolume() throws Exception {
    JsonNode response =
        ask(
            "UnitSet",
            TestManifests.tree(TestManifests.SET, "spec/storages/0/size=1Gi"),
            TestManifests.tree(TestManifests.SET));

    assertThat(response.path("status").path("message").asText()).contains("can't shrink");
  }

  @Test
  void refusesToTakeTheTopologyFromUnitsThatVote() throws Exception {
    ObjectNode with = TestManifests.tree(TestManifests.SET, "spec/topology={mode: pair}");
    ObjectNode without = TestManifests.tree(TestManifests.SET);
    assertThat(ask("UnitSet", without, with).path("allowed").asBoolean()).isTrue();

    engine.votes(true);
    assertThat(message("UnitSet", without, with)).startsWith("spec.topology.mode is missing");
    assertThat(ask("UnitSet", with, without).path("allowed").asBoolean()).isTrue();
  }

  @Test
  void letsMetadataOfAnythingChange() throws Exception {
    ObjectNode bad = TestManifests.tree(TestManifests.SET, "spec/version='9'");
    ObjectNode labelled =
        TestManifests.tree(TestManifests.SET, "spec/version='9'", "metadata/labels={a: b}");

    assertThat(ask("UnitSet", labelled, bad).path("allowed").asBoolean()).isTrue();
  }

  @Test
  void judgesUnitsAndTopologies() throws Exception {
    ObjectNode unit =
        TestManifests.tree(
            """
            apiVersion: upm.syntropycloud.io/v1alpha2
            kind: Unit
            metadata: {name: solo, namespace: demo}
            spec: {template: {spec: {containers: [{name: oracle, image: 'oracle:23'}]}}}
            """);
    ObjectNode pair =
        TestManifests.tree("{kind: AcmePair, metadata: {name: x}, spec: {mode: pair}}");
    ObjectNode unknown = TestManifests.tree("{kind: Other, metadata: {name: x}, spec: {}}");

    assertThat(ask("Unit", unit, null).path("status").path("message").asText())
        .contains("\"oracle\" is not allowed", "acme");
    assertThat(ask("AcmePair", pair, null).path("status").path("message").asText())
        .isEqualTo("spec.source is missing: a node");
    assertThat(ask("Other", unknown, null).path("allowed").asBoolean()).isTrue();
  }

  @Test
  void judgesBackupsAndTheirSchedules() throws Exception {
    assertThat(message("Backup", backup("polish", ""), null))
        .isEqualTo("spec.action: \"polish\" is not allowed: a backup action: copy");
    assertThat(message("Backup", backup("copy", ", parameters: {a: b}"), backup("copy", "")))
        .contains("they can't be changed: create another Backup");
    assertThat(message("BackupSchedule", schedule("copy", "schedule: nightly"), null))
        .startsWith("spec.schedule: \"nightly\" is not allowed: five fields");
    assertThat(message("BackupSchedule", schedule("sing", "schedule: 0 2 * * *"), null))
        .startsWith("spec.backup.action: \"sing\" is not allowed: one of copy");
  }

  @Test
  void letsThemBeEndedWithoutTheirPlugin() throws Exception {
    engine.installed(false);

    assertThat(
            ask("Backup", backup("copy", ", discard: true"), backup("copy", ""))
                .path("allowed")
                .asBoolean())
        .isTrue();
    assertThat(
            ask(
                    "BackupSchedule",
                    schedule("copy", "schedule: 0 2 * * *, suspend: true"),
                    schedule("copy", "schedule: 0 2 * * *"))
                .path("allowed")
                .asBoolean())
        .isTrue();
  }

  private static ObjectNode backup(String action, String more) {
    return TestManifests.tree(
        "{kind: Backup, metadata: {name: x}, spec: {unitSet: orders, type: acme, action: %s%s}}"
            .formatted(action, more));
  }

  private static ObjectNode schedule(String action, String more) {
    return TestManifests.tree(
        """
        {kind: BackupSchedule, metadata: {name: x},
        spec: {%s, backup: {unitSet: orders, type: acme, action: %s}}}
        """
            .formatted(more, action));
  }

  private String message(String kind, ObjectNode object, @Nullable ObjectNode old)
      throws Exception {
    return ask(kind, object, old).path("status").path("message").asText();
  }

  @Test
  void letsPassWhatCannotBeJudged() throws Exception {
    catchUp =
        () -> {
          throw new IllegalStateException("the API server is unavailable");
        };
    JsonNode response =
        ask("UnitSet", TestManifests.tree(TestManifests.SET, "spec/type=other"), null);

    assertThat(response.path("allowed").asBoolean()).isTrue();
    assertThat(response.path("warnings")).hasSize(1);
  }

  @Test
  void refusesAnEvictionInAWayThatHasDrainsTryAgain() throws Exception {
    eviction = (space, pod) -> Optional.of("%s in %s takes the writes".formatted(pod, space));

    JsonNode response = ask("/evict", eviction("{}"));

    assertThat(response.path("allowed").asBoolean()).isFalse();
    assertThat(response.path("status").path("code").asInt()).isEqualTo(429);
    assertThat(response.path("status").path("message").asText())
        .isEqualTo("db-0 in demo takes the writes");
    assertThat(response.path("uid").asText()).isEqualTo("request-uid");
  }

  @Test
  void letsADryRunOfAnEvictionPass() throws Exception {
    eviction = (space, pod) -> Optional.of("it takes the writes");
    ObjectNode dry = eviction("{}").put("dryRun", true);

    assertThat(ask("/evict", dry).path("allowed").asBoolean()).isTrue();
    assertThat(ask("/evict", eviction("{dryRun: [All]}")).path("allowed").asBoolean()).isTrue();
    assertThat(ask("/evict", eviction("{dryRun: []}")).path("allowed").asBoolean()).isFalse();
  }

  @Test
  void warnsOfAnEvictionAndOfItsDryRun() throws Exception {
    evictionWarning = Optional.of("commits wait");

    for (String options : List.of("{}", "{dryRun: [All]}")) {
      JsonNode response = ask("/evict", eviction(options));
      assertThat(response.path("allowed").asBoolean()).isTrue();
      assertThat(response.at("/warnings/0").asText()).isEqualTo("commits wait");
    }
  }

  @Test
  void letsAPodBeEvictedThatCannotBeJudged() throws Exception {
    eviction =
        (space, pod) -> {
          throw new IllegalStateException("the API server is away");
        };

    assertThat(ask("/evict", eviction("{}")).path("allowed").asBoolean()).isTrue();
  }

  private static ObjectNode eviction(String options) {
    return TestManifests.tree(
        """
        uid: request-uid
        namespace: demo
        name: db-0
        subResource: eviction
        object: {kind: Eviction, metadata: {name: db-0}, deleteOptions: %s}
        """
            .formatted(options));
  }

  private JsonNode ask(String kind, ObjectNode object, @Nullable ObjectNode old) throws Exception {
    ObjectNode request = MAPPER.createObjectNode();
    request.put("uid", "request-uid");
    request.putObject("kind").put("kind", kind);
    request.set("object", object);
    request.set("oldObject", old);
    return ask("/validate", request);
  }

  private JsonNode ask(String path, ObjectNode request) throws Exception {
    ObjectNode review = MAPPER.createObjectNode();
    review.set("request", request);
    HttpResponse<String> response =
        client()
            .send(
                HttpRequest.newBuilder(
                        URI.create("https://localhost:%d%s".formatted(server.port(), path)))
                    .POST(HttpRequest.BodyPublishers.ofString(review.toString()))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(200);
    return MAPPER.readTree(response.body()).path("response");
  }

  /** Returns a client that trusts only the CA, and verifies the host name. */
  private HttpClient client() throws Exception {
    return HttpClient.newBuilder().sslContext(clientTls()).build();
  }

  private SSLContext clientTls() throws Exception {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "upm",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(
                    authority.caCertificatePem().getBytes(StandardCharsets.US_ASCII))));
    var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, managers.getTrustManagers(), null);
    return tls;
  }
}
