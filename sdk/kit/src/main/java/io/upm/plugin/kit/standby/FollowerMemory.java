package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.PropertyFiles;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a unit has learned while following one source. It is on the volume, because a disaster may
 * take the bucket too.
 */
final class FollowerMemory {
  private static final String SOURCE = "upm:source";
  private static final String REPORTED = "upm:reported";
  private static final String DATA_UNTIL = "upm:dataUntil";
  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(10);

  private final Map<String, String> values = new HashMap<>();
  private Instant lastSave = Instant.EPOCH;

  FollowerMemory(Instance instance, Place source) {
    values.put(SOURCE, source.toString());
    Optional.of(file(instance))
        .filter(Files::exists)
        .map(PropertyFiles::read)
        .filter(stored -> source.toString().equals(stored.get(SOURCE)))
        .ifPresent(values::putAll);
  }

  static void delete(Instance instance) {
    FileWork.run(file(instance) + " can't be deleted", () -> Files.deleteIfExists(file(instance)));
  }

  /** A value that the report omits stays as it was. */
  void record(SourceReport report) {
    values.remove(SourceReport.CA);
    values.putAll(report.manifest().position());
    values.put(REPORTED, report.time().toString());
  }

  void advanceTo(Instant time, StandbyUnit unit) {
    if (time.isAfter(dataUntil())) {
      values.put(DATA_UNTIL, time.toString());
    }
    if (unit.hasElapsed(SAVE_INTERVAL, lastSave)) {
      lastSave = unit.now();
      PropertyFiles.write(file(unit.instance()), values);
    }
  }

  /** Returns the source's last report, also if it has since stopped being the primary. */
  Optional<SourceReport> lastReport(StandbyUnit unit) {
    return Optional.ofNullable(values.get(REPORTED))
        .map(time ->
            new SourceReport(
                unit.manifest(Instant.parse(time), values, /* keyId= */ "", List.of())));
  }

  /** Returns the epoch if that is unknown. */
  Instant dataUntil() {
    return Instant.parse(values.getOrDefault(DATA_UNTIL, Instant.EPOCH.toString()));
  }

  private static Path file(Instance instance) {
    return instance.layout().data().resolve("standby-source.properties");
  }
}
