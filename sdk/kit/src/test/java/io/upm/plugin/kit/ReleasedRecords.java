package io.upm.plugin.kit;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.store.BackupManifest;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The records that a release has written, in its folder of {@code acceptance/released}. */
public record ReleasedRecords(Path release) {
  /** Returns this release and all later ones. */
  public static List<ReleasedRecords> since(String version) throws IOException {
    try (var releases = Files.list(Path.of("../../acceptance/released"))) {
      return releases
          .filter(release -> Files.exists(release.resolve("bucket.zip")))
          .sorted()
          .map(ReleasedRecords::new)
          .dropWhile(release -> !release.toString().equals(version))
          .toList();
    }
  }

  /** Returns a bucket with the manifests of a zip, and with their key in its Secret. */
  public MemoryBucket manifestsOf(String name) throws IOException {
    var bucket = MemoryBucket.withEncryptionKey("AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=");
    var json = new JsonMapper();
    try (var zip = FileSystems.newFileSystem(release.resolve(name));
        var files = Files.walk(zip.getPath(""))) {
      for (Path file : files.filter(one -> one.endsWith(BackupManifest.NAME)).toList()) {
        bucket.publish(
            file.getParent() + "/", json.readValue(Files.readAllBytes(file), BackupManifest.class));
      }
    }
    return bucket;
  }

  /** Returns a folder of the encrypted store, such as {@code default/postgresql}. */
  public Place folder(String path) {
    return new Place("backups", "upm-%s/encrypted/%s/".formatted(this, path));
  }

  @Override
  public String toString() {
    return release.getFileName().toString();
  }
}
