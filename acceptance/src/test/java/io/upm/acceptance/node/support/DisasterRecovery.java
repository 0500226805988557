package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.upm.acceptance.docs.PageCommands;
import io.upm.acceptance.docs.Pages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual's page on disaster recovery, with its manifests and commands. Row 1 is in a
 * backup, row 2 only in the logs before the target time, and rows 3 and 4 are later, with another
 * backup between them. Row 5 is only in the logs after the last backup.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class DisasterRecovery {
  public static final String PAGE = "operate/disaster-recovery.md";
  public static final String ENDPOINT = "https://s3.example.com";

  private final String engine;
  public Path directory;
  public HostStore store;
  public Cluster cluster;
  public String lostNamespace;
  public Instant target;
  public String backupBeforeTarget;
  private String backupAfterTarget;

  public DisasterRecovery(String engine) {
    this.engine = engine;
  }

  /** Returns the command that runs a statement in the database shop. */
  public abstract List<String> client(String user, String password, String statement);

  /** Returns once everything that was committed is in the bucket. */
  public abstract void awaitArchived();

  /** Adapts the page's manifest of the UnitSet to the engine. */
  public String forEngine(String manifest) {
    return manifest;
  }

  /** Returns how the page's commands begin that restore the latest state. */
  public List<String> latestRestore() {
    return List.of("upm restore orders");
  }

  @BeforeAll
  public void open(@TempDir Path temporary) throws IOException {
    directory = temporary;
    cluster = Cluster.inNamespace("acceptance-backup-%s-lost".formatted(engine));
    store =
        HostStore.start(
            URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost(), directory);
    List<String> manifests =
        Pages.manifests().stream()
            .filter(block -> block.place().contains(PAGE))
            .map(Pages.Block::text)
            .toList();
    Files.writeString(
        directory.resolve("store.yaml"),
        manifests
            .get(0)
            .replace(ENDPOINT, store.endpoint())
            .replace("my-access-key", "acceptance")
            .replace("my-encryption-key", "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")
            .replace("my-secret-key", store.secretKey()));
    Files.writeString(directory.resolve("orders.yaml"), forEngine(manifests.get(1)));
    Files.writeString(directory.resolve("shop.yaml"), manifests.get(2));
  }

  @AfterAll
  public void close() {
    try (var _ = store) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  public void oneFieldTakesBackupsAndArchivesTheLogs() {
    List.of("store.yaml", "orders.yaml", "shop.yaml").forEach(this::apply);
    awaitFirstBackup();
    awaitOwner("SELECT 1", "1");
    write("CREATE TABLE t (n int PRIMARY KEY)");
    write("INSERT INTO t VALUES (1)");
    backupBeforeTarget = backUp();
    // MySQL rounds the end of a backup up to a second, and the target must be after that.
    Instant backupEnd = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    cluster.await("the backup's last second has ended", () -> Instant.now().isAfter(backupEnd));
    write("INSERT INTO t VALUES (2)");
    target = Instant.now();
    write("INSERT INTO t VALUES (3)");
    backupAfterTarget = backUp();
    write("INSERT INTO t VALUES (4)");

    assertThat(upm("restore", "orders").expect(1).err()).contains("already exists");
  }

  /** The update is not archived yet, and no transaction follows it. */
  @Test
  @Order(2)
  public void aRunningSetIsRestoredToAMomentAgo() {
    write("UPDATE t SET n = 40 WHERE n = 4");
    String aMomentAgo = Instant.now().toString();

    Tool.Result result = upm("restore", "orders-copy", "--from", "orders", "--until", aMomentAgo);

    assertThat(result.expect(0).err()).doesNotContain("may lack the last changes");
    assertThat(sql("orders-copy", "orders-copy-admin-connection", "SELECT sum(n) FROM t"))
        .isEqualTo("46");
    cluster.delete("UnitSet", "orders-copy");
    write("UPDATE t SET n = 4 WHERE n = 40");
  }

  @Test
  @Order(3)
  public void aTestRestoreOfAShortManifestPasses() {
    assertThat(upm("backup", "orders", "--verify").expect(0).out())
        .contains("restored and verified");
    write("INSERT INTO t VALUES (5)");
    awaitArchived();
  }

  @Test
  @Order(4)
  public void deletingTheSetKeepsItsBackups() {
    cluster.delete("UnitSet", "orders");
    cluster.await(
        "the set's schedules are gone",
        () -> cluster.list("BackupSchedule").isEmpty() && cluster.list("UnitSet").isEmpty());

    assertThat(cluster.list("Backup"))
        .hasSizeGreaterThanOrEqualTo(3)
        .allMatch(backup -> Cluster.at(backup, "spec", "discard") == null);
    assertThat(upm("restore", "orders").expect(1).err())
        .contains("the PVCs of a deleted UnitSet orders still exist");
  }

  @Test
  @Order(5)
  public void anotherNamespaceRestoresToATime() {
    lostNamespace = cluster.namespace;
    cluster.close();
    cluster = Cluster.inNamespace("acceptance-backup-%s-new".formatted(engine));
    follow("kubectl apply -f store.yaml");
    assertThat(follow("upm backups"))
        .contains(
            lostNamespace + "/orders",
            backupBeforeTarget,
            "point-in-time recovery. A restore can reach any time");

    assertThat(follow("upm restore orders-then"))
        .contains(backupBeforeTarget, "orders-then is ready");

    assertThat(sql("orders-then", "orders-then-admin-connection", "SELECT sum(n) FROM t"))
        .isEqualTo("3");
    cluster.delete("UnitSet", "orders-then");
  }

  @Test
  @Order(7)
  public void theLatestStateIsRestoredWithNewPasswords() {
    latestRestore().forEach(this::follow);
    assertThat(follow("upm run orders-0 take-over-backup-folder"))
        .contains("A set in another cluster with the same folder stops archiving");

    awaitOwner("SELECT sum(n) FROM t", "15");
    write("INSERT INTO t VALUES (6)");
    awaitFirstBackup();
  }

  /** The empty database archives into the folder of the lost one. */
  @Test
  @Order(9)
  public void theDataReturnsAfterAnEmptyDatabaseWasCreatedByMistake() {
    cluster.close();
    cluster = Cluster.inNamespace(lostNamespace);
    List.of("store.yaml", "orders.yaml").forEach(this::apply);
    awaitFirstBackup();

    assertThat(
            upm("restore", "copy", "--from", "orders", "--backup", backupAfterTarget, "--dry-run")
                .expect(0)
                .err())
        .as("the empty set is not the original")
        .contains("an earlier database", "declared users are those of the backup");

    assertThat(upm("delete", "orders", "--delete-volumes", "--yes").expect(0).out())
        .contains("first archives its newest logs");
    List<ObjectMeta> ofEmptyDatabase = backupObjects();
    String listing = follow("upm backups");
    assertThat(listing).contains("2 databases have had the name").doesNotContain("except between");
    String hint = listing.replaceFirst("(?s).*?(--backup \\S+).*", "$1");
    assertThat(upm("restore", "orders", "--yes").expect(1).err()).contains(hint);
    follow("upm restore orders --from");

    awaitOwner("SELECT sum(n) FROM t", "15");
    follow("upm run orders-0 take-over-backup-folder");
    backUp();
    assertThat(follow("upm backups")).contains(hint);

    assertThat(ofEmptyDatabase).isNotEmpty();
    ofEmptyDatabase.forEach(
        backup -> cluster.edit("Backup", backup.getName(), spec -> spec.put("discard", true)));
    // A schedule may use a deleted backup's name again within the same minute.
    List<String> uids = ofEmptyDatabase.stream().map(ObjectMeta::getUid).toList();
    cluster.await(
        "the empty database's backups are deleted",
        () -> backupObjects().stream().map(ObjectMeta::getUid).noneMatch(uids::contains));
    assertThat(follow("upm backups")).contains("2 databases have had the name", hint);
  }

  private List<ObjectMeta> backupObjects() {
    return cluster.list("Backup").stream().map(backup -> backup.getMetadata()).toList();
  }

  /** Runs the page's command that starts with these words, and returns its output. */
  private String follow(String start) {
    List<String> words =
        PageCommands.of(PAGE).stream()
            .filter(command -> String.join(" ", command).startsWith(start))
            .findFirst()
            .orElseThrow();
    if (words.getFirst().equals("kubectl")) {
      apply(words.getLast());
      return "";
    }
    String[] arguments = words.stream().skip(2).map(this::withOwnValue).toArray(String[]::new);
    return upm(words.get(1), arguments).expect(0).out();
  }

  private String withOwnValue(String word) {
    if (word.endsWith(".yaml")) {
      return directory.resolve(word).toString();
    }
    return switch (word) {
      case "default/orders" -> lostNamespace + "/orders";
      case "BACKUP" -> backupAfterTarget;
      default -> word.startsWith("2026-") ? target.toString() : word;
    };
  }

  public Tool.Result upm(String command, String... arguments) {
    Tool.Result result = new Tool(cluster.namespace).runInProcess(command, arguments);
    System.out.printf(
        "upm %s %s%n%s%s", command, String.join(" ", arguments), result.err(), result.out());
    return result;
  }

  private void apply(String file) {
    try {
      cluster.apply(Files.readString(directory.resolve(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitFirstBackup() {
    cluster.await("the schedule exists", () -> !cluster.list("BackupSchedule").isEmpty());
    cluster.await(
        "the first backup",
        () -> cluster.is("BackupSchedule", "orders-backup", "LastBackupSucceeded"));
  }

  /** Returns the name of the backup's folder. */
  private String backUp() {
    Tool.Result result = upm("backup", "orders").expect(0);
    assertThat(result.err()).contains("backup s3://");
    return result.out().strip().replaceFirst("(?s).*/([^/]+)/$", "$1");
  }

  private void awaitOwner(String query, String result) {
    cluster.await("the owner is ready", () -> cluster.is("Database", "shop", "Ready"));
    cluster.awaitData(
        "the owner reads " + result,
        () -> sql("orders", "shop-owner-connection", query).equals(result));
  }

  private void write(String statement) {
    assertThat(sql("orders", "shop-owner-connection", statement)).isEmpty();
  }

  /** Runs a statement with the credentials of a connection Secret. */
  public String sql(String set, String secret, String statement) {
    Map<String, String> data =
        cluster
            .client
            .secrets()
            .inNamespace(cluster.namespace)
            .withName(secret)
            .require()
            .getData();
    UnaryOperator<String> value =
        key -> new String(Base64.getDecoder().decode(data.get(key)), StandardCharsets.UTF_8);
    return cluster
        .exec(
            set + "-0",
            engine,
            client(value.apply("username"), value.apply("password"), statement)
                .toArray(String[]::new))
        .strip();
  }
}
