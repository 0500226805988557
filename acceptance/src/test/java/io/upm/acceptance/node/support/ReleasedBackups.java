package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Restores the backups that a release has taken of one set, with nothing but its bucket and its
 * key. {@code hack/upm/record-release} wrote the records 1, 2 and 3 before the first backup. MySQL
 * and PostgreSQL then archived record 20.
 */
public final class ReleasedBackups {
  private static final Pattern NOTE = Pattern.compile("note-\\d+");
  private static final List<String> LOGGED = List.of("mysql", "postgresql");

  private final Release release;
  private final String set;
  private final String storeName;

  /**
   * @param set the set's name, which is a kind of {@code hack/upm/installed-release.sh}
   */
  public ReleasedBackups(Release release, String set) {
    this.release = release;
    this.set = set;
    this.storeName = set.equals("redis") || set.equals("opensearch") ? "s3" : "encrypted";
  }

  /** Returns this release and all later ones. */
  public static List<Release> since(String version) {
    return Release.all().stream().filter(release -> release.isAtLeast(version)).toList();
  }

  /**
   * Restores each full backup into a new set, and compares its records. The oldest one is restored
   * with all archived logs.
   *
   * @param count how many full backups the set has
   * @param reader prints the records of a restored set
   */
  public void assertEachRestores(int count, Path directory, BiFunction<Tool, String, String> reader)
      throws IOException {
    String namespace = "acceptance-released-%s-%s".formatted(set, release).replace('.', '-');
    try (Cluster cluster = Cluster.inNamespace(namespace);
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory)) {
      release.copyBucketTo(store.file("s3://" + HostStore.BUCKET, ""));
      declareStore(cluster, store);
      var upm = new Tool(cluster.namespace);
      List<String> backups = listFullBackups(upm);
      assertThat(backups).hasSize(count);

      for (int index = 0; index < count; index++) {
        String copy = "copy" + index;
        var arguments =
            new ArrayList<>(
                List.of(copy, "--from", "default/" + set, "--backup", backups.get(index)));
        if (index == 0 && LOGGED.contains(set)) {
          arguments.addAll(List.of("--until", "latest"));
        }
        upm.runInProcess("restore", arguments.toArray(String[]::new)).expect(0);

        assertThat(NOTE.matcher(reader.apply(upm, copy)).results().map(MatchResult::group))
            .as("the records of %s", backups.get(index))
            .containsExactlyInAnyOrderElementsOf(expectedRecords());
        upm.runInProcess("delete", copy, "--delete-volumes", "--yes").expect(0);
      }
    }
  }

  private List<String> expectedRecords() {
    IntStream ids = LOGGED.contains(set) ? IntStream.of(1, 2, 3, 20) : IntStream.of(1, 2, 3);
    return ids.mapToObj(id -> "note-" + id).toList();
  }

  private void declareStore(Cluster cluster, HostStore store) {
    boolean encrypts = storeName.equals("encrypted");
    cluster.apply(store.secret("s3-keys", encrypts ? Release.ENCRYPTION_KEY : ""));
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupStore
        metadata: {name: s3}
        spec:
          bucket: %s
          prefix: %s
          endpoint: "%s"
          encryption: %s
          requireAuthentication: %s
          secretRef: {name: s3-keys}
        """
            .formatted(
                HostStore.BUCKET,
                release.prefixOf(storeName),
                store.endpoint(),
                encrypts ? "AES256" : "none",
                encrypts && release.isAtLeast("0.4.0")));
  }

  private List<String> listFullBackups(Tool upm) throws IOException {
    JsonNode listed =
        new JsonMapper()
            .readTree(upm.runInProcess("backups", "default/" + set, "-o", "json").expect(0).out());
    return listed
        .findPath("backups")
        .valueStream()
        .filter(backup -> backup.path("content").asText().equals("full"))
        .map(backup -> backup.path("id").asText())
        .sorted()
        .toList();
  }
}
