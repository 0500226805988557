package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.archive.Extent.DataObject;
import io.upm.plugin.kafka.log.LogSlice;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Encoding.Compression;
import io.upm.spi.store.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/**
 * Uploads slices of segments into one folder. A busy partition gets objects of its own, and the
 * others share theirs, so the number of requests doesn't depend on the number of partitions. The
 * mover reads the files, so no record passes through the agent. Within a partition, the objects'
 * keys are in the order of the offsets.
 */
public final class SliceUpload {
  private static final long MIN_EXCLUSIVE_BYTES = 4L << 20;
  private static final long MAX_SHARED_BYTES = 64L << 20;
  private static final int MAX_SLICES = 2000;

  private final ArchiveFolder folder;
  private final Place place;
  private final WantedEncoding encoding;
  private int objectCount;

  private record Piece(PartitionId partition, LogSlice slice) {}

  private record PlannedObject(int number, boolean isExclusive, List<Piece> pieces) {}

  public SliceUpload(ArchiveFolder folder, Place place, WantedEncoding encoding) {
    this.folder = folder;
    this.place = place;
    this.encoding = encoding;
  }

  /** A large object takes twice a small one's memory, because its parts are transferred at once. */
  public static int parallelismOf(Instance instance) {
    return Math.max(2, ParallelTransfers.parallelismOf(instance) / 2);
  }

  /**
   * Returns each partition's extents.
   *
   * @param progress receives the size of each object that is complete
   */
  public Map<PartitionId, List<Extent>> upload(
      Map<PartitionId, List<LogSlice>> slices, LongConsumer progress) {
    List<PlannedObject> planned = plan(slices);
    var extents = new HashMap<PartitionId, List<Extent>>();
    int parallelism = parallelismOf(folder.context().instance());
    try (var transfers = new ParallelTransfers<>(planned.iterator(), parallelism, this::upload)) {
      for (PlannedObject object : planned) {
        DataObject stored = transfers.next();
        long position = 0;
        for (Piece piece : object.pieces()) {
          LogSlice slice = piece.slice();
          extents
              .computeIfAbsent(piece.partition(), _ -> new ArrayList<>())
              .add(new Extent(stored, position, slice.bytes().length(), slice.from(), slice.to()));
          position += slice.bytes().length();
        }
        progress.accept(position);
      }
    }
    return extents;
  }

  private List<PlannedObject> plan(Map<PartitionId, List<LogSlice>> slices) {
    var planned = new ArrayList<PlannedObject>();
    var shared = new ArrayList<Piece>();
    slices.forEach((partition, own) -> {
      List<Piece> pieces = own.stream().map(slice -> new Piece(partition, slice)).toList();
      // A restore reads the metadata before it knows which partitions it needs.
      if (partition.equals(PartitionId.METADATA)
          || sum(pieces, slice -> slice.bytes().length()) >= MIN_EXCLUSIVE_BYTES) {
        split(pieces, LogSlice.MAX_BYTES)
            .forEach(group ->
                planned.add(new PlannedObject(objectCount++, /* isExclusive= */ true, group)));
      } else {
        shared.addAll(pieces);
      }
    });
    split(shared, MAX_SHARED_BYTES)
        .forEach(group ->
            planned.add(new PlannedObject(objectCount++, /* isExclusive= */ false, group)));
    return planned;
  }

  private static List<List<Piece>> split(List<Piece> pieces, long maxBytes) {
    var groups = new ArrayList<List<Piece>>();
    long bytes = 0;
    for (Piece piece : pieces) {
      bytes += piece.slice().bytes().length();
      if (groups.isEmpty() || bytes > maxBytes || groups.getLast().size() == MAX_SLICES) {
        groups.add(new ArrayList<>());
        bytes = piece.slice().bytes().length();
      }
      groups.getLast().add(piece);
    }
    return groups;
  }

  private static long sum(List<Piece> pieces, ToLongFunction<LogSlice> size) {
    return pieces.stream().map(Piece::slice).mapToLong(size).sum();
  }

  private DataObject upload(PlannedObject object) {
    List<Piece> pieces = object.pieces();
    boolean isCompressed =
        2 * sum(pieces, LogSlice::compressedBytes) > sum(pieces, slice -> slice.bytes().length());
    Compression compression = isCompressed ? Compression.NONE : encoding.compression();
    String key = place.prefix() + String.format(Locale.ROOT, "%08d", object.number());
    String name = key.substring(folder.root().prefix().length());
    StoredObject stored =
        folder
            .store()
            .withFastChecksums()
            .putRanges(
                key,
                new Encoding(compression, encoding.key(), name),
                pieces.stream().map(piece -> piece.slice().bytes()).toList(),
                _ -> {});
    return new DataObject(stored.at(name), compression, object.isExclusive());
  }
}
