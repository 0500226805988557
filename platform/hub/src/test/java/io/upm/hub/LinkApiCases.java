package io.upm.hub;

import static io.upm.hub.recorded.RecordedLinks.awaitState;
import static io.upm.hub.recorded.RecordedLinks.register;
import static io.upm.link.client.LinkStatus.CONNECTED;
import static io.upm.link.client.LinkStatus.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.recorded.RecordedLinks;
import io.upm.hub.store.StoreKeys;
import io.upm.link.client.LinkClient;
import io.upm.link.client.LinkCredentials;
import io.upm.link.client.MemoryLinkStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Further clusters: their registration, the refusals of links, and requests through a link. */
abstract class LinkApiCases extends OnRecordedHub {
  static final String EAST_ORDERS = "/clusters/east/projects/shop/unitsets/orders";

  private static final String JOIN_SECRET = "/api/v1/namespaces/upm-recorded/secrets/upm-hub-join";

  private final RecordedLinks links = new RecordedLinks(cluster);

  LinkApiCases(RecordedHub hub) {
    super(hub);
  }

  @AfterEach
  void removeClusters() {
    try (links) {
      links.removeAll(admin);
    }
  }

  @Test
  void listsLogsMetricsAndOperationsWorkThroughALink() {
    JsonNode issued =
        admin.post("/clusters", json("{'name':' East ','labels':{'env':'prod'}}")).ok();
    assertHas(
        named(admin.get("/clusters"), "east"),
        "{'joined':false,'reachable':false,'local':false,'labels':{'env':'prod'}}");
    assertThat(admin.get("/problems").ok().path("unreachableClusters")).isEmpty();
    MemoryLinkStore store = storeWith(issued.path("token").asText());

    links.start(store);

    assertThat(awaitState(store, CONNECTED)).endsWith("as cluster east.");
    assertThat(credentials(store).token()).isEmpty();
    eventually(() ->
        assertHas(
            named(viewer.get("/clusters"), "east"),
            "{'joined':true,'reachable':true,'unitSets':6,'tokenExpires':null,'linkVersion':'%s'}"
                .formatted(LinkClient.version())));
    eventually(() ->
        assertThat(
                viewer.get("/unitsets?filter=cluster:east").text().replace("\"east\"", "\"local\""))
            .isEqualTo(viewer.get("/unitsets?filter=cluster:local").text()));
    assertThat(hub.as("nobody").get("/unitsets").items()).isEmpty();
    assertThat(viewer.get("/projects").each("cluster")).containsExactly("east", "local");
    assertThat(viewer.get(EAST_ORDERS + "/units/orders-1/logs?tail=5").items()).hasSize(5);
    JsonNode metrics = viewer.get(EAST_ORDERS + "/units/orders-1/metrics").ok();
    assertThat(each(metrics.path("series"), "name"))
        .as(metrics.path("message").asText())
        .contains("upm_engine_up");
    var switchover = json("{'operation':'switchover','parameters':{'to':'orders-0'}}");
    assertUnchanged(() ->
        assertThat(viewer.post(EAST_ORDERS + "/operations", switchover).status()).isIn(403, 409));
    try (var log = viewer.open(EAST_ORDERS + "/units/orders-1/logs?follow&tail=1")) {
      eventually(() -> assertThat(log.lines()).isNotEmpty());
      operator.post(EAST_ORDERS + "/operations", switchover).ok();
    }
    assertHas(
        stored("shop/postgresreplications/orders"), "{'spec':{'primary':{'name':'orders-0'}}}");
    assertThat(admin.get("/audit?filter=cluster:east").each("action"))
        .contains("cluster.add", "cluster.join");
    assertThat(admin.get("/audit").text()).doesNotContain(issued.path("token").asText());
  }

  @Test
  void refusesAUsedAnExpiredAReplacedAndAnUnknownToken() {
    String used = register(admin, "east");
    join(used);
    String replaced = register(admin, "west");
    String expired = renewToken("west");
    hub.database()
        .change(handle ->
            handle.execute(
                "UPDATE clusters SET token_expires_at = 1000 WHERE cluster_name = 'west'"));

    assertThat(refusalOf(storeWith(used)))
        .startsWith("The join token for cluster east was already used");
    assertThat(refusalOf(storeWith(replaced))).contains("was replaced by a newer one");
    assertThat(refusalOf(storeWith("typo"))).contains("doesn't know this join token");
    MemoryLinkStore late = storeWith(expired);
    assertThat(refusalOf(late)).contains("expired at 1970-01-01T00:00:01Z", "Get a new token");
    assertHas(named(admin.get("/clusters"), "west"), "{'joined':false}");

    late.join(admin.origin(), renewToken("west"));
    awaitState(late, CONNECTED);
  }

  @Test
  void refusesARemovedClusterThatConnectsAgain() {
    MemoryLinkStore store = join(register(admin, "east"));
    admin.delete("/clusters/east").problem(Reason.CONFIRMATION_REQUIRED);

    assertThat(admin.delete("/clusters/EAST?confirm=east").status()).isEqualTo(204);

    assertThat(admin.get("/unitsets").each("cluster")).containsOnly("local");
    admin.get(EAST_ORDERS).problem(Reason.NOT_FOUND);
    assertThat(awaitState(store, REFUSED)).startsWith("Cluster east was removed from the hub at");
    register(admin, "east");
    assertThat(refusalOf(new MemoryLinkStore(store.clusterUid()).set(credentials(store))))
        .contains("was removed");
  }

