package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.ClusterMetadata;
import io.upm.plugin.kafka.log.MetadataRecords;
import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.instance.Instance;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The metadata records with which a restored cluster begins. Kafka's API can set neither a stored
 * credential nor the next producer id, but its first controller applies all bootstrap records.
 */
public record BootstrapRecords(Instance instance) {
  private Path file() {
    return new NodeVolumes(instance).home().resolve("bootstrap.records");
  }

  /** Saves them for the case that this node bootstraps the cluster. */
  public void save(List<ApiMessage> records) throws IOException {
    MetadataRecords.write(records, file());
  }

  void delete() {
    FileWork.run("A volume can't be written to", () -> Files.deleteIfExists(file()));
  }

  /** Inserts them before the footer of the storage tool's snapshot. It is idempotent. */
  void addToNewCluster() {
    if (Files.notExists(file())) {
      return;
    }
    FileWork.run(
        "The restored users and ACLs can't be added to the metadata",
        () -> {
          Path metadata = new NodeVolumes(instance).metadata();
          // Later releases of Kafka 4 have the bootstrap records in their first snapshot.
          Path separate = metadata.resolve("bootstrap.checkpoint");
          Path snapshot =
              Files.exists(separate)
                  ? separate
                  : MetadataTail.snapshots(metadata.resolve(MetadataTail.PARTITION)).getFirst();
          var existing = new ClusterMetadata();
          existing.applyAll(snapshot);
          if (existing.view().signals().isEmpty()) {
            OwnerOnly.write(snapshot, withRecords(snapshot));
            Directories.flush(snapshot.resolveSibling(""));
          }
        });
  }

  private byte[] withRecords(Path snapshot) throws IOException {
    long footerPosition = 0;
    long footerOffset = 0;
    try (BatchCursor batches = BatchCursor.open(snapshot)) {
      while (batches.next()) {
        footerPosition = batches.position();
        footerOffset = batches.baseOffset();
      }
    }
    byte[] original = Files.readAllBytes(snapshot);
    var result = new ByteArrayOutputStream();
    result.write(original, 0, (int) footerPosition);
    var records = new ArrayList<ApiMessage>();
    try (BatchCursor batches = BatchCursor.open(file())) {
      while (batches.next()) {
        records.addAll(MetadataRecords.read(batches, EnumSet.allOf(MetadataRecordType.class)));
      }
    }
    long next = MetadataRecords.write(records, footerOffset, Channels.newChannel(result));
    // A batch starts with its offset, which its checksum doesn't cover.
    ByteBuffer.wrap(original).putLong((int) footerPosition, next);
    result.write(original, (int) footerPosition, original.length - (int) footerPosition);
    return result.toByteArray();
  }
}
