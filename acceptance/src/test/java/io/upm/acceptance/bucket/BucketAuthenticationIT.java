package io.upm.acceptance.bucket;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.acceptance.node.support.Release;
import io.upm.acceptance.node.support.ReleasedBackups;
import io.upm.agent.process.LimitedProcessRunner;
import io.upm.agent.store.Mover;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.bucket.BackupCatalog;
import io.upm.operations.bucket.BucketReader;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.MysqlDiscardBackup;
import io.upm.plugin.mysql.backup.pitr.PointInTimePlan;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.WalArchive;
import io.upm.plugin.postgresql.backup.DiscardBase;
import io.upm.records.standby.SetHistory;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.S3Server;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the same bucket as a plugin and as the tool, with the real mover and a real S3 server. */
@Tag("side-by-side")
class BucketAuthenticationIT {
  private static final String KEY = Release.ENCRYPTION_KEY;
  private static final String BUCKET = "s3://backups/";
  private static final String OTHER_BACKUP = "/shop/carts/20261101T020000Z-carts-0/";
  private static final Path MOVER = Path.of("target/mover").toAbsolutePath();
  private static final JsonMapper JSON = new JsonMapper();

  private final Map<String, String> secret = new HashMap<>(S3Server.KEYS);
  private final List<String> log = new ArrayList<>();
  private final Mover mover = new Mover(MOVER);

  @TempDir private Path directory;
  private S3Server server;

  @BeforeAll
  static void buildMover() throws Exception {
    Process go =
        new ProcessBuilder("go", "build", "-C", "../agent/mover", "-o", MOVER.toString(), ".")
            .redirectErrorStream(true)
            .start();
    List<String> output = go.inputReader().lines().toList();
    assertThat(go.waitFor()).as("%s", output).isZero();
  }

