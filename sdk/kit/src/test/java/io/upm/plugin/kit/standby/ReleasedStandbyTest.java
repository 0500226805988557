package io.upm.plugin.kit.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.KitInstances;
import io.upm.plugin.kit.ReleasedRecords;
import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.ownership.OwnershipAccess;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads what each release's pair has stored after its source has handed over to its standby. */
class ReleasedStandbyTest {
  private static final String OLD_SOURCE = "default/postgresql";
  private static final String NEW_SOURCE = "standby/postgresql";

  static List<ReleasedRecords> releases() throws IOException {
    return ReleasedRecords.since("0.3.0");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theRecordsNameTheNewSource(ReleasedRecords release) throws IOException {
    MemoryBucket bucket = release.manifestsOf("standby.zip");
    var oldSource = new StandbyRecords(release.folder(OLD_SOURCE), bucket);
    var newSource = new StandbyRecords(release.folder(NEW_SOURCE), bucket);

    assertThat(decode(release, bucket, oldSource.list().claims(), StandbyManifests::decodeClaim))
        .filteredOn(PrimaryClaim::isHandover)
        .singleElement()
        .matches(claim -> claim.epoch() == 1 && claim.names(newSource.records().set().toString()));
    assertThat(
            decode(
                release,
                bucket,
                List.of(oldSource.records().reportFolder()),
                StandbyManifests::decodeReport))
        .singleElement()
        .satisfies(report -> assertThat(report.ca().orElseThrow()).contains("BEGIN CERTIFICATE"));
    assertThat(
            decode(
                release, bucket, newSource.list().heartbeats(), StandbyManifests::decodeHeartbeat))
        .extracting(StandbyHeartbeat::set)
        .containsExactly(oldSource.records().set().toString());
    assertThat(
            decode(
                release,
                bucket,
                newSource.list().registrations(),
                OwnershipAccess::siteOfRegistration))
        .allSatisfy(site -> assertThat(site).isNotEmpty());
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theVolumesKnowTheirRoles(ReleasedRecords release, @TempDir Path folder) throws IOException {
    StandbyState oldSource = readState(release, OLD_SOURCE, folder);
    StandbyState newSource = readState(release, NEW_SOURCE, folder);

    assertThat(oldSource.role()).isEqualTo(Role.FOLLOWING);
    assertThat(oldSource.peer().map(StandbySettings::source).orElseThrow()).contains(NEW_SOURCE);
    assertThat(newSource.role()).isEqualTo(Role.SOURCE);
    assertThat(newSource.epoch()).isEqualTo(1);
  }

  private static <T> List<T> decode(
      ReleasedRecords release,
      MemoryBucket bucket,
      List<Place> folders,
      Function<BackupManifest, T> decoder) {
    var records = new ArrayList<T>();
    for (Place folder : folders) {
      BackupManifest manifest = bucket.manifest(folder.prefix()).orElseThrow();
      assertThat(FolderRecords.isAuthentic(folder, manifest, bucket))
          .as("whether %s is authentic", folder)
          .isEqualTo(!release.toString().equals("0.3.0"));
      records.add(decoder.apply(manifest));
    }
    return records;
  }

  private static StandbyState readState(ReleasedRecords release, String set, Path folder)
      throws IOException {
    Path volume = Files.createTempDirectory(folder, "volume");
    try (var zip = FileSystems.newFileSystem(release.release().resolve("agents.zip"))) {
      Files.copy(zip.getPath(set + "-0/standby.properties"), volume.resolve("standby.properties"));
    }
    Instance instance = KitInstances.onVolume(volume);
    return new StandbyStateFile().read(instance).orElseThrow();
  }
}
