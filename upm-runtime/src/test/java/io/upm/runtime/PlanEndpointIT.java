package io.upm.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.Fate;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.UnitPlan;
import io.upm.operations.plan.PlanView.Verb;
import io.upm.runtime.admission.AdmissionValidator;
import io.upm.runtime.admission.ServingCertificate;
import io.upm.runtime.admission.WebhookServer;
import io.upm.runtime.engine.ToyZip;
import io.upm.runtime.plugin.source.PluginTrust;
import io.upm.runtime.plugin.source.TckPolicy;
import io.upm.runtime.preview.PlanEndpoint;
import io.upm.runtime.preview.PlanEndpoint.PlanLimits;
import io.upm.runtime.preview.PlanRequests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.management.ObjectName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests plans over TLS, with tokens and roles of a real API server. */
class PlanEndpointIT {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String AUDIENCE = "upm-plan";

  private final Path root;
  private final PluginScene scene;
  private final KubernetesClient client;
  private final List<HasMetadata> roles;
  private final String token;
  private final HttpClient http;
  private final CompletableFuture<String> agentAnswer = new CompletableFuture<>();
  private volatile Supplier<String> agent = agentAnswer::join;
  private volatile Instant now = Instant.now();
  private @Nullable WebhookServer server;

  PlanEndpointIT(@TempDir Path root) throws Exception {
    this.root = root;
    scene = new PluginScene(root, "toy");
    client = scene.cluster().client();
    token = token("hub", AUDIENCE);
    roles =
        client
            .resourceList(
                """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: NAME}
                rules: [{apiGroups: [upm.syntropycloud.io], resources: [plans], verbs: [create]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: NAME}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: NAME}
                subjects: [{kind: ServiceAccount, name: hub, namespace: NAME}]
                """
                    .replace("NAME", scene.cluster().namespace()))
            .create();
    http = HttpClient.newBuilder().sslContext(trustingTheCa()).build();
    toy("1.0.0", "pool=5").write(root.resolve("built-in/toy.zip"));
  }

  @AfterEach
  void close() {
    http.shutdownNow();
    if (server != null) {
      server.close();
    }
    client.resourceList(roles).delete();
    scene.close();
  }

  @Test
  void plansANewAndAChangedUnitSet() throws Exception {
    start(PluginTrust.DEFAULT, PlanLimits.DEFAULT);

    ObjectPlan created = plan("unitSet", client.resource(set().toString()).dryRun().create());
    assertThat(created.verb()).isEqualTo(Verb.CREATE);
    assertThat(created.units()).extracting(UnitPlan::fate).containsExactly(Fate.MADE);
    assertThat(scene.cluster().all(UnitSet.class)).isEmpty();

    createSet();
    ObjectPlan changed = plan("unitSet", changed("spec/units=2", "spec/parameters={pool: 9}"));
    assertThat(changed.verb()).isEqualTo(Verb.CHANGE);
    assertThat(changed.units()).extracting(UnitPlan::fate).containsExactly(Fate.KEPT, Fate.MADE);
    assertThat(changed.files().getFirst().lines()).containsExactly("- pool=5", "+ pool=9");

    assertThat(plan("unitSet", changed("spec/parameters={pool: many}")).problems())
        .singleElement()
        .asString()
        .contains("spec.parameters.pool");
    assertThat(plan("unitSet", changed("spec/type=other")).problems())
        .containsExactly("No plugin for spec.type \"other\" is installed.");
  }

