import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.kafka.archive.ArchivingBroker;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.RecoveryActions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/**
 * Compares UPM with kafka-backup and MirrorMaker 2 on one broker. The backups use zstd at level 1
 * and no encryption. Each restore creates another topic in the running broker.
 */
final class KafkaComparison {
  private static final int PARTITIONS = 12;
  private static final int IDLE_PARTITIONS = 3000;
  private static final int PACED_RECORDS_PER_SECOND = 10_000;

  /** Two rounds of the archiver. */
  private static final Duration PERIOD = Duration.ofMinutes(1);

  private static final double DOLLARS_PER_WRITE = 0.005 / 1000;
  private static final double DOLLARS_PER_READ = 0.0004 / 1000;
  private static final Path WORK = LocalUnit.WORK;

  private final Map<String, List<Double>> seconds = new TreeMap<>();
  private final LocalUnit broker =
      new LocalUnit(
          new KafkaPlugin(),
          "4.4.0",
          "source",
          variables(),
          Map.of(
              "backup_excluded_topics", "*_recovered, peer*, quiet*",
              "log.segment.delete.delay.ms", "0"));
  private KafkaLoad load;

  KafkaComparison() throws IOException {}

  void main(String[] arguments) throws Exception {
    Logger.getLogger("").setLevel(Level.SEVERE);
    try (var _ = broker.startWithBackgroundWork();
        var _ = load = new KafkaLoad()) {
      backUp();
      for (int round = 0; round < Integer.parseInt(arguments[1]); round++) {
        for (String codec : List.of("none", "lz4")) {
          compare(codec, "orders-%s-%d".formatted(codec, round), Long.parseLong(arguments[0]));
        }
      }
      seconds.forEach((work, all) ->
          System.out.printf(
              "%s: %.0f MB/s%n",
              work,
              Long.parseLong(arguments[0]) / all.stream().sorted().toList().get(all.size() / 2)));
      measureProducers();
      countRequests();
    } finally {
      broker.stop();
    }
  }

  private void compare(String codec, String topic, long megabytes) throws Exception {
    long records = megabytes * 1_000_000 / KafkaLoad.RECORD_BYTES;
    System.out.printf("Writing %d MB with the compression %s.%n", megabytes, codec);
    load.create(topic, PARTITIONS);
    load.write(topic, codec, Integer.MAX_VALUE, sent -> sent < records);
    flush();
    measure(codec, "backup, kafka-backup", () -> kafkaBackup("backup", topic));
    measure(codec, "backup, UPM", this::backUp);
    Instant target = Instant.now();
    flush();

    measure(codec, "restore, kafka-backup", () -> kafkaBackup("restore", topic));
    load.verifyAndDelete("peer-" + topic, records);
    measure(codec, "restore, UPM", () -> recover(topic, target));
    load.verifyAndDelete(topic + "_recovered", records);
    mirror(codec, topic, records);
    load.verifyAndDelete(topic, records);
    flush();
  }

  private void measure(String codec, String work, LocalUnit.Work step) throws Exception {
    String name = "compression %s, %s".formatted(codec, work);
    seconds.computeIfAbsent(name, _ -> new ArrayList<>()).add(LocalUnit.measure(name, step));
  }

  private void backUp() {
    broker.call("backup", Map.of("destination", LocalUnit.DESTINATION));
  }

  private void flush() {
    broker.call(BackupProfile.FLUSH_ACTION, Map.of());
  }

  private void recover(String topic, Instant target) {
    var request =
        Map.of(
            "destination",
            LocalUnit.DESTINATION,
            "unitSet",
            "source",
            "id",
            Long.toHexString(target.toEpochMilli()),
            "database",
            topic,
            "until",
            target.toString());
    for (String step :
        List.of(RecoveryActions.DOWNLOAD, RecoveryActions.LOAD, RecoveryActions.DISCARD)) {
      broker.call(step, request);
    }
  }

  private static void kafkaBackup(String mode, String topic) {
    String cluster =
        """
        {"bootstrap_servers": ["%s"], "topics": {"include": ["%s"]},
         "security": {"security_protocol": "SASL_PLAINTEXT", "sasl_mechanism": "SCRAM-SHA-512", "sasl_username": "admin", "sasl_password": "%s"}}
        """
            .formatted(KafkaLoad.ADDRESS, topic, LocalUnit.PASSWORD);
    LocalUnit.exec(
        "env",
        "SSL_CERT_FILE=" + WORK.resolve("secret/ca.crt"),
        WORK.resolve("kafka-backup-peer").toString(),
        """
        {"mode": "%s", "backup_id": "%s", "source": %s, "target": %3$s,
         "storage": {"backend": "s3", "bucket": "backups", "prefix": "peer", "region": "us-east-1", "endpoint": "%s",
                     "path_style": true, "access_key": "bench", "secret_key": "benchbench"},
         "backup": {"compression": "zstd", "compression_level": 1, "stop_at_current_offsets": true,
                    "include_offset_headers": false, "max_concurrent_partitions": %d},
         "restore": {"create_topics": true, "default_replication_factor": 1, "topic_mapping": {"%2$s": "peer-%2$s"},
                     "max_concurrent_partitions": %5$d}}
        """
            .formatted(mode, topic, cluster, LocalUnit.ENDPOINT, PARTITIONS));
  }

