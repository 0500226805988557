package io.upm.plugin.kafka.it;

import io.upm.plugin.kafka.archive.ArchivingBroker;
import io.upm.plugin.kafka.archive.FlushArchive;
import io.upm.plugin.kafka.backup.DiscardKafkaBackup;
import io.upm.plugin.kafka.backup.KafkaBackup;
import io.upm.plugin.kafka.restore.KafkaRestore;
import io.upm.plugin.kafka.restore.TopicRecovery;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.RecoveryParameters;
import io.upm.testkit.engine.BenchContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An encrypted BackupStore, and the calls that the runtime makes for backups and recoveries. */
final class ArchiveBench {
  private static final String DESTINATION = "s3://backups/upm/";
  private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

  final LocalBucket bucket;
  private final Path secret;

  ArchiveBench(Path folder) throws IOException {
    bucket = new LocalBucket(folder);
    secret = Files.createDirectory(folder.resolve("secret"));
    Files.writeString(secret.resolve(Place.ENCRYPTION_KEY), KEY);
  }

  /** Gives a unit what {@code spec.backup} does. */
  void archive(KafkaUnit unit) {
    unit.bucket = bucket;
    Map.of(
            "destination",
            DESTINATION,
            "encryption",
            "AES256",
            BackupProfile.SECRET_MOUNT,
            secret.toString())
        .forEach((name, value) -> unit.settings.put(ArchivingBroker.VARIABLES.get(name), value));
    unit.settings.putAll(StandbyCodec.encodeSetId("0123-4567"));
  }

  ActionContext context(KafkaUnit unit) {
    return new BenchContext(unit.instance(), unit.passwords, unit.box) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.of(Password.of(KEY)).filter(_ -> key.equals(Place.ENCRYPTION_KEY));
      }
    }.withStore(bucket);
  }

  /** Returns the backup's location. */
  String backUp(KafkaUnit unit) {
    return new KafkaBackup(Clock.systemUTC())
        .run(new BackupParameters(DESTINATION, null, null, null, "AES256"), context(unit))
        .values()
        .get(BackupDescriptor.LOCATION);
  }

  void discard(KafkaUnit unit, String backup) {
    new DiscardKafkaBackup().run(new SourceParameters(backup, null, null), context(unit));
  }

  void flush(KafkaUnit unit) {
    new FlushArchive(unit.agent()).flush(context(unit));
  }

  /** Returns the result's message. */
  String restore(KafkaUnit unit, String backup, String until) {
    return unit.restore(
            new KafkaRestore.Parameters(backup, null, null, until, null, null), context(unit))
        .message();
  }

  List<Accident> accidents(KafkaUnit unit) {
    return new TopicRecovery(unit.agent())
        .accidents(
            new AccidentQuery(DESTINATION, null, null, null, null, null, null, null, null),
            context(unit))
        .accidents();
  }

  /** Recovers a topic into a cluster, whose first unit is the primary. */
  RecoveredData recover(List<KafkaUnit> units, String topic, String until) {
    var request =
        new RecoveryParameters(
            DESTINATION,
            null,
            null,
            null,
            null,
            "kf",
            Long.toHexString(System.nanoTime()),
            topic,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            until,
            units.stream().map(KafkaUnit::name).toList());
    KafkaUnit primary = units.getFirst();
    flush(primary);
    try {
      for (KafkaUnit unit : units) {
        new TopicRecovery(unit.agent()).export(request, context(unit));
        unit.tend();
      }
      return new TopicRecovery(primary.agent()).load(request, context(primary));
    } finally {
      units.forEach(unit -> new TopicRecovery(unit.agent()).discard(request, context(unit)));
    }
  }
}