  @BeforeEach
  void start() {
    server = new S3Server(directory);
    secret.put(Place.ENCRYPTION_KEY, KEY);
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  static List<Release> releasesWithContinuousArchives() {
    return ReleasedBackups.since("0.3.0");
  }

  @ParameterizedTest
  @MethodSource("releasesWithContinuousArchives")
  void aReleasedBucketIsListedAndRead(Release release) throws IOException {
    String prefix = upload(release);
    StoredSet postgres = list(prefix, "postgresql");
    StoredSet mysql = list(prefix, "mysql");
    for (StoredSet set : List.of(postgres, mysql)) {
      assertThat(set.skipped()).isEmpty();
      assertThat(set.backups()).allMatch(one -> one.authenticated() == release.isAtLeast("0.4.0"));
      assertThat(RecoveryWindow.of(set).orElseThrow().describe()).contains("any time from");
    }
    assertThat(RecoveryWindow.of(postgres).orElseThrow().describe()).doesNotContain("except");

    FoundBackup base =
        FoundBackup.find(source(oldestFull(postgres)), PostgresEngine.DESCRIPTOR, context());
    assertThat(read(base)).contains("PG_VERSION");
    BasePoint point = BasePoint.of(base.manifest().position());
    var wal = new WalArchive(base.place().parent(), point.generation(), base.store());
    assertThat(read(wal.file(wal.replayPath(point).lastName(), context()))).hasSize(16 << 20);

    FoundBackup full = find(oldestFull(mysql));
    var history = SetHistory.alone(full.place().parent().toString());
    var latest = PointInTimePlan.findLatest(full, history).orElseThrow();
    assertThat(PointInTimePlan.find(full, history, latest, "latest", context()).bytes())
        .isPositive();
  }

  @Test
  void aChangedManifestIsRefusedUntilItIsPutBack() throws IOException {
    String backup = backUp("AES256");
    copy(server.file(backup, ""), BUCKET + "saved/");
    editPosition(backup, position -> position.put(BackupDescriptor.DEFINITION, "{}"));
    assertRefused("new", backup, "it was changed");

    copy(server.file(BUCKET, "saved"), backup);
    assertAuthenticated("new", backup);
  }

  @Test
  void aNewBackupCannotPassForAnOldOne() throws IOException {
    String backup = backUp("AES256");
    editPosition(
        backup,
        position ->
            position.put(
                BackupManifest.MAC,
                position
                    .path(BackupManifest.MAC)
                    .asText()
                    .replaceFirst(" \\w+", " " + "0".repeat(16))));
    assertRefused("new", backup, "fails authentication");

    editPosition(backup, position -> position.remove(BackupManifest.MAC));
    assertRefused("new", backup, "fails authentication");
  }

  @Test
  void aPlainSubstituteIsRefusedIfABackupObjectExistsAndReportedOtherwise() throws IOException {
    String backup = backUp("AES256");
    copy(server.file(backUp("plain", "none"), ""), backup);

    assertThat(find(backup).isAuthenticated()).isFalse();
    assertThat(log)
        .singleElement()
        .asString()
        .contains(backup, "neither encrypted nor authenticated");
    secret.put(BackupDescriptor.AUTHENTICATED_SOURCE, "true");
    assertThatThrownBy(() -> find(backup)).hasMessageContaining("fails authentication");
  }

  @Test
  void aStoreCanBeCopiedButABackupCannotReplaceAnother() throws IOException {
    String backup = backUp("AES256");
    copy(server.file(BUCKET, "new"), BUCKET + "offsite/copy/");
    assertAuthenticated("offsite/copy", backup.replace("/new/", "/offsite/copy/"));

    copy(server.file(backup, ""), BUCKET + "new" + OTHER_BACKUP);
    assertRefused(
        "new", BUCKET + "new" + OTHER_BACKUP, "ends with " + backup.replace(BUCKET + "new", ""));
  }

  @Test
  void aPreviousKeyAuthenticatesItsBackups() throws IOException {
    String before = backUp("AES256");
    secret.put(Place.ENCRYPTION_KEY, KEY.replace("AAEC", "BBEC"));
    String after = backUp("AES256");
    assertThat(list("new", "carts").backups())
        .extracting(StoredBackup::authenticated)
        .containsExactly(false, true);
    secret.put(BackupManifest.REQUIRE_AUTHENTICATION, "true");
    assertRefused("new", before, "encryptionKey.1");

    secret.put("encryptionKey.1", KEY + "\n");
    assertAuthenticated("new", before);
    assertAuthenticated("new", after);
  }

  @Test
  void requireAuthenticationRefusesOldBackupsButLetsThemExpire() throws IOException {
    String prefix = upload(new Release("0.3.0"));
    String old = fullBackups(list(prefix, "mysql")).getLast();
    String base = oldestFull(list(prefix, "postgresql"));
    String plain = backUp("plain", "none");
    secret.put(BackupManifest.REQUIRE_AUTHENTICATION, "true");

    assertRefused(prefix, old, "spec.requireAuthentication");
    assertRefused("plain", plain, "spec.requireAuthentication");
    assertThatThrownBy(() -> backUp("none")).hasMessageContaining("spec.requireAuthentication");
    for (String backup : List.of(old, plain)) {
      assertThat(
              new MysqlDiscardBackup(InstantSource.system())
                  .run(source(backup), context())
                  .message())
          .endsWith("was deleted");
    }
    assertThat(new DiscardBase(InstantSource.system()).run(source(base), context()).message())
        .contains("was deleted");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "null", "[]", "{\"format\": 1, \"eng", "{\"position\": {\"upm:mac\": null}}"})
  void aDamagedManifestGetsOneMessage(String content) throws IOException {
    String backup = backUp("AES256");
    Files.delete(server.file(backup, BackupManifest.NAME));
    Files.writeString(server.file(backup, BackupManifest.NAME), content);

    assertRefused("new", backup, "is damaged");
  }

  private void assertRefused(String prefix, String backup, String reason) {
    assertThatThrownBy(() -> read(find(backup)))
        .isInstanceOfSatisfying(
            PluginException.class,
            refusal -> assertThat(refusal.kind()).isEqualTo(PluginException.Kind.USER))
        .hasMessageContaining(reason);
    StoredSet set = list(prefix, backup.replaceFirst(".*/([^/]+)/[^/]+/$", "$1"));
    assertThat(set.backups()).noneMatch(one -> one.location().equals(backup));
    assertThat(set.skipped())
        .filteredOn(one -> one.location().equals(backup))
        .singleElement()
        .asString()
        .contains(reason);
  }

