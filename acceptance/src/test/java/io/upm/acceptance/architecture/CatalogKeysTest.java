package io.upm.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Only the codecs know how the backup catalog, the recovery window and the standby exchange are
 * stored.
 */
class CatalogKeysTest {
  @Test
  void eachStoredKeyIsSpelledOnce() throws IOException {
    assertThat(
            filesWith(
                "\"(recoverableFrom|completeUntil|incompleteSince|gaps|_wal/?|0{8}T0{6}Z-logs)\""))
        .map(CatalogKeysTest::name)
        .containsExactly("CatalogKeys");
    // The link between clusters depends on no module but the API.
    assertThat(filesWith("\"recoverableUntil\""))
        .map(CatalogKeysTest::name)
        .containsExactlyInAnyOrder("CatalogKeys", "ObjectFacts");
  }

  @Test
  void theHostReadsTheKeysOnlyInItsCodec() throws IOException {
    Path plugins = EngineNamesTest.repository().resolve("plugins");
    Path kit = EngineNamesTest.repository().resolve("sdk/kit");
    assertThat(
            filesWith(
                "CatalogKeys\\.(?!LOG_HEAD|ARCHIVE_SUFFIX)[A-Z]|BackupDescriptor\\.LOG_|\"life\""))
        .filteredOn(file -> !file.startsWith(plugins) && !file.startsWith(kit))
        .map(CatalogKeysTest::name)
        .containsExactlyInAnyOrder("CatalogKeys", "CatalogCodec", "ArchiveListing");
  }

  @Test
  void onlyTheCodecsTouchAPrimarysReport() throws IOException {
    assertThat(filesWith("\\.(LAST_)?RESTORABLE_UNTIL|estorableUntil\""))
        .map(CatalogKeysTest::name)
        .containsExactlyInAnyOrder(
            "Health",
            "ConditionTypes",
            "ArchiveReportCodec",
            "EngineReport",
            "UnitStatusMigration");
  }

  @Test
  void onlyItsCodecKnowsTheKeysOfTheStandbyProtocol() throws IOException {
    assertThat(filesWith("StandbyProtocol\\.(?!\\w+_ACTION)[A-Z]|\"(standbyEpoch|claimEpoch)\""))
        .map(CatalogKeysTest::name)
        .containsExactly("StandbyCodec");
  }

  private static List<Path> filesWith(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    var found = new ArrayList<Path>();
    for (Path file : SourceFilesTest.sources("src/main/java")) {
      if (pattern.matcher(Files.readString(file)).find()) {
        found.add(file);
      }
    }
    return found;
  }

  private static String name(Path file) {
    return file.getFileName().toString().replace(".java", "");
  }
}
