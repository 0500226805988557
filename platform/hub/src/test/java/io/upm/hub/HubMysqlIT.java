package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** The hub on real MySQL servers that aren't ready, lose connections and fail over. */
@EnabledIfEnvironmentVariable(named = TestMysql.PROGRAM, matches = ".+")
class HubMysqlIT {
  private static ConditionFactory eventually() {
    return await().atMost(Duration.ofMinutes(1));
  }

  @Test
  void replicasWaitForTheirPasswordAndFinishAnInterruptedFirstStart(@TempDir Path data)
      throws IOException, InterruptedException {
    TestStore store = TestStore.useMysql(data);
    store.open(new ChangeFeed()).close();
    Jdbi.create(store::connect)
        .useHandle(handle -> {
          handle.execute("UPDATE store_state SET generation = ''");
          handle.execute("DELETE FROM store_commits");
          handle.execute("DELETE FROM flyway_schema_history WHERE installed_rank > 1");
        });
    StoreSettings.Mysql server = store.settings().store().mysql().orElseThrow();
    Path password = Files.move(server.passwordFile(), data.resolve("not-yet"));

    try (HubDatabase first = store.open(new ChangeFeed());
        HubDatabase second = store.open(new ChangeFeed())) {
      assertThat(migrationFailureOf(store, data))
          .contains("appears once the database's user exists");
      assertThat(first.isMigrated()).isFalse();
      Files.move(password, server.passwordFile());

      eventually().until(() -> first.replicas().running().size() == 2 && second.isMigrated());
    }
  }

  @Test
  void refusesAServerWithAnotherCa(@TempDir Path data) throws IOException, InterruptedException {
    TestStore store = TestStore.useMysql(data);
    TestMysql.createCertificate(
        store.settings().store().mysql().orElseThrow().caFile(), data.resolve("other.key"));

    assertThat(migrationFailureOf(store, data)).containsAnyOf("PKIX", "certificate");
  }

  private static String migrationFailureOf(TestStore store, Path data)
      throws IOException, InterruptedException {
    Files.createFile(data.resolve("hub.db"));
    return HubBackupTest.run(store, "migrate 0", new byte[0], OutputStream.nullOutputStream(), 1);
  }

  @Test
  void aCommitWithoutAnAnswerIsReportedAsItEnded(@TempDir Path data) throws IOException {
    try (var mysql = new ReplicatedMysql()) {
      TestStore store = TestStore.use(data, mysql);
      try (HubDatabase database = store.open(new ChangeFeed())) {
        CompletableFuture<String> kept = hangingCommit(mysql, database, "kept");
        StoreSettings.Mysql server = store.settings().store().mysql().orElseThrow();
        mysql.breakConnections();
        mysql.replicateAgain();
        assertThat(kept.join()).isEqualTo("kept");

        mysql.source.execute("ALTER USER %s IDENTIFIED BY 'rotated'".formatted(server.user()));
        Files.writeString(server.passwordFile(), "rotated\n");
        eventually().ignoreExceptions().until(() -> linksIn(database).size() == 1);
        CompletableFuture<String> lost = hangingCommit(mysql, database, "lost");
        mysql.source.close();
        mysql.promoteReplica();

        assertThat(lost.exceptionally(Throwable::getMessage).join())
            .contains("refuses logins and changes");
        eventually().ignoreExceptions().until(() -> linksIn(database).equals(List.of("kept")));
      }
    }
  }

  private static CompletableFuture<String> hangingCommit(
      ReplicatedMysql mysql, HubDatabase database, String value) {
    database.awaitMigration();
    var result =
        CompletableFuture.supplyAsync(
            () ->
                database.write(handle -> {
                  mysql.stopReplication();
                  handle.execute("INSERT INTO used_login_links VALUES (?, 0)", value);
                  return value;
                }),
            Thread::startVirtualThread);
    mysql.awaitHangingCommit();
    return result;
  }

  private static List<String> linksIn(HubDatabase database) {
    return database.read(handle ->
        handle.select("SELECT token_digest FROM used_login_links").mapTo(String.class).list());
  }

  @Test
  void followsASwitchoverThatLeavesTheOldSourceReadOnly(@TempDir Path data) throws IOException {
    try (var mysql = new ReplicatedMysql()) {
      TestStore.use(data, mysql);
      try (var hub = new HubFixture(data)) {
        HubTestClient admin = hub.admin();
        mysql.source.execute("SET GLOBAL super_read_only = ON");
        create(admin, "refused").problem(Reason.STORE_UNAVAILABLE);

        mysql.promoteReplica();

        eventually().until(() -> create(admin, "shop").status() == 200);
        assertThat(hub.features.projects).containsExactly("shop");
      }
    }
  }

  @Test
  void aFailoverUnderChangesLosesNoAuditRowAndRepeatsNoChange(@TempDir Path data)
      throws IOException {
    try (var mysql = new ReplicatedMysql()) {
      TestStore.use(data, mysql);
      try (var first = new HubFixture(data);
          var second = new HubFixture(data)) {
        HubTestClient admin = first.admin();
        var done = new ConcurrentLinkedQueue<String>();
        var stop = new AtomicBoolean();
        List<CompletableFuture<Void>> clients =
            IntStream.range(0, 4)
                .mapToObj(number -> {
                  HubTestClient client = admin.atPort((number < 2 ? first : second).hub.port());
                  return CompletableFuture.runAsync(
                      () -> createUntilStopped(client, "c" + number, stop, done),
                      Thread::startVirtualThread);
                })
                .toList();
        eventually().until(() -> done.size() >= 20);

        // The source dies between a change and its outcome.
        var killed = new CompletableFuture<Void>();
        first.features.duringChange =
            () -> {
              mysql.source.close();
              killed.complete(null);
            };
        killed.join();
        eventually()
            .until(() ->
                first.database.gauges().getOrDefault("upm_hub_store_deferred_writes", 0L) > 0);
        eventually().until(() -> admin.get("/clusters").status() == 200);
        int beforeFailover = done.size();
        mysql.promoteReplica();
        eventually().until(() -> done.size() >= beforeFailover + 20);
        stop.set(true);
        clients.forEach(CompletableFuture::join);

        var made = new ArrayList<>(first.features.projects);
        made.addAll(second.features.projects);
        assertThat(made).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(done);
        eventually().untilAsserted(() -> assertThat(audited(admin, "started")).isEmpty());
        assertThat(audited(admin, "succeeded")).containsExactlyInAnyOrderElementsOf(made);
        assertThat(admin.get("/audit/verify").ok().path("intact").asBoolean()).isTrue();
        assertThat(first.database.replicas().running()).hasSize(2);
      }
    }
  }

  /** Repeats each request with the same key until it succeeds, as a careful script does. */
  private static void createUntilStopped(
      HubTestClient client, String prefix, AtomicBoolean stop, Queue<String> done) {
    for (int number = 0; !stop.get() && number < 100; number++) {
      String name = prefix + "-" + number;
      eventually()
          .until(() -> create(client.withHeader("Idempotency-Key", name), name).status() == 200);
      done.add(name);
    }
  }

  private static HubTestClient.Answer create(HubTestClient client, String project) {
    return client.post(InMemoryFeatures.PROJECTS, Map.of("name", project));
  }

  private static List<String> audited(HubTestClient admin, String outcome) {
    return admin
        .get("/audit?limit=500&filter=action:project.create+outcome:" + outcome)
        .each("object");
  }
}