  private void assertAuthenticated(String prefix, String backup) throws IOException {
    FoundBackup found = find(backup).requireAuthenticated();
    assertThat(read(found)).isEqualTo("rows");
    assertThat(found.manifest().position()).containsOnlyKeys("note");
    assertThat(list(prefix, "carts").backups())
        .anyMatch(one -> one.location().equals(backup) && one.authenticated());
    assertThat(log).isEmpty();
  }

  /** Returns the prefix of the release's encrypted store. */
  private String upload(Release release) throws IOException {
    release.copyBucketTo(server.file(BUCKET, ""));
    return release.prefixOf("encrypted");
  }

  private static List<String> fullBackups(StoredSet set) {
    return set.backups().stream()
        .filter(one -> one.content() == StoredBackup.Content.FULL)
        .map(StoredBackup::location)
        .sorted()
        .toList();
  }

  private static String oldestFull(StoredSet set) {
    return fullBackups(set).getFirst();
  }

  private String backUp(String encryption) throws IOException {
    return backUp("new", encryption);
  }

  private String backUp(String prefix, String encryption) throws IOException {
    Path rows = Files.writeString(directory.resolve("rows"), "rows");
    var action =
        new BackupAction<>(
            MysqlEngine.DESCRIPTOR,
            "logical-backup",
            BackupParameters.class,
            InstantSource.system()) {
          @Override
          public ActionResult run(BackupParameters wanted, ActionContext context) {
            try (NewBackup backup = begin(wanted, context)) {
              backup.putFile("data.sql", rows);
              backup.publish(Map.of("note", "订单\n\"1\""));
              return backup.result(Map.of());
            }
          }
        };
    Map<String, String> values =
        action
            .run(
                new BackupParameters(BUCKET + prefix, endpoint(), null, null, encryption),
                context())
            .values();
    if (encryption.equals("AES256")) {
      assertThat(values).containsEntry(BackupDescriptor.AUTHENTICATED, "true");
    }
    return requireNonNull(values.get(BackupDescriptor.LOCATION));
  }

  private FoundBackup find(String location) {
    return FoundBackup.find(source(location), MysqlEngine.DESCRIPTOR, context());
  }

  private String read(FoundBackup backup) throws IOException {
    Path file = Files.createTempDirectory(directory, "read").resolve("file");
    backup.getFile(backup.manifest().objects().getFirst().key(), file, _ -> {});
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  private StoredSet list(String prefix, String set) {
    boolean required = secret.containsKey(BackupManifest.REQUIRE_AUTHENTICATION);
    var store =
        JSON.convertValue(
            Map.of("bucket", S3Server.BUCKET, "requireAuthentication", required),
            BackupStoreSpec.class);
    try (var bucket = new BucketReader(store, endpoint(), secret)) {
      return new BackupCatalog(bucket, prefix + "/", new PrintWriter(Writer.nullWriter()))
          .read(set)
          .getFirst();
    }
  }

  private void editPosition(String backup, Consumer<ObjectNode> edit) throws IOException {
    Path file = server.file(backup, BackupManifest.NAME);
    var manifest = JSON.readTree(file.toFile());
    edit.accept(manifest.withObjectProperty("position"));
    // The server keeps the old checksum in the file's attributes.
    Files.delete(file);
    JSON.writeValue(file.toFile(), manifest);
  }

  private void copy(Path from, String location) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = server.file(location, from.relativize(file).toString());
        Files.createDirectories(requireNonNull(target.getParent()));
        Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private SourceParameters source(String location) {
    return new SourceParameters(location, endpoint(), null);
  }

  private String endpoint() {
    return "http://127.0.0.1:" + server.port();
  }

  private ActionContext context() {
    var instance =
        new Instance(
            new Instance.Identity("shop", "carts", "carts-0", 0, "host"),
            EngineVersion.parse("8.4.2"),
            /* mode= */ "",
            Limits.NONE,
            new Layout(directory, directory, directory, Map.of()),
            Map.of(),
            Map.of(),
            List.of());
    return new BenchContext(instance, Map.of(), new LimitedProcessRunner()) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.ofNullable(secret.get(key)).map(Password::of);
      }

      @Override
      public ObjectStore store(StoreLocation location) {
        return mover.at(location);
      }

      @Override
      public void log(String line) {
        log.add(line);
      }
    };
  }
}