  /** MirrorMaker's time starts with its first record, so it lacks the start of its workers. */
  private void mirror(String codec, String topic, long records) throws Exception {
    var settings = new StringBuilder("clusters = peer-%s, copy\n".formatted(topic));
    Map.of(
            "enabled", "true",
            "topics", topic,
            "emit.heartbeats.enabled", "false",
            "emit.checkpoints.enabled", "false",
            "emit.offset-syncs.enabled", "false",
            "sync.topic.acls.enabled", "false")
        .forEach((key, value) ->
            settings.append("peer-%s->copy.%s = %s\n".formatted(topic, key, value)));
    KafkaLoad.CONNECTION.forEach(
        (key, value) -> settings.append("%s = %s\n".formatted(key, value)));
    settings.append(
        """
        peer-%s.bootstrap.servers = %s
        copy.bootstrap.servers = %2$s
        copy->peer-%1$s.emit.heartbeats.enabled = false
        tasks.max = 2
        replication.factor = 1
        config.storage.replication.factor = 1
        offset.storage.replication.factor = 1
        status.storage.replication.factor = 1
        copy.config.storage.topic = peer-configs-%1$s
        copy.offset.storage.topic = peer-offsets-%1$s
        copy.status.storage.topic = peer-status-%1$s
        copy.producer.batch.size = 262144
        copy.producer.linger.ms = 20
        copy.producer.compression.type = %s
        """
            .formatted(topic, KafkaLoad.ADDRESS, codec));
    Path file = Files.writeString(WORK.resolve("mirror.properties"), settings);
    String copy = "peer-%s.%1$s".formatted(topic);
    Process mirror =
        new ProcessBuilder(
                "java",
                "-Xmx1g",
                "-cp",
                WORK + "/server/libs/*",
                "org.apache.kafka.connect.mirror.MirrorMaker",
                file.toString(),
                "--clusters",
                "copy")
            .redirectErrorStream(true)
            .redirectOutput(WORK.resolve("mirror.log").toFile())
            .start();
    try {
      LocalUnit.exec("sync");
      LocalUnit.await(() -> !mirror.isAlive() || load.count(copy) > 0);
      measure(
          codec,
          "copy, MirrorMaker 2",
          () -> LocalUnit.await(() -> !mirror.isAlive() || load.count(copy) >= records));
    } finally {
      mirror.destroyForcibly().waitFor();
    }
    load.verifyAndDelete(copy, records);
  }

  /** The topics whose names begin with quiet are excluded from the archive. */
  private void measureProducers() throws Exception {
    for (int rate : List.of(PACED_RECORDS_PER_SECOND, Integer.MAX_VALUE)) {
      for (String prefix : List.of("quiet", "archived")) {
        String topic = prefix + "-" + rate;
        load.create(topic, PARTITIONS);
        // The load has run for one round when its measurement starts.
        writeFor(PERIOD.dividedBy(2), topic, rate);
        System.out.printf(
            "producer, %s, %s: %s%n",
            rate == Integer.MAX_VALUE ? "unlimited" : "paced",
            prefix,
            writeFor(PERIOD, topic, rate));
        Instant end = Instant.now();
        flush();
        System.out.printf(
            "The archive was complete %d s later.%n",
            Duration.between(end, Instant.now()).toSeconds());
        load.delete(topic);
      }
    }
  }

  private KafkaLoad.Result writeFor(Duration time, String topic, int rate) {
    Instant end = Instant.now().plus(time);
    return load.write(topic, "lz4", rate, _ -> Instant.now().isBefore(end));
  }

  /** The prices are those of S3 Standard. */
  private void countRequests() throws Exception {
    System.out.printf("Creating %d partitions.%n", IDLE_PARTITIONS);
    for (int topic = 0; topic < IDLE_PARTITIONS / 100; topic++) {
      load.create("idle-" + topic, 100);
    }
    LocalUnit.await(() -> load.count("idle-" + (IDLE_PARTITIONS / 100 - 1)) == 0);
    flush();
    Map<String, Double> before = requests();
    writeFor(PERIOD.multipliedBy(2), "idle-0", 100);
    double dollars = 0;
    for (var request : requests().entrySet()) {
      double perMinute = (request.getValue() - before.getOrDefault(request.getKey(), 0.0)) / 2;
      if (perMinute > 0) {
        System.out.printf("%s: %.1f a minute%n", request.getKey(), perMinute);
      }
      dollars +=
          perMinute
              * 60
              * 730
              * (request.getKey().matches("(get|head).*") ? DOLLARS_PER_READ : DOLLARS_PER_WRITE);
    }
    System.out.printf("The requests cost $%.2f a month.%n", dollars);
  }

  private static Map<String, Double> requests() {
    String metrics =
        LocalUnit.exec(
            "sh",
            "-c",
            "curl -sf --cacert secret/ca.crt %s/minio/metrics/v3/api/requests | grep ^minio_api_requests_total"
                .formatted(LocalUnit.ENDPOINT));
    var counts = new TreeMap<String, Double>();
    Pattern.compile("name=\"(\\w+)\".* (\\S+)")
        .matcher(metrics)
        .results()
        .forEach(line ->
            counts.put(line.group(1).toLowerCase(Locale.ROOT), Double.valueOf(line.group(2))));
    return counts;
  }

  private static Map<String, String> variables() {
    var variables = new HashMap<>(StandbyCodec.encodeSetId("bench"));
    variables.put("KAFKA_HOME", WORK + "/server");
    Map.of(
            "destination",
            LocalUnit.DESTINATION,
            "endpoint",
            LocalUnit.ENDPOINT,
            BackupProfile.SECRET_MOUNT,
            WORK + "/secret")
        .forEach((name, value) -> variables.put(ArchivingBroker.VARIABLES.get(name), value));
    return variables;
  }
}
