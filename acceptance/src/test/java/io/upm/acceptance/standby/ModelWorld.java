package io.upm.acceptance.standby;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.records.standby.StandbySettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The sets of one history, their bucket, and a client that writes to each writable server. */
final class ModelWorld implements AutoCloseable {
  final VirtualTime time = new VirtualTime();
  final ModelBucket bucket = new ModelBucket(time);
  final StandbyInvariants checks = new StandbyInvariants(this);
  Instant faultsEnd = VirtualTime.START;

  private final long seed;
  private final Path volumes;
  private final List<ModelSet> sets = new ArrayList<>();
  private final List<ModelCommit> commits = new ArrayList<>();
  private final Map<String, String> lastNotes = new HashMap<>();

  ModelWorld(long seed) {
    this.seed = seed;
    // The agents flush their files, which would take most of the time on a disk.
    Path memory = Path.of("/dev/shm");
    this.volumes =
        newDirectory(
            Files.isWritable(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir")));
    time.every(Duration.ofSeconds(1), checks::checkWriters);
    time.every(Duration.ofSeconds(3), () -> sets().forEach(ModelSet::write));
  }

  /** Creates a set in a new cluster. Sets with the same prefix have the same folder. */
  ModelSet create(String prefix, int units, Optional<StandbySettings> spec) {
    long earlier = sets.stream().filter(set -> set.prefix.equals(prefix)).count();
    var set =
        new ModelSet(this, prefix + (earlier == 0 ? "" : "-" + (earlier + 1)), prefix, units, spec);
    sets.add(set);
    SplittableRandom random = randomFor(set.id);
    for (ModelUnit unit : set.units) {
      time.every(Duration.ofMillis(random.nextInt(1_000, 1_200)), unit::tick);
    }
    time.every(Duration.ofMillis(random.nextInt(2_000, 4_000)), set::reconcile);
    return set;
  }

  /** Returns the sets that are not deleted, the oldest first. */
  List<ModelSet> sets() {
    return sets.stream().filter(set -> !set.isDeleted).toList();
  }

  List<ModelSet> deletedSets() {
    return sets.stream().filter(set -> set.isDeleted).toList();
  }

  ModelCommit commit(@Nullable ModelCommit parent, ModelSet author) {
    commits.add(new ModelCommit(commits.size(), parent, author));
    return commits.getLast();
  }

  ModelCommit commitAt(String position) {
    return commits.get(Integer.parseInt(position));
  }

  /** Each process has its own numbers, so that omitting an event changes little else. */
  SplittableRandom randomFor(String name) {
    return new SplittableRandom(seed * 1_000_003 + name.hashCode());
  }

  void noteChange(String subject, String text) {
    if (!text.equals(lastNotes.put(subject, text))) {
      time.note("%s %s", subject, text);
    }
  }

  Path newVolume() {
    return newDirectory(volumes);
  }

  private static Path newDirectory(Path parent) {
    return FileWork.get(
        "A volume can't be created", () -> Files.createTempDirectory(parent, "upm-standby"));
  }

  @Override
  public void close() {
    time.close();
    FileWork.run("The volumes can't be deleted", () -> Directories.delete(volumes));
  }
}
