package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.recorded.RecordedLinks;
import io.upm.hub.tickets.WebhookReceiver;
import io.upm.link.client.LinkClient;
import io.upm.link.client.SecretLinkStore;
import io.upm.link.gateway.ApiServerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command line tool against a hub and a link on the recorded cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HubCliIT extends WithTickets {
  private static final String LINK_NAMESPACE = "upm-recorded";
  private static final String LINK_SECRET = "/api/v1/namespaces/upm-recorded/secrets/upm-link";
  private static final String ORDERS = "--set cluster=local --set project=shop --set name=orders";
  private static final String PASSWORD = " a password with blanks ";

  private final Path folder;
  private final String url;
  private final CliUser adminCli;
  private final CliUser olivia;

  HubCliIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(startHub(folder));
    this.folder = folder;
    url = admin.origin().toString();
    adminCli = logIn("admin");
    olivia = logIn("olivia");
  }

  private static RecordedHub startHub(Path folder) throws IOException, InterruptedException {
    CliUser.assumeBuilt();
    return RecordedHub.start(RecordedCluster.open(), Files.createDirectory(folder.resolve("hub")));
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster) {
      hub.close();
    }
  }

  private CliUser logIn(String account) {
    var user = new CliUser(folder.resolve(account));
    JsonNode token = hub.as(account).post("/me/tokens", Map.of("name", "console")).ok();
    assertThat(user.pipe(token.path("secret").asText() + "\n", "hub login --token-stdin", url).ok())
        .contains("as " + account);
    return user;
  }

  @Test
  void logsInWithAPasswordAndRevokesItsTokens() {
    admin.post("/users", Map.of("name", "pat", "password", PASSWORD)).ok();
    HubTestClient browser = hub.anonymous().signIn("pat", PASSWORD);
    var pat = new CliUser(folder.resolve("pat"));
    String login = "hub login %s --user Pat --password-stdin".formatted(url);

    assertThat(pat.pipe("wrong", login).failure(4)).contains("password is wrong");
    pat.pipe(PASSWORD + "\r\n", login).ok();
    String second = pat.pipe(PASSWORD, login).ok();

    assertThat(browser.get("/me/tokens").each("name")).singleElement().matches(second::contains);
    assertThat(browser.get("/me/sessions").items()).hasSize(1);
    assertThat(pat.home().resolve(".config/upm/hubs.json"))
        .content()
        .doesNotContain(PASSWORD.strip());
    assertThat(pat.run("hub logout").ok()).contains("was revoked");
    assertThat(browser.get("/me/tokens").items()).isEmpty();
    assertThat(pat.run("ticket list").failure(4)).contains("upm hub login");
  }

  @Test
  void aSecondUserApprovesThePlanByTokenAndTheRequesterCannot() {
    String rule = "name: restarts\napprovals: 1\nactions: [operation.*]\n";
    adminCli.pipe(rule, "ticket rules apply -f -").ok();
    String exported = adminCli.run("ticket rules -o yaml").ok();
    assertThat(adminCli.pipe(exported, "ticket rules apply -f -").ok())
        .contains("restarts was saved");

    CliUser.Result created =
        olivia.run("ticket create restart --yes -o json " + ORDERS, "--reason", "New settings");
    long number = created.json().path("number").asLong();
    assertThat(created.err()).contains("Plan:", "Rule restarts: 1 approval");
    String approve = "ticket approve " + number;

    assertThat(olivia.run(approve + " --yes").failure(1)).contains("You have requested");
    String advice = adminCli.run(approve).failure(2).replaceFirst(".* run: upm ", "");
    assertThat(olivia.run(advice).failure(1)).contains("You have requested");
    adminCli.run(approve + " --digest", "0".repeat(64)).failure(1);
    olivia.pipe("Please.\nIt is urgent.\n", "ticket comment %d -".formatted(number)).ok();
    assertHas(ticket(number), "{'state':'awaitingApproval'}");

    adminCli.run(advice).ok();

    awaitState(number, "running");
    assertThat(one(ticket(number).path("history"), "type", "approved").path("via").asText())
        .startsWith("token:upm-cli-");
    // The recorded cluster has no operator, so the restart never ends.
    CliUser.Result waited = olivia.run("ticket wait --timeout 2s", number);
    assertThat(waited.exitCode()).isEqualTo(1);
    assertThat(waited.err()).contains("waiting: step", "upm ticket wait " + number);
    assertThat(olivia.run("ticket cancel", number).ok()).contains("was cancelled", "What remains:");
    assertThat(olivia.run("ticket show", number).ok())
        .contains("approved by admin", "> It is urgent.");
    adminCli.run("ticket rules delete restarts --yes").ok();
    assertThat(admin.get("/approval-rules").items()).isEmpty();
  }

  @Test
  void runsACustomWorkflowAsAnEmergencyAndRetriesIt() {
    saveRule("all", "{'approvals':1}");
    String workflow =
        """
        name: scale
        title: Scale
        description: Changes the number of units.
        parameters:
          type: object
          required: [units]
          properties:
            units: {type: integer}
        steps:
          - name: scale
            kind: apply
            title: Scale
            method: PATCH
            path: /clusters/local/projects/shop/unitsets/orders
            body: {spec: {units: "${parameters.units}"}}
          - name: store
            kind: check
            title: Find the store
            get: /clusters/local/projects/shop/backup-stores
            require:
              - {at: /items, some: [{at: /name, equals: unused}], message: The store is missing.}
        """;
    adminCli.pipe(workflow, "ticket workflows apply -f -").ok();
    assertThat(olivia.run("ticket workflows scale").ok()).contains("units (integer; required)");

    CliUser.Result failed =
        olivia.run("ticket create scale --set units=4 --emergency --reason Outage --yes --wait");

    String number = admin.get("/tickets").each("number").getFirst();
    assertThat(failed.exitCode()).as(failed.err()).isEqualTo(1);
    assertThat(failed.out()).contains("The store is missing.", "upm ticket retry " + number);
    assertThat(units()).isEqualTo(4);
    addUnusedStore(server);
    assertThat(olivia.run("ticket retry --wait", number).ok()).contains("is done");
    assertThat(adminCli.run("ticket list --view awaiting").ok()).contains("awaits review");
    olivia.run("ticket review", number).failure(1);
    adminCli.run("ticket review", number).ok();
    assertHas(ticket(Long.parseLong(number)), "{'awaitsReview':false}");
    adminCli.run("ticket workflows delete scale --yes").ok();
    assertThat(admin.get("/workflows").each("name")).doesNotContain("scale");
    cluster.reset();
  }

  @Test
  void aProtectedProjectRefusesTheOtherCommandsInOneMessage() {
    assertThat(adminCli.run("ticket protect shop --yes").ok()).contains("is protected");
    patchNamespaceAsTheRuntimeWould();
    // The kubeconfig's own user is exempt from the policy.
    var withKubeconfig =
        new CliUser(
            olivia.home(),
            Map.of(
                "KUBECONFIG", cluster.kubeconfig().toString(),
                "KUBERNETES_IMPERSONATE_USERNAME", "upm:olivia",
                "KUBERNETES_IMPERSONATE_GROUP", "system:authenticated"));
    Map<String, String> before = cluster.versions();

    for (String command :
        List.of("restart orders", "scale orders --units 4", "stop orders", "delete orders --yes")) {
      assertThat(withKubeconfig.run(command + " -n shop --timeout 1s").failure(4))
          .startsWith("upm: Project shop is protected")
          .contains("upm ticket");
    }

    assertThat(cluster.versions()).isEqualTo(before);
    assertThat(adminCli.run("ticket unprotect shop --yes").ok()).contains("was created");
    String number = admin.get("/tickets").each("number").getFirst();
    assertThat(olivia.run("ticket reject -m No.", number).ok()).contains("You have rejected");
    awaitState(Long.parseLong(number), "rejected");
  }

  private void patchNamespaceAsTheRuntimeWould() {
    server
        .patch(NAMESPACE, json("{'metadata':{'labels':{'upm.syntropycloud.io/protected':'true'}}}"))
        .orThrow();
    eventually(() -> assertThat(annotateAs("upm:olivia").status()).isEqualTo(403));
  }

  @Test
  void startsTheSourceOfAMoveOnlyAfterAConfirmation() {
    patch(
        "shop/unitsets/orders",
        "{'metadata':{'annotations':{'%s':'west/shop'}}}".formatted(Names.ANNOTATION_MOVED_TO));
    String start = "start orders -n shop --wait=false --kubeconfig " + cluster.kubeconfig();

    assertUnchanged(() -> {
      CliUser.Result refused = olivia.run(start);
      assertThat(refused.failure(2)).contains("--yes");
      assertThat(refused.err()).contains("move it to west/shop");
    });
    olivia.run(start + " --yes").ok();

    assertThat(
            stored("shop/unitsets/orders")
                .at("/metadata/annotations")
                .has(Names.ANNOTATION_MOVED_TO))
        .isFalse();
  }

  @Test
  void managesWebhooksWithoutShowingTheirSecrets() throws IOException {
    try (var receiver = new WebhookReceiver()) {
      String file =
          "{name: chat, url: '%s/hidden', secret: a hidden signing key}"
              .formatted(receiver.origin());
      adminCli.pipe(file, "ticket webhooks apply -f -").ok();

      assertThat(adminCli.run("ticket webhooks test chat").ok()).contains("was delivered");
      assertThat(receiver.received()).hasSize(1);
      assertThat(adminCli.run("ticket webhooks list").ok())
          .contains(receiver.origin())
          .doesNotContain("hidden");
      adminCli.run("ticket webhooks delete chat --yes").ok();
      assertThat(admin.get("/webhooks").items()).isEmpty();
    }
  }

  @Test
  void joinsACluster() {
    String inCluster = "-n %s --kubeconfig %s".formatted(LINK_NAMESPACE, cluster.kubeconfig());
    String join = "cluster join %s %s".formatted(url, inCluster);
    assertThat(adminCli.run(join + " --name east").failure(3)).contains("--set link.enabled=true");
    assertThat(admin.get("/clusters").each("name")).containsExactly("local");
    installLinkWithoutPods();
    var stranger = new CliUser(folder.resolve("not-logged-in"));
    String token = adminCli.run("cluster add east --label env=test,zone=a --token-only").ok();

    try (var api =
            new ApiServerClient(ApiServerClient.configuration(Optional.of(cluster.kubeconfig())));
        var links = new RecordedLinks(cluster)) {
      LinkClient link = links.start(new InAnotherCluster(new SecretLinkStore(api, LINK_NAMESPACE)));
      assertThat(stranger.pipe(token, join + " --token-stdin").ok())
          .startsWith("Cluster east is connected");
      JsonNode joined = server.get(LINK_SECRET).orThrow().path("data");

      assertThat(stranger.pipe(token, join + " --token-stdin").failure(1))
          .contains("already joined", "--replace");
      assertThat(stranger.pipe(token, join + " --token-stdin --replace").failure(1))
          .contains("token", "was restored");
      assertThat(
              stranger
                  .pipe(
                      "x",
                      "cluster join http://127.0.0.1:1 --token-stdin --replace --timeout 5s "
                          + inCluster)
                  .failure(1))
          .contains("127.0.0.1:1", "was restored");
      assertHas(server.get(LINK_SECRET).orThrow().path("data"), joined.toString());
      eventually(() -> assertHas(named(admin.get("/clusters"), "east"), "{'reachable':true}"));

      adminCli.run("cluster label east env=production zone-").ok();
      assertThat(adminCli.run("cluster list").ok())
          .containsPattern("east +Connected .* env=production\n");
      assertThat(stranger.run("cluster leave --yes " + inCluster).ok())
          .contains("upm cluster remove east");
      eventually(() -> assertThat(link.connections()).isZero());
      adminCli.run("cluster remove east --yes").ok();

      adminCli.run("cluster add west").ok();
      assertThat(adminCli.run(join + " --name west --label env=test").ok())
          .startsWith("Cluster west is connected");
      assertHas(named(admin.get("/clusters"), "west"), "{'joined':true,'labels':{'env':'test'}}");
      links.removeAll(admin);
    }
  }

  private void installLinkWithoutPods() {
    server.apply(
        "/apis/apps/v1/namespaces/%s/deployments/upm-link".formatted(LINK_NAMESPACE),
        """
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: upm-link}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
         template: {metadata: {labels: {a: b}}, spec: {containers: [{name: link, image: upm.local/upm-hub}]}}}}
        """);
  }
}
