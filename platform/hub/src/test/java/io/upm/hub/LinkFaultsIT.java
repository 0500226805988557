package io.upm.hub;

import static io.upm.hub.LinkApiCases.EAST_ORDERS;
import static io.upm.hub.LinkApiCases.credentials;
import static io.upm.hub.OnRecordedHub.assertHas;
import static io.upm.hub.OnRecordedHub.assertProblem;
import static io.upm.hub.OnRecordedHub.each;
import static io.upm.hub.OnRecordedHub.eventually;
import static io.upm.hub.OnRecordedHub.json;
import static io.upm.hub.OnRecordedHub.named;
import static io.upm.hub.OnRecordedHub.pathOf;
import static io.upm.hub.recorded.RecordedLinks.awaitState;
import static io.upm.hub.recorded.RecordedLinks.register;
import static io.upm.link.client.LinkStatus.CONNECTED;
import static io.upm.link.client.LinkStatus.REFUSED;
import static io.upm.link.client.LinkStatus.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.fleet.MessageLiterals;
import io.upm.hub.recorded.FaultyNetwork;
import io.upm.hub.recorded.FaultyNetwork.Cut;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.recorded.RecordedLinks;
import io.upm.link.ClusterGateway;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.link.client.LinkClient;
import io.upm.link.client.LinkCredentials;
import io.upm.link.client.LinkStore;
import io.upm.link.client.LinkTimings;
import io.upm.link.client.MemoryLinkStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real hubs and real links on the recorded cluster, with a network between them that fails. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LinkFaultsIT {
  private static final LinkTimings QUICK = new LinkTimings(Duration.ofMillis(600));
  private static final String EAST_ROWS = "/unitsets?filter=cluster:east";

  private final RecordedCluster cluster;
  private final RecordedLinks links;
  private final FaultyNetwork network;
  private RecordedHub hub;
  private MemoryLinkStore store = new MemoryLinkStore();

  LinkFaultsIT(@TempDir Path folder) throws IOException, InterruptedException {
    cluster = RecordedCluster.open();
    hub = RecordedHub.start(cluster, folder);
    links = new RecordedLinks(cluster);
    network = new FaultyNetwork(hub.port());
  }

  @BeforeEach
  void registerEast() {
    network.balanceOver(hub.port());
    store = new MemoryLinkStore().join(network.url(), register(admin(), "east"));
  }

  @AfterEach
  void restoreTheRecording() {
    network.cut(Cut.NONE);
    network.endIdleConnectionsAfter(Duration.ZERO);
    links.removeAll(admin());
    cluster.revoke(Predicate.not(RecordedHub::isStandardGrant));
    cluster.reset();
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster;
        links;
        network) {
      hub.close();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"TO_HUB", "TO_LINK", "BOTH_WAYS"})
  void showsTheLastRowsDuringACutAndTheCurrentOnesAfterIt(Cut cut) {
    connect(links.gateway());
    HubTestClient viewer = hub.as("vera");
    eventually(() -> assertThat(viewer.get(EAST_ROWS).items()).hasSize(6));

    network.cut(cut);

    awaitState(store, UNREACHABLE);
    eventually(
        () -> assertThat(viewer.get(EAST_ROWS).each("stale")).hasSize(6).containsOnly("true"));
    assertThat(each(viewer.get("/problems").ok().path("unreachableClusters"), "name"))
        .containsExactly("east");
    assertThat(viewer.get("/unitsets?filter=cluster:local").each("stale")).containsOnly("false");
    assertThat(hub.as("nobody").get("/unitsets").items()).isEmpty();
    assertProblem(scaleEast(), Reason.CLUSTER_UNAVAILABLE, "Cluster east is unreachable");
    cluster.server().delete(pathOf("shop/unitsets/catalog")).orThrow();
    cluster
        .server()
        .patch(pathOf("shop/unitsets/sessions"), json("{'spec':{'units':2}}"))
        .orThrow();

    network.cut(Cut.NONE);

    awaitState(store, CONNECTED);
    awaitRowsOfTheApiServer(admin());
  }

  @Test
  void aWriteWhoseAnswerIsLostIsNotRepeated() {
    var writes = new AtomicInteger();
    connect(request -> {
      GatewayResponse response = links.gateway().send(request);
      if (request.method().equals("PATCH") && !request.path().contains("dryRun")) {
        writes.incrementAndGet();
        network.cut(Cut.BOTH_WAYS);
      }
      return response;
    });

    assertProblem(scaleEast(), Reason.CLUSTER_UNAVAILABLE, "may have been made");
    network.cut(Cut.NONE);

    awaitRowsOfTheApiServer(admin());
    assertHas(named(admin().get(EAST_ROWS), "orders"), "{'units':4}");
    assertThat(writes).hasValue(1);
    assertHas(
        admin().get("/audit?filter=cluster:east").items().getFirst(),
        "{'object':'orders','outcome':'started'}");
  }

  @Test
  void heartbeatsKeepAProxyFromEndingAnIdleLink() throws IOException {
    network.endIdleConnectionsAfter(QUICK.heartbeat().multipliedBy(3));
    connect(links.gateway());
    // The link opens further connections while the hub still lists a replica that a test has
    // killed.
    eventually(() -> assertThat(store.status().message()).endsWith("as cluster east."));
    int connections = network.connections();
    int ended = network.endedAsIdle();

    for (int idle = 0; idle < 2; idle++) {
      try (var silent = new Socket(InetAddress.getLoopbackAddress(), network.port())) {
        assertThat(silent.getInputStream().read()).isEqualTo(-1);
      }
    }

    assertThat(network.endedAsIdle()).isGreaterThan(ended);
    assertThat(network.connections()).isEqualTo(connections + 2);
    admin().get(EAST_ORDERS).ok();
  }

  @Test
  void returnsEachTimeAProxyEndsItsConnectionBetweenHeartbeats() {
    network.endIdleConnectionsAfter(Duration.ofMillis(400));
    int connections = network.connections();
    links.start(store);

    eventually(() -> assertThat(network.connections()).isGreaterThan(connections + 3));
    network.endIdleConnectionsAfter(Duration.ZERO);

    awaitRowsOfTheApiServer(admin());
  }

  @Test
  void aHangingClusterHoldsUpNoList() {
    var resumed = new CompletableFuture<Boolean>();
    var hanging = new CompletableFuture<Boolean>();
    var answeredLate = new AtomicInteger();
    connect(request -> {
      if (hanging.isDone() && request.kind() != GatewayRequest.Kind.FEED) {
        resumed.join();
        answeredLate.incrementAndGet();
      }
      return links.gateway().send(request);
    });
    hanging.complete(true);

    try {
      // The hub would give up on each request only after 20 s.
      await()
          .atMost(Duration.ofSeconds(18))
          .untilAsserted(() -> {
            HubTestClient owner = hub.as("olivia");
            assertThat(owner.get("/unitsets").each("cluster")).containsOnly("local");
            assertThat(owner.get("/projects").each("cluster")).containsOnly("local");
            owner.get("/clusters").ok();
            owner.get("/me/permissions?cluster=east&project=shop").ok();
            assertThat(admin().get("/problems").items()).isNotEmpty();
            assertThat(admin().get("/role-bindings").each("cluster")).containsOnly("local");
          });
      assertThat(answeredLate).hasValue(0);
    } finally {
      resumed.complete(true);
    }
    eventually(() -> assertThat(hub.as("olivia").get(EAST_ROWS).items()).hasSize(6));
  }

  @Test
  void aRestartedHubShowsTheLastRowsOnlyToThoseWhoCouldSeeThem() {
    LinkClient link = connect(links.gateway());
    eventually(() -> assertThat(hub.as("vera").get(EAST_ROWS).items()).hasSize(6));
    link.close();
    eventually(() -> assertHas(east(admin()), "{'reachable':false}"));
    JsonNode before = admin().get(EAST_ROWS).ok();
    Instant since = Instant.parse(east(admin()).path("since").asText());

    hub.close();
    hub = hub.startReplica();

    // Only the cluster can say who may read its data, so quoted values are masked meanwhile.
    assertThat(admin().get(EAST_ROWS).ok()).isEqualTo(MessageLiterals.maskAll(before));
    assertThat(Instant.parse(east(admin()).path("since").asText()).toEpochMilli())
        .isEqualTo(since.toEpochMilli());
    assertThat(hub.as("vera").get(EAST_ROWS).each("project")).hasSize(6).containsOnly("shop");
    assertThat(hub.as("nobody").get(EAST_ROWS).items()).isEmpty();
    cluster.server().delete(pathOf("shop/unitsets/catalog")).orThrow();
    network.balanceOver(hub.port());
    connect(links.gateway());
  }

  @Test
  void aUserIsDisabledAtOnceAndDeletedWhenAllClustersAreReachable() {
    hub.addAccount("leaver", List.of());
    HubTestClient leaver = hub.as("leaver");
    register(admin(), "never-joined");
    connect(links.gateway()).close();
    eventually(() -> assertHas(east(admin()), "{'reachable':false}"));

    assertProblem(
        admin().delete("/users/leaver"), Reason.CLUSTER_UNAVAILABLE, "Disable the account");
    admin().patch("/users/leaver", Map.of("disabled", true)).ok();
    leaver.get("/unitsets").problem(Reason.UNAUTHENTICATED);

    connect(links.gateway());
    assertThat(admin().delete("/users/leaver").status()).isEqualTo(204);
  }

  @Test
  void reachesEveryReplicaAndOutlastsOne() {
    LinkClient link = connect(links.gateway());
    try (RecordedHub second = hub.startReplica()) {
      HubTestClient onSecond = second.as("admin");
      eventually(() -> assertThat(store.status().message()).contains("1 of the hub's 2 replicas"));
      assertThat(east(onSecond).path("message").asText()).contains("not connected to this replica");

      network.balanceOver(hub.port(), second.port());

      awaitRowsOfTheApiServer(onSecond);
      eventually(() -> assertThat(link.connections()).isEqualTo(2));
      onSecond.patch("/clusters/east", Map.of("labels", Map.of("env", "prod"))).ok();
      register(onSecond, "west");
      eventually(() -> assertHas(east(admin()), "{'labels':{'env':'prod'},'reachable':true}"));
      eventually(() -> assertThat(admin().get("/clusters").each("name")).contains("west"));
      second.kill();
    }
    eventually(() -> assertThat(store.status().message()).endsWith("as cluster east."));
    scaleEast().ok();
  }

  @Test
  void removingAClusterOnOneReplicaDisconnectsItFromAll() {
    try (RecordedHub second = hub.startReplica()) {
      network.balanceOver(hub.port(), second.port());
      LinkClient link = connect(links.gateway());
      eventually(() -> assertThat(link.connections()).isEqualTo(2));

      second.as("admin").delete("/clusters/east?confirm=east");

      assertThat(awaitState(store, REFUSED)).contains("was removed");
      assertThat(link.connections()).isZero();
      assertThat(admin().get("/clusters").each("name")).containsExactly("local");
      int connections = network.connections();
      await()
          .during(QUICK.heartbeat().multipliedBy(3))
          .until(() -> network.connections() == connections);
    }
  }

  @Test
  void aJoinHealsAfterACrashBetweenRegisteringTheKeyAndRemovingTheToken() {
    LinkStore crashing =
        new LinkStore() {
          @Override
          public Optional<Entry> read() {
            return store.read();
          }

          @Override
          public boolean replace(Entry entry) throws IOException {
            if (entry.credentials().token().isEmpty()) {
              throw new IOException("the API server doesn't answer");
            }
            return store.replace(entry);
          }

          @Override
          public String clusterUid() {
            return store.clusterUid();
          }
        };
    LinkClient first = links.start(crashing, links.gateway(), QUICK);
    eventually(() -> assertHas(east(admin()), "{'joined':true,'reachable':true}"));
    first.close();
    LinkCredentials saved = credentials(store);
    assertThat(saved.token()).isNotEmpty();

    connect(links.gateway());

    assertThat(credentials(store))
        .isEqualTo(new LinkCredentials(saved.hub(), "", "", saved.nextKey(), ""));
  }

  @Test
  void aJoinedLinkKeepsItsKeyUntilTheHubAcceptsANewToken() {
    connect(links.gateway());
    String key = credentials(store).key();

    store.join(network.url(), "typo");

    eventually(() ->
        assertThat(store.status().message())
            .contains("doesn't know this join token", "stays connected as cluster east"));
    awaitRowsOfTheApiServer(admin());
    assertThat(credentials(store).key()).isEqualTo(key);

    store.join(
        network.url(),
        admin().post("/clusters/east/join-token", Map.of()).ok().path("token").asText());

    awaitState(store, CONNECTED);
    assertThat(credentials(store).key()).isNotEqualTo(key);
    awaitRowsOfTheApiServer(admin());
  }

  private HubTestClient admin() {
    return hub.as("admin");
  }

  private LinkClient connect(ClusterGateway gateway) {
    LinkClient link = links.start(store, gateway, QUICK);
    awaitState(store, CONNECTED);
    awaitRowsOfTheApiServer(admin());
    return link;
  }

  private HubTestClient.Answer scaleEast() {
    return admin().patch(EAST_ORDERS, json("{'spec':{'units':4}}"));
  }

  private static JsonNode east(HubTestClient client) {
    return named(client.get("/clusters"), "east");
  }

  /** Compares with what {@code kubectl get unitsets -A} shows. */
  private void awaitRowsOfTheApiServer(HubTestClient client) {
    eventually(() -> {
      List<JsonNode> rows = client.get(EAST_ROWS).items();
      assertThat(rows).noneMatch(row -> row.path("stale").asBoolean());
      assertThat(rows.stream().map(row -> texts(row, "/project", "/name", "/units", "/state")))
          .containsExactlyInAnyOrderElementsOf(
              cluster
                  .server()
                  .get(pathOf("unitsets"))
                  .orThrow()
                  .path("items")
                  .valueStream()
                  .map(set ->
                      texts(
                          set,
                          "/metadata/namespace",
                          "/metadata/name",
                          "/spec/units",
                          "/status/state"))
                  .toList());
    });
  }

  private static String texts(JsonNode object, String... pointers) {
    return Stream.of(pointers).map(one -> object.at(one).asText()).toList().toString();
  }
}