  @Test
  void plansAnUpgradeFromTheBundledPluginAndLeavesNothingBehind() throws Exception {
    start(PluginTrust.DEFAULT, PlanLimits.DEFAULT);
    createSet();
    toy("1.1.0", "pool=7\nadmin_password=123456789").write(scene.file("1.1.0"));
    long loaders = pluginClassLoaders();

    ObjectPlan plan = plan("plugin", plugin(scene.spec("1.1.0", null)));

    assertThat(plan.name()).isEqualTo("db");
    assertThat(plan.fields()).contains(new FieldChange("default of pool", "5", "7"));
    assertThat(plan.files().getFirst().lines()).contains("+ pool=7", "+ admin_password=<redacted>");
    assertThat(plan.toString()).doesNotContain("123456789");
    assertThat(scene.serving()).contains("1.0.0");
    assertThat(root.resolve("plans")).isEmptyDirectory();
    assertThat(loaders).isPositive();
    await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> pluginClassLoaders() <= loaders);
  }

  @Test
  void plansARollbackToACachedVersionWhoseSourceIsGone() throws Exception {
    start(PluginTrust.DEFAULT, PlanLimits.DEFAULT);
    for (String version : List.of("1.1.0", "1.2.0")) {
      toy(version, "pool=" + version.charAt(2)).write(scene.file(version));
      scene.install(version);
      scene.awaitServing(version);
      Files.delete(scene.file(version));
    }
    createSet();

    ObjectPlan plan = plan("plugin", plugin(scene.spec("1.1.0", null)));

    assertThat(plan.fields()).containsExactly(new FieldChange("default of pool", "2", "1"));
    assertThat(scene.serving()).contains("1.2.0");
  }

  @Test
  void reportsWhyTheRuntimeWouldRejectAVersion() throws Exception {
    start(
        new PluginTrust(
            PluginTrust.DEFAULT.signaturePolicy(),
            TckPolicy.REQUIRED,
            Map.of(),
            List.of(),
            Set.of()),
        PlanLimits.DEFAULT);
    toy("1.1.0", "pool=7").write(scene.file("1.1.0"));

    assertThat(problem(scene.spec("1.1.0", null))).contains("TCK", "the policy is Required");
    assertThat(problem(scene.spec("9.9.9", null))).contains("toy-9.9.9.zip");
    assertThat(
            problem(
                new PluginPackageSpec(
                    scene.source(),
                    "1.1.0",
                    null,
                    PluginPackageSpec.SignaturePolicy.REQUIRED,
                    null,
                    Map.of(),
                    null)))
        .contains("sign");
  }

  @Test
  void refusesCallersWithoutTheRightTokenOrRole() throws Exception {
    start(PluginTrust.DEFAULT, PlanLimits.DEFAULT);

    assertThat(answer(request("").POST(BodyPublishers.ofString("{}"))))
        .startsWith("401 The request needs the header");
    assertThat(post("not-a-token", "{}")).startsWith("401 The token is invalid");
    assertThat(post(token("hub", "other"), "{}")).startsWith("401 The token is invalid");
    assertThat(post(token("visitor", AUDIENCE), "{}"))
        .startsWith("403 system:serviceaccount:")
        .contains(":visitor may not");

    client.resourceList(roles).delete();
    assertThat(post(token, "{}")).as("the verdict is cached").startsWith("400");
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> {
          now = now.plusSeconds(31);
          assertThat(post(token, "{}")).startsWith("403");
        });
  }

  @Test
  void refusesMalformedRequests() throws Exception {
    start(PluginTrust.DEFAULT, PlanLimits.DEFAULT);
    ObjectNode set = set();
    set.withObjectProperty("metadata").put("generation", 1);

    assertThat(answer(request(token).GET())).startsWith("405");
    for (String body : List.of("", "{", "[1]", "{\"unitSet\": {}, \"plugin\": {}}")) {
      assertThat(post(token, body)).startsWith("400 The body must be");
    }
    assertThat(post(token, body("plugin", set))).startsWith("400 plugin is not a valid Plugin");
    assertThat(post(token, body("unitSet", TestManifests.tree(set.toString(), "spec/units=three"))))
        .startsWith("400 unitSet is not a valid UnitSet");
    assertThat(
            post(
                token,
                body("unitSet", TestManifests.tree(set.toString(), "metadata/namespace=a/b"))))
        .startsWith("400 unitSet.metadata.namespace");
    assertThat(post(token, " ".repeat((3 << 20) + 1))).startsWith("413");
  }

  @Test
  void limitsTheNumberAndDurationOfPlans() throws Exception {
    start(PluginTrust.DEFAULT, new PlanLimits(1, Duration.ofMillis(200), Duration.ofSeconds(5)));
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      silent.setSoTimeout((int) LIMIT.toMillis());
      String source = "https://localhost:%d/toy.zip".formatted(silent.getLocalPort());
      String body =
          body(
              "plugin",
              plugin(new PluginPackageSpec(source, "1.1.0", null, null, null, Map.of(), null)));
      CompletableFuture<HttpResponse<String>> stuck =
          http.sendAsync(
              request(token).POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());

      try (Socket _ = silent.accept()) {
        assertThat(post(token, "{}")).startsWith("429");
        assertThat(stuck.get().statusCode()).isEqualTo(504);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(post(token, "{}")).startsWith("400"));
      }
    }
  }

  @Test
  void aHungAgentDelaysNoPlan() throws Exception {
    start(PluginTrust.DEFAULT, new PlanLimits(1, Duration.ofSeconds(1), LIMIT));
    String body = "{\"activity\": {\"namespace\": \"shop\", \"unit\": \"db-0\"}}";
    CompletableFuture<HttpResponse<String>> stuck =
        http.sendAsync(
            request(token).POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    try {
      await().atMost(LIMIT).until(() -> agentAnswer.getNumberOfDependents() > 0);
      assertThat(post(token, "{}")).startsWith("400");
    } finally {
      agentAnswer.complete("{}");
    }
    assertThat(stuck.get().statusCode()).isEqualTo(200);
  }

  @Test
  void anErrorEndsOnlyItsRequest() throws Exception {
    start(PluginTrust.DEFAULT, new PlanLimits(1, Duration.ofSeconds(1), LIMIT));

    for (Error error : List.of(new OutOfMemoryError(), new StackOverflowError())) {
      agent =
          () -> {
            throw error;
          };
      assertThat(post(token, "{\"activity\": {\"namespace\": \"shop\", \"unit\": \"db-0\"}}"))
          .startsWith("500 The plan needs more memory");
      assertThat(post(token, "{}")).startsWith("400");
    }
  }

  private void start(PluginTrust trust, PlanLimits limits) throws InterruptedException {
    scene.start(trust);
    RunningPlugins runtime = scene.runtime();
    var started =
        new WebhookServer(
            0,
            new ServingCertificate(scene.cluster().ca(), Clock.systemUTC(), "localhost").context(),
            new AdmissionValidator(
                TestManifests.SERIALIZATION,
                runtime.plugins(),
                (_, _) -> Optional.empty(),
                Set::of));
    var requests =
        new PlanRequests(
            client,
            runtime.plugins(),
            runtime.installed(),
            root.resolve("plans"),
            (_, _) -> agent.get());
    started.addHandler(PlanEndpoint.PATH, new PlanEndpoint(client, () -> now, requests, limits));
    started.start();
    server = started;
    await("the role is in effect").atMost(LIMIT).until(() -> post(token, "{}").startsWith("400"));
  }

  private ToyZip toy(String version, String parameters) {
    return ToyZip.sound(scene.id(), version, "1").with("classes/toy-parameters", parameters);
  }

  private ObjectNode set() {
    return TestManifests.tree(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: db, namespace: %s}
        spec: {type: toy, version: '1.2', units: 1, storageSize: 1Gi}
        """
            .formatted(scene.cluster().namespace()));
  }

  private void createSet() {
    scene.cluster().apply("db", set());
    scene.awaitReadySets(1);
  }

  private ObjectNode changed(String... changes) {
    return TestManifests.tree(
        TestManifests.SERIALIZATION.asJson(scene.cluster().get(UnitSet.class, "db")), changes);
  }

  /** Returns the Plugin as the API server would store it. */
  private Plugin plugin(PluginPackageSpec spec) {
    var plugin = new Plugin();
    plugin.setMetadata(new ObjectMetaBuilder().withName(scene.id()).build());
    plugin.setSpec(spec);
    return client.resource(plugin).dryRun().fieldManager("user").forceConflicts().serverSideApply();
  }

  /** Returns the plan for this test's UnitSet. Those of earlier tests may still exist. */
  private ObjectPlan plan(String field, Object object) throws Exception {
    List<ObjectPlan> plans = view(field, object).objects();
    return plans.stream()
        .filter(plan -> plan.namespace().equals(scene.cluster().namespace()))
        .findFirst()
        .orElseThrow(() -> new AssertionError(plans));
  }

  private String problem(PluginPackageSpec spec) throws Exception {
    ObjectPlan plan = view("plugin", plugin(spec)).objects().getFirst();
    assertThat(plan.kind()).isEqualTo("Plugin");
    return plan.problems().getFirst();
  }

  private PlanView view(String field, Object object) throws Exception {
    String answer = post(token, body(field, object));
    assertThat(answer).startsWith("200 ");
    return JSON.readValue(answer.substring("200 ".length()), PlanView.class);
  }

  private static String body(String field, Object object) {
    return TestManifests.SERIALIZATION.asJson(Map.of(field, object));
  }

  private String post(String bearer, String body) throws IOException, InterruptedException {
    return answer(request(bearer).POST(BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String bearer) {
    var request =
        HttpRequest.newBuilder(
            URI.create(
                "https://localhost:%d/plan".formatted(Objects.requireNonNull(server).port())));
    return bearer.isEmpty() ? request : request.header("Upm-Authorization", "Bearer " + bearer);
  }

  private String answer(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  private String token(String account, String audience) {
    var accounts = client.serviceAccounts().inNamespace(scene.cluster().namespace());
    accounts
        .resource(
            new ServiceAccountBuilder().withNewMetadata().withName(account).endMetadata().build())
        .serverSideApply();
    return accounts
        .withName(account)
        .tokenRequest(
            new TokenRequestBuilder().withNewSpec().withAudiences(audience).endSpec().build())
        .getStatus()
        .getToken();
  }

  private SSLContext trustingTheCa() throws Exception {
    byte[] pem = scene.cluster().ca().caCertificatePem().getBytes(StandardCharsets.US_ASCII);
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "upm",
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem)));
    var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, managers.getTrustManagers(), null);
    return tls;
  }

  /**
   * Counts plugin class loaders in a class histogram, which first runs a full garbage collection.
   */
  private static long pluginClassLoaders() throws Exception {
    Object histogram =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
    return histogram
        .toString()
        .lines()
        .filter(line -> line.endsWith("$IsolatedClassLoader"))
        .mapToLong(line -> Long.parseLong(line.strip().split("\\s+", -1)[1]))
        .sum();
  }
}
