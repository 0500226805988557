package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Recovery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Recovers tables and databases with {@code upm recover}, while another client keeps writing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class TableRecoveryScenario {
  private final String engine;
  private RecoverableSet set;
  private NumberedWriter bystander;

  /**
   * A table of the awkward database.
   *
   * @param typed its name as a user would type it
   * @param quoted its name in SQL
   */
  public record AwkwardTable(String typed, String quoted) {}

  protected TableRecoveryScenario(String engine) {
    this.engine = engine;
  }

  protected abstract List<AwkwardTable> awkwardTables();

  @BeforeAll
  public void createSet(@TempDir Path directory) throws IOException {
    set = new RecoverableSet("acceptance-recover", engine, 2, directory);
    set.create("storageSize: 2Gi, backup: {store: s3}");
    set.site.readWrite().prepare();
    bystander = NumberedWriter.start(set.site.readWrite(), 60_000).slowly();
  }

  @AfterEach
  public void nothingIsLeft() throws IOException {
    set.assertNothingIsLeft();
  }

  @AfterAll
  public void theOtherClientSawNoError() {
    try (var _ = set) {
      set.site.awaitRowsOnAllUnits(bystander.stop());
      assertThat(bystander.errors()).isEmpty();
    }
  }

  @Test
  @Order(1)
  public void theSuggestedCommandBringsBackTheRowOfTheLastCommit() {
    set.createTable("items", 1038);
    set.sql("shop", "INSERT INTO items VALUES (0, 0, 'the last row')", "DROP TABLE items");

    String listing = set.recover().expect(0).out();
    assertThat(listing).containsPattern("DROP TABLE +shop +(public.)?items");
    String[] suggested =
        listing
            .substring(listing.indexOf("--accident"))
            .lines()
            .findFirst()
            .orElseThrow()
            .split(" ");
    Tool.Result result = set.recover(suggested).expect(0);

    assertThat(result.err()).contains("just before DROP TABLE", "Step 3 of 6");
    assertThat(result.out()).contains("1,039 rows");
    assertThat(set.sql("shop", "SELECT body FROM items WHERE id = 0"))
        .containsExactly("the last row");
  }

  @Test
  @Order(2)
  public void awkwardTablesReturnWithEqualFingerprints() {
    runAwkward("create");
    runAwkward("change");
    List<String> original = runAwkward("fingerprint");

    for (AwkwardTable table : awkwardTables()) {
      set.sql("awkward", "DROP TABLE " + table.quoted());
      set.recover("--database", "awkward", "--table", table.typed()).expect(0);
    }

    assertThat(runAwkward("fingerprint")).containsExactlyElementsOf(original);
  }

  @Test
  @Order(3)
  public void theAwkwardDatabaseReturnsWithAnEqualFingerprint() {
    if (set.isMysql) {
      // A recovered event is disabled, so that it can't delete the recovered rows.
      set.sql("awkward", "ALTER EVENT yearly DISABLE", "ALTER EVENT noting DISABLE");
    }
    List<String> original = runAwkward("fingerprint");
    set.sql(set.systemDatabase(), "DROP DATABASE awkward");

    // Its tables were dropped before, so the tool doesn't guess.
    String candidates = set.recover("--database", "awkward").expect(1).err();
    String drop = candidates.replaceFirst("(?s).*?DROP DATABASE[^\\n]*--before (\\S+).*", "$1");
    assertThat(set.recover("--database", "awkward", "--before", drop).expect(0).out())
        .containsPattern("watched +2");

    assertThat(runAwkward("fingerprint")).containsExactlyElementsOf(original);
  }

  @Test
  public void rowsOfAWrongDeleteReturnBesideTheTable() {
    set.createTable("carts", 100);
    if (set.isMysql) {
      set.sql(
          "shop",
          "CREATE EVENT purge_elsewhere ON SCHEDULE EVERY 1 SECOND DO DELETE FROM carts WHERE @@hostname LIKE 'recovery-%'");
    }
    String before = Instant.now().toString();
    set.sql("shop", "DELETE FROM carts WHERE id > 10");

    assertThat(set.recoverTable("Carts", "--until", before).expect(0).out())
        .contains("carts_recovered");

    assertThat(set.count("carts")).isEqualTo(10);
    assertThat(set.count("carts_recovered")).isEqualTo(100);
  }

  @Test
  public void aRestoreStopsBeforeAListedTransaction() throws IOException {
    set.createTable("visits", 77);
    set.sql("shop", "TRUNCATE visits");
    JsonNode newest =
        new JsonMapper().readTree(set.recover("-o", "json").expect(0).out()).at("/accidents/0");
    assertThat(newest.path("kind").asText()).isEqualTo("TRUNCATE");

    Tool upm = set.site.tool;
    upm.runInProcess(
            "restore",
            "then",
            "--from",
            RecoverableSet.NAME,
            "--before",
            newest.path("transaction").asText())
        .expect(0);

    String query =
        (set.isMysql ? "USE shop;" : "\\connect shop")
            + "\nSELECT concat('rows=', count(*)) FROM visits;";
    assertThat(upm.connect(query, "then").expect(0).out()).contains("rows=77");
    upm.runInProcess("delete", "then", "--delete-volumes", "--yes").expect(0);
  }

  @Test
  public void mistakesGetOneMessageAndChangeNothing() {
    set.createTable("prices", 1);
    String now = Instant.now().toString();
    int recoveries = set.recoveries().list().getItems().size();

    assertThat(set.recoverTable("prizes").expect(3).err()).contains("no accident of table prizes");
    assertThat(set.recoverTable("prices", "--until", "2020-01-01T00:00:00Z").expect(1).err())
        .contains("is the earliest");
    assertThat(set.recoverTable(" ").expect(2).err()).contains("--table: the value is empty");
    assertThat(
            set.site
                .tool
                .runInProcess("recover", RecoverableSet.NAME, "--database", "shop", "--until", now)
                .expect(2)
                .err())
        .contains("--yes");
    assertThat(set.recoveries().list().getItems()).hasSize(recoveries);

    assertThat(set.recoverTable("prizes", "--until", now).expect(1).err())
        .contains("didn't exist at that time", "prices", "No data were changed");
  }

  @Test
  public void anInspectedServerIsQueriedMovedForwardAndLoadedWithoutItsUsersChanges() {
    set.sql("shop", "CREATE TABLE guessed (n int PRIMARY KEY)", "INSERT INTO guessed VALUES (1)");
    String first = Instant.now().toString();
    set.sql("shop", "INSERT INTO guessed VALUES (2)");
    Tool tool = set.site.tool;
    String ready = set.recoverTable("guessed", "--until", first, "--inspect").expect(0).out();
    String temporary = ready.replaceFirst("(?s).*upm connect (\\S+).*", "$1");
    String name = ready.replaceFirst("(?s).*upm recovery (\\S+).*", "$1");
    Function<String, Tool.Result> query = sql -> tool.connect(sql, temporary, "--database", "shop");
    String sum = "SELECT concat('sum ', sum(n)) FROM guessed;";
    assertThat(query.apply(sum).expect(0).out()).contains("sum 1");
    assertThat(query.apply("DELETE FROM guessed;").err()).containsPattern("(?i)read.only");

    set.sql("shop", "INSERT INTO guessed VALUES (4)");
    String second = Instant.now().toString();
    set.sql("shop", "INSERT INTO guessed VALUES (8)", "DROP TABLE guessed");
    assertThat(tool.runInProcess("recovery", name, "--until", second).expect(0).out())
        .contains("shows the state at " + second);
    assertThat(query.apply(sum).expect(0).out()).contains("sum 7");

    String drop =
        set.recover()
            .expect(0)
            .out()
            .lines()
            .filter(line -> line.matches(".*DROP TABLE.*guessed.*"))
            .map(line -> line.strip().replaceFirst(".* ", ""))
            .findFirst()
            .orElseThrow();
    tool.runInProcess("recovery", name, "--before", drop).expect(0);
    assertThat(
            tool.runInProcess("recovery", name, "--until", first, "--load", "--yes")
                .expect(1)
                .err())
        .contains("was refused", "can't go back");
    assertThat(
            tool.runKubectl(
                    "patch",
                    "recovery",
                    name,
                    "--type=merge",
                    "--patch={\"spec\": {\"table\": \"other\"}}")
                .err())
        .contains("only spec.until and spec.inspect");

    tool.runKubectl("delete", "pod", temporary + "-0").expect(0);
    set.cluster.await(
        "the temporary server is back", () -> query.apply(sum).out().contains("sum 15"));
    query.apply("START TRANSACTION READ WRITE; DELETE FROM guessed; COMMIT;").expect(0);
    assertThat(tool.runInProcess("recovery", name, "--load", "--yes").expect(0).out())
        .contains("4 rows");
    assertThat(set.sql("shop", sum)).containsExactly("sum 15");
  }

  @Test
  public void aRecoveryThatVeleroRestoresDoesNotRunAgain() {
    Recovery original = set.recoveries().list().getItems().getFirst();
    String name = original.getMetadata().getName();
    set.recoveries().withName(name).delete();
    set.cluster.await("the original is gone", () -> set.recoveries().withName(name).get() == null);
    var copy = new Recovery();
    copy.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withAnnotations(original.getMetadata().getAnnotations())
            .build());
    copy.setSpec(original.getSpec());

    set.recoveries().resource(copy).create();

    set.cluster.await(
        "the copy has ended", () -> set.recoveries().withName(name).require().ended());
    assertThat(set.recoveries().withName(name).require().getStatus().message())
        .contains("restored copy");
  }

  private List<String> runAwkward(String script) {
    return new AwkwardScripts(engine).run(script, set.site.tool, RecoverableSet.NAME);
  }
}
