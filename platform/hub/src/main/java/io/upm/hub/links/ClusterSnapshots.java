package io.upm.hub.links;

import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.store.HubDatabase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the last known rows of linked clusters, so that they outlast a restart of the hub. */
record ClusterSnapshots(HubDatabase database) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterSnapshots.class);

  /** All replicas save, and the latest rows win. */
  void save(String clusterId, FleetCluster.Snapshot snapshot, Instant takenAt) {
    String content = compress(snapshot);
    long time = takenAt.toEpochMilli();
    database.change(handle -> {
      handle.execute(
          "DELETE FROM cluster_snapshots WHERE cluster_id = ? AND taken_at < ?", clusterId, time);
      if (handle
          .select("SELECT taken_at FROM cluster_snapshots WHERE cluster_id = ?", clusterId)
          .mapTo(Long.class)
          .findOne()
          .isEmpty()) {
        handle.execute(
            """
            INSERT INTO cluster_snapshots (cluster_id, taken_at, content)
            SELECT id, ?, ? FROM clusters WHERE id = ?
            """,
            time,
            content,
            clusterId);
      }
    });
  }

  /** Gives a cluster its stored rows, if it has any. */
  void restore(String clusterId, FleetCluster cluster) {
    record Stored(Instant takenAt, String content) {}
    database
        .read(handle ->
            handle
                .select("SELECT * FROM cluster_snapshots WHERE cluster_id = ?", clusterId)
                .map((row, _) ->
                    new Stored(
                        Instant.ofEpochMilli(row.getLong("taken_at")), row.getString("content")))
                .findOne())
        .ifPresent(stored -> {
          try {
            cluster.restore(expand(stored.content()), stored.takenAt());
          } catch (IOException | RuntimeException e) {
            LOG.warn(
                "The last rows of cluster {} can't be read. They return with its link: {}",
                cluster.name(),
                e.toString());
          }
        });
  }

  private static String compress(FleetCluster.Snapshot snapshot) {
    var bytes = new ByteArrayOutputStream();
    try (var output = new GZIPOutputStream(bytes)) {
      HubJson.MAPPER.writeValue(output, snapshot);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static FleetCluster.Snapshot expand(String content) throws IOException {
    try (var input =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(content)))) {
      return HubJson.MAPPER.readValue(input, FleetCluster.Snapshot.class);
    }
  }
}
