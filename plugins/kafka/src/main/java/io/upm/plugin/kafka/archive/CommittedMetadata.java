package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.instance.Instance;

/** Reads a broker's metadata log for one action. */
public final class CommittedMetadata {
  private CommittedMetadata() {}

  /** Returns all that is committed now. */
  public static MetadataTail read(KafkaConnection wire, Instance instance) {
    PartitionState.awaitMetadata(wire);
    var metadata = new MetadataTail(new NodeVolumes(instance).metadata());
    FileWork.run(
        "The metadata log can't be read",
        () -> metadata.advanceTo(PartitionState.appliedMetadata(wire)));
    return metadata;
  }
}
