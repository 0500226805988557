package io.upm.agent.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.agent.ReleasedFiles;
import io.upm.records.manifest.ManifestCheck;
import io.upm.records.manifest.ManifestCheck.Outcome;
import io.upm.spi.Password;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads every manifest in each release's bucket. The mover's {@code TestReadsReleasedObjects}
 * decodes their objects.
 */
class ReleasedManifestsTest {
  private static final EncryptionKey KEY =
      EncryptionKey.of(Password.of("AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="));
  private static final List<String> WITHOUT_MACS = List.of("0.1.0", "0.1.0-2", "0.2.0", "0.3.0");
  private static final JsonMapper JSON = new JsonMapper();

  @ParameterizedTest
  @MethodSource(ReleasedFiles.ALL)
  void eachIsReadWholeAndHasItsObjectsAndMac(ReleasedFiles release, @TempDir Path bucket)
      throws IOException {
    List<Path> all = release.unpack("bucket.zip", bucket);
    List<Path> files = all.stream().filter(file -> file.endsWith(BackupManifest.NAME)).toList();

    assertThat(files).isNotEmpty();
    for (Path file : files) {
      String key = bucket.relativize(file).toString();
      BackupManifest manifest = StoredManifests.read(key, Files.readAllBytes(file));

      var rewritten = JSON.readTree(StoredManifests.write(manifest));
      assertThat(rewritten.properties())
          .as(key)
          .containsAll(JSON.readTree(file.toFile()).properties());
      for (StoredObject object : manifest.objects()) {
        assertThat(locate(object, file, all)).hasSize(object.storedBytes());
      }
      if (key.contains("/encrypted/")) {
        assertThat(authenticate(key, manifest))
            .as(key)
            .isEqualTo(
                WITHOUT_MACS.contains(release.toString()) ? Outcome.UNSIGNED : Outcome.ORIGINAL);
      }
    }
  }

  /**
   * The files of a WAL archive have unique names, and are not in the folders of their manifests.
   */
  private static Path locate(StoredObject object, Path manifest, List<Path> all) {
    return manifest.toString().contains("_wal/")
        ? all.stream().filter(file -> file.endsWith(object.key())).findFirst().orElseThrow()
        : manifest.resolveSibling(object.key());
  }

  private static Outcome authenticate(String key, BackupManifest manifest) {
    String folder = "s3://backups/" + key.replace(BackupManifest.NAME, "");
    return ManifestCheck.of(
            folder, manifest, id -> Optional.of(KEY).filter(_ -> id.equals(KEY.id())))
        .outcome();
  }
}
