package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The store that a release's hub has written, in its folder of {@code acceptance/released}. */
public record ReleasedStore(Path release) {
  /** The source of arguments for a test that runs with each release. */
  public static final String ALL = "io.upm.hub.ReleasedStore#all";

  static final String PASSWORD = "password-of-the-fixtures";

  static List<ReleasedStore> all() throws IOException {
    try (var releases = Files.list(Path.of("../../acceptance/released"))) {
      return releases
          .filter(release -> Files.exists(release.resolve("hub.zip")))
          .sorted()
          .map(ReleasedStore::new)
          .toList();
    }
  }

  /** Copies the files of the hub's volume into a folder. */
  TestStore copyTo(Path folder) throws IOException {
    try (var zip = FileSystems.newFileSystem(release.resolve("hub.zip"));
        var files = Files.list(zip.getPath("/"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, folder.resolve(file.getFileName().toString()));
      }
    }
    assertThat(folder.resolve(HubDatabase.FILE_NAME)).isNotEmptyFile();
    return TestStore.useSqlite(folder);
  }

  /** Opens a copy, which runs the migrations. */
  public HubDatabase openIn(Path folder) throws IOException {
    return copyTo(folder).open(new ChangeFeed());
  }

  /** Returns what {@code upm hub backup} has written. */
  byte[] backup() throws IOException {
    return Files.readAllBytes(release.resolve("hub-backup.db.gz"));
  }

  /** Returns the digest that the release's API has shown for the plan of ticket 1. */
  public String ticketDigest() throws IOException {
    return Files.readString(release.resolve("ticket-digest.txt")).strip();
  }

  @Override
  public String toString() {
    return release.getFileName().toString();
  }
}