  @Test
  void aLinkWithANewTokenReplacesThePreviousOne() {
    MemoryLinkStore previous = join(register(admin, "east"));
    String token = renewToken("east");
    eventually(() -> viewer.get(EAST_ORDERS).ok());

    join(token);

    assertThat(awaitState(previous, REFUSED)).contains("Another link has joined as cluster east");
    eventually(() -> viewer.get(EAST_ORDERS).ok());
  }

  @Test
  void refusesACopiedKeyAndAClusterThatHasJoinedUnderAnotherName() {
    MemoryLinkStore east = join(register(admin, "east"));
    String token = register(admin, "west");
    String ownUid =
        server.get("/api/v1/namespaces/kube-system").orThrow().at("/metadata/uid").asText();
    MemoryLinkStore twin = new MemoryLinkStore(east.clusterUid()).set(credentials(east));

    assertThat(refusalOf(new MemoryLinkStore().set(credentials(east)))).contains("probably copied");
    assertThat(refusalOf(new MemoryLinkStore(east.clusterUid()).join(admin.origin(), token)))
        .contains("already joined as east");
    assertThat(refusalOf(new MemoryLinkStore(ownUid).join(admin.origin(), token)))
        .contains("The hub runs in this cluster");
    links.start(twin);
    assertThat(awaitState(twin, "Unreachable")).contains("Another link is connected");
    assertThat(east.status().state()).isEqualTo(CONNECTED);
    join(token);
  }

  @Test
  void aSecretDeclaresATokenThatWorksOnce() {
    String token = StoreKeys.digest(StoreKeys.newSecret());
    declare(token, Duration.ofDays(1));
    assertThat(refusalOf(storeWith(token))).contains("at most one hour ahead");
    declare(token, Duration.ofMinutes(-1));
    assertThat(refusalOf(storeWith(token))).contains("expired");
    declare(token, Duration.ofHours(1));

    assertThat(join(token).status().cluster()).isEqualTo("east");

    admin.delete("/clusters/east?confirm=east");
    assertThat(refusalOf(storeWith(token))).contains("already used");
    server.delete(JOIN_SECRET);
  }

  @Test
  void onlyAdministratorsManageClustersAndTheirInputIsChecked() {
    register(admin, "east");
    owner.post("/clusters", Map.of("name", "west")).problem(Reason.FORBIDDEN);
    owner.patch("/clusters/east", Map.of("labels", Map.of())).problem(Reason.FORBIDDEN);
    owner.post("/clusters/east/join-token", Map.of()).problem(Reason.FORBIDDEN);
    owner.delete("/clusters/east?confirm=east").problem(Reason.FORBIDDEN);
    assertThat(admin.get("/audit?limit=4").each("outcome")).containsOnly("denied");

    for (String name : List.of("", "a b", "-a", "(local)", "x".repeat(64))) {
      assertThat(admin.post("/clusters", Map.of("name", name)).invalidField()).isEqualTo("name");
    }
    assertProblem(admin.post("/clusters", Map.of("name", "EAST")), Reason.CONFLICT, "exists");
    assertProblem(admin.post("/clusters", Map.of("name", "local")), Reason.CONFLICT, "own cluster");
    assertProblem(admin.delete("/clusters/local?confirm=local"), Reason.CONFLICT, "no link");
    admin.post("/clusters/west/join-token", Map.of()).problem(Reason.NOT_FOUND);
    assertThat(admin.patch("/clusters/east", Map.of()).invalidField()).isEqualTo("labels");
    for (String path : List.of("/clusters/east", "/clusters/local")) {
      assertHas(
          admin.patch(path, json("{'labels':{'env':' prod '}}")).ok(), "{'labels':{'env':'prod'}}");
      assertThat(admin.patch(path, json("{'labels':{}}")).ok().path("labels")).isEmpty();
    }
  }

  private MemoryLinkStore storeWith(String token) {
    return new MemoryLinkStore().join(admin.origin(), token);
  }

  private MemoryLinkStore join(String token) {
    MemoryLinkStore store = storeWith(token);
    links.start(store);
    awaitState(store, CONNECTED);
    return store;
  }

  private String refusalOf(MemoryLinkStore store) {
    links.start(store);
    return awaitState(store, REFUSED);
  }

  private String renewToken(String name) {
    return admin.post("/clusters/" + name + "/join-token", Map.of()).ok().path("token").asText();
  }

  private void declare(String token, Duration lifetime) {
    server.apply(
        JOIN_SECRET,
        "{apiVersion: v1, kind: Secret, metadata: {name: upm-hub-join}, stringData: {cluster: east, sha256: '%s', expires: '%s'}}"
            .formatted(StoreKeys.digest(token), Instant.now().plus(lifetime)));
  }

  static LinkCredentials credentials(MemoryLinkStore store) {
    return store.read().orElseThrow().credentials();
  }
}
