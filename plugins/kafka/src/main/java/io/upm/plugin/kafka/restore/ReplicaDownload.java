package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.SliceUpload;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.restore.ArchiveReplay.Download;
import io.upm.plugin.kafka.restore.ArchiveReplay.Part;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext.Progress;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Downloads a broker's replicas into the volumes that have the most space for them. */
record ReplicaDownload(ArchiveFolder folder, ArchiveReplay replay, StagedImport staged) {
  /** A volume keeps a tenth free, up to this much, for the broker and for objects in transit. */
  private static final long MAX_RESERVE_BYTES = 10L << 30;

  private record Downloaded(Download download, Path file) {}

  Map<PartitionId, StagedLog> run(Set<PartitionId> partitions) throws IOException {
    var sizes = new HashMap<PartitionId, Long>();
    partitions.forEach(id -> sizes.put(id, 0L));
    replay
        .downloads(partitions)
        .flatMap(one -> one.parts().stream())
        .forEach(part -> sizes.merge(part.partition(), part.extent().length(), Long::sum));
    Map<PartitionId, StagedLog> logs = allocate(sizes);
    long total = sizes.values().stream().mapToLong(size -> size).sum();
    long done = 0;
    int parallelism = SliceUpload.parallelismOf(staged.instance());
    try (var transfers =
        new ParallelTransfers<>(
            replay.downloads(partitions).iterator(), parallelism, one -> fetch(one, logs))) {
      while (transfers.hasNext()) {
        folder.context().progress(new Progress(done, total, "downloading"));
        Downloaded object = transfers.next();
        for (Part part : object.download().parts()) {
          Objects.requireNonNull(logs.get(part.partition())).append(object.file(), part.extent());
          done += part.extent().length();
        }
        Files.deleteIfExists(object.file());
      }
    }
    return logs;
  }

  private Downloaded fetch(Download download, Map<PartitionId, StagedLog> logs) {
    StagedLog first = Objects.requireNonNull(logs.get(download.parts().getFirst().partition()));
    Path file = first.directory().resolveSibling("object-" + UUID.randomUUID());
    folder.download(download.object(), download.key(), file);
    return new Downloaded(download, file);
  }

  private Map<PartitionId, StagedLog> allocate(Map<PartitionId, Long> sizes) throws IOException {
    var free = new HashMap<Path, Long>();
    for (Path logDir : staged.logDirs()) {
      FileStore volume = Files.getFileStore(staged.folderBeside(logDir));
      free.put(
          staged.folderBeside(logDir),
          volume.getUsableSpace() - Math.min(MAX_RESERVE_BYTES, volume.getTotalSpace() / 10));
    }
    long available = free.values().stream().mapToLong(bytes -> Math.max(0, bytes)).sum();
    var logs = new HashMap<PartitionId, StagedLog>();
    for (var partition :
        sizes.entrySet().stream()
            .sorted(Map.Entry.<PartitionId, Long>comparingByValue().reversed())
            .toList()) {
      Path volume = Collections.max(free.entrySet(), Map.Entry.comparingByValue()).getKey();
      if (free.merge(volume, -partition.getValue(), Long::sum) < 0 && partition.getValue() > 0) {
        throw PluginException.user(
            "The partitions of %s need %d MiB, and its volumes can spare %d MiB. Give the units larger volumes."
                .formatted(
                    staged.instance().identity().unit(),
                    Math.ceilDiv(sizes.values().stream().mapToLong(size -> size).sum(), 1 << 20),
                    available >> 20));
      }
      logs.put(partition.getKey(), new StagedLog(volume.resolve(partition.getKey().toString())));
    }
    return logs;
  }
}
