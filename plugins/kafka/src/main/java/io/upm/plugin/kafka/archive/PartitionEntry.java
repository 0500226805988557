package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.log.PartitionId;
import java.util.List;

/**
 * What a round or a backup has added to one partition's archive.
 *
 * @param from the extents cover the offsets from here to the position's end
 * @param restarts whether they replace all that was archived before
 * @param gapSince the partition's state between this time and the index's is lost; or {@link
 *     #NO_GAP}
 */
public record PartitionEntry(
    PartitionId id,
    ArchivePosition position,
    long from,
    boolean restarts,
    long gapSince,
    List<Extent> extents,
    List<Watermark> watermarks) {
  public static final long NO_GAP = Long.MAX_VALUE;

  /** Returns an entry that adds no records. */
  public static PartitionEntry unchanged(
      PartitionId id, ArchivePosition position, List<Watermark> watermarks) {
    return new PartitionEntry(
        id, position, position.end(), /* restarts= */ false, NO_GAP, List.of(), watermarks);
  }

  public PartitionEntry withExtents(List<Extent> uploaded) {
    return new PartitionEntry(id, position, from, restarts, gapSince, uploaded, watermarks);
  }
}
