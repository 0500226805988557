package io.upm.plugin.kit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.Limits;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class BackupFrameTest {
  private static final EngineDescriptor ENGINE = engine("paper");
  private static final Instant NOW = Instant.parse("2026-11-22T10:15:00.700Z");
  private static final String FOLDER = "shop/a/20261122T101500Z-a-0/";
  private static final SourceParameters FIRST =
      new SourceParameters("s3://bucket/" + FOLDER, null, null);

  private final MemoryBucket bucket = new MemoryBucket();

  @Test
  void aBackupIsItsObjectsAndAManifestOfTheFirstFormat() {
    ActionResult result = make("none", backup -> put(backup, "two"));

    assertThat(result.values())
        .isEqualTo(Map.of("backup", FIRST.source(), "bytes", "20", "storedBytes", "6", "at", "7"));
    String second = "2026-11-22T10:15:00Z";
    assertThat(bucket.manifest(FOLDER))
        .contains(
            new BackupManifest(
                1,
                "paper",
                "1.0.0",
                "copy",
                "shop",
                "a",
                "a-0",
                second,
                second,
                Map.of("at", "7"),
                Encoding.Compression.ZSTD,
                "",
                List.of(
                    new StoredObject("one", 3, "a", 10, "b"),
                    new StoredObject("two", 3, "a", 10, "b"))));
    assertThat(new VerifyBackup(ENGINE).run(FIRST, bucket).values()).containsEntry("bytes", "20");
    assertThat(bucket.read).containsExactly(FOLDER + "one", FOLDER + "two");
  }

  @Test
  void anotherOneOfTheSameSecondGetsTheNext() {
    make();

    assertThat(make().values()).containsEntry("backup", "s3://bucket/shop/a/20261122T101501Z-a-0/");
  }

  @Test
  void oneThatFailsLeavesNothing() {
    assertThatThrownBy(() ->
            make(
                "none",
                backup -> {
                  throw PluginException.user("the server is gone");
                }))
        .hasMessage("the server is gone");
    bucket.losesAnswers = true;
    assertThatThrownBy(this::make).hasMessage("no answer");

    assertThat(bucket.keys).isEmpty();
  }

  @Test
  void oneThatIsRemovedInPartIsNotTakenForABackup() {
    bucket.losesAnswers = true;
    bucket.removable = 1;

    assertThatThrownBy(() -> make("none", backup -> backup.pack("data", Path.of("/any"), _ -> {})))
        .hasMessage("no answer");

    assertThat(bucket.manifest(FOLDER)).isEmpty();
  }

  @Test
  void whatInterruptedUploadsOfTheUnitLeftIsRemoved() {
    bucket.uploads.add("shop/a/20261120T000000Z-a-0/one");
    bucket.uploads.add("shop/a/20261120T000000Z-a-1/one");
    bucket.keys.add("shop/a/20261119T000000Z-a-0/one");

    make();

    assertThat(bucket.uploads).containsExactly("shop/a/20261120T000000Z-a-1/one");
    assertThat(bucket.keys).containsExactly(FOLDER + "manifest.json", FOLDER + "one");
  }

  @Test
  void backupIsReadWithAPreviousKeyOfTheSecret() {
    String previous = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    bucket.secrets.put(Place.ENCRYPTION_KEY, previous);
    make("AES256", backup -> {});
    bucket.secrets.put(Place.ENCRYPTION_KEY, previous.replace("AAEC", "BBEC"));
    assertThatThrownBy(() -> FoundBackup.find(FIRST, ENGINE, bucket))
        .hasMessageContaining("encryptionKey.1");

    bucket.secrets.put("encryptionKey.7", previous);
    FoundBackup found = FoundBackup.find(FIRST, ENGINE, bucket);
    assertThat(found.key().orElseThrow().id()).isEqualTo(found.manifest().keyId());
  }

  @Test
  void whatCanNotBeReadIsRefusedWithOneMessage() {
    assertThatThrownBy(() -> FoundBackup.find(FIRST, ENGINE, bucket))
        .hasMessageEndingWith("a complete backup, which has an object manifest.json");
    bucket.secrets.put(Place.ENCRYPTION_KEY, "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=");
    make("AES256", backup -> {});

    assertThatThrownBy(() -> FoundBackup.find(FIRST, engine("stone"), bucket))
        .hasMessageEndingWith("a backup of stone; that is a copy of paper");
    FoundBackup found = FoundBackup.find(FIRST, ENGINE, bucket);
    assertThatThrownBy(() -> found.getFile("two", Path.of("/any/file"), bytes -> {}))
        .hasMessageContaining("a backup with an object two");
    bucket.secrets.clear();
    assertThatThrownBy(() -> FoundBackup.find(FIRST, ENGINE, bucket))
        .hasMessageEndingWith("encryptionKey of the Secret is missing");
  }

  @Test
  void nothingIsDiscardedButOneBackupThatNoneGoesOnFrom() {
    make();
    var discard = new DiscardBackup("one"::equals);

    assertThatThrownBy(() -> discard.run(new SourceParameters("s3://bucket/", null, null), bucket))
        .hasMessageContaining(
            "the location of a single backup, but it also contains the object shop/a/");
    var chained = new DiscardBackup("one"::equals, (place, store) -> Optional.of(place.parent()));
    assertThatThrownBy(() -> chained.run(FIRST, bucket))
        .hasMessageContaining("depends on this backup");
    assertThat(bucket.keys).hasSize(2);

    assertThat(discard.run(FIRST, bucket).message()).endsWith("was deleted");
    assertThat(bucket.keys).isEmpty();
    assertThat(discard.run(FIRST, bucket).message()).endsWith("no longer exists");
  }

  @Test
  void doubledSlashesNameTheSamePlace() {
    assertThat(make("s3://bucket//a//", "none", backup -> {}).values())
        .containsEntry("backup", "s3://bucket/a/" + FOLDER);

    var doubled = new SourceParameters("s3://bucket//a//" + FOLDER, null, null);
    assertThat(FoundBackup.find(doubled, ENGINE, bucket).place().prefix()).isEqualTo("a/" + FOLDER);
  }

  @Test
  void backupsThatAreStoredBelowDoubledSlashesStayUsable() {
    make();
    String old = "/a//" + FOLDER;
    bucket.keys.add(old + "one");
    bucket.publish(old, bucket.manifest(FOLDER).orElseThrow());
    var source = new SourceParameters("s3://bucket/" + old, null, null);

    new VerifyBackup(ENGINE).run(source, bucket);
    assertThat(bucket.read).containsExactly(old + "one");
    assertThat(make("s3://bucket//a//", "none", backup -> {}).values())
        .as("it is beside those that it may continue from")
        .containsEntry("backup", "s3://bucket//a//shop/a/20261122T101501Z-a-0/");

    new DiscardBackup("one"::equals).run(source, bucket);
    assertThat(bucket.list(old)).isEmpty();
  }

  private ActionResult make() {
    return make("none", backup -> {});
  }

  private ActionResult make(String encryption, Consumer<NewBackup> more) {
    return make("s3://bucket", encryption, more);
  }

  private ActionResult make(String destination, String encryption, Consumer<NewBackup> more) {
    return new BackupAction<>(ENGINE, "copy", BackupParameters.class, InstantSource.fixed(NOW)) {
      @Override
      public ActionResult run(BackupParameters wanted, ActionContext context) {
        try (NewBackup backup = begin(wanted, context)) {
          put(backup, "one");
          more.accept(backup);
          backup.publish(Map.of("at", "7"));
          return backup.result(Map.of("at", "7"));
        }
      }
    }.run(new BackupParameters(destination, null, null, null, encryption), bucket);
  }

  private static void put(NewBackup backup, String name) {
    backup.pack(name, Path.of("/any"), bytes -> {});
  }

  private static EngineDescriptor engine(String name) {
    return new EngineDescriptor(
        name, name, List.of(), List.of(), List.of(), List.of(), List.of(), 1, Limits.NONE);
  }
}
