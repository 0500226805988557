package io.upm.acceptance.standby;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.instance.Health;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** A unit: its volume, which outlasts crashes, and its current Pod. */
final class ModelUnit {
  final ModelSet set;
  final int ordinal;
  Path volume;
  Optional<ModelCommit> data = Optional.empty();
  Optional<ModelPod> pod = Optional.empty();
  boolean isWritable;

  /** Whether its agent has stopped its writes for another set, and has not released it since. */
  boolean isFenced;

  Instant downUntil = Instant.EPOCH;

  ModelUnit(ModelSet set, int ordinal) {
    this.set = set;
    this.ordinal = ordinal;
    this.volume = set.world.newVolume();
  }

  String name() {
    return "db-" + ordinal;
  }

  void tick() {
    if (pod.isEmpty() && !set.isDeleted && !downUntil.isAfter(set.world.time.now())) {
      set.world.time.note("%s starts", this);
      pod = Optional.of(new ModelPod(this));
    }
    pod.ifPresent(ModelPod::tick);
  }

  /** A server always restarts read-only. */
  void crash(Duration downtime) {
    set.world.time.note("%s stops", this);
    pod.ifPresent(ModelPod::kill);
    pod = Optional.empty();
    isWritable = false;
    downUntil = set.world.time.now().plus(downtime);
  }

  void loseVolume(Duration downtime) {
    crash(downtime);
    volume = set.world.newVolume();
    data = Optional.empty();
    isFenced = false;
  }

  void copyVolumeOf(ModelUnit original) {
    data = original.data;
    FileWork.run(
        "The volume can't be copied",
        () -> {
          try (Stream<Path> files = Files.list(original.volume)) {
            for (Path file : files.toList()) {
              Files.copy(file, volume.resolve(file.getFileName()));
            }
          }
        });
  }

  Optional<Health> health() {
    return pod.flatMap(ModelPod::health);
  }

  boolean has(ModelCommit commit) {
    return data.filter(own -> own.contains(commit)).isPresent();
  }

  @Override
  public String toString() {
    return set + "/" + ordinal;
  }
}
