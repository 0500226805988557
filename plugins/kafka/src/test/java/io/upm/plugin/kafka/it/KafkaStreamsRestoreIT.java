package io.upm.plugin.kafka.it;

import static io.upm.plugin.kafka.it.SingleBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An exactly-once Streams application goes on in a restored cluster, without its local state. */
@Tag("client-tools")
class KafkaStreamsRestoreIT {
  @TempDir Path folder;

  @Test
  void countsEachRestoredRecordOnce() throws Exception {
    assertThat(KafkaTool.program()).isExecutable();
    String image = new LocalImages("kafka").all().getLast();
    var bench = new ArchiveBench(Files.createDirectory(folder.resolve("bucket")));
    String backup;
    Instant target;
    try (var broker = new SingleBroker(image, "kf", Map.of(), bench::archive)) {
      broker.declareTopic("orders", 2);
      broker.declareTopic("totals", 1);
      broker.declareUser(
          "counter",
          Map.of(
              "*",
              List.of("ALL"),
              "group:*",
              List.of("READ"),
              "transactionalId:*",
              List.of("WRITE")));
      broker.write("orders", 0, 20);
      try (var streams = startStreams(broker, "original")) {
        streams.awaitEffect(() -> assertThat(totals(broker)).contains("20"));
        backup = bench.backUp(broker.unit);
        for (int round = 0; round < 10; round++) {
          broker.write("orders", round % 2, 30);
        }
        // The application is in the middle of these records.
        target = Instant.now();
        broker.write("orders", 0, 100);
        streams.awaitEffect(() -> assertThat(totals(broker)).contains("420"));
        bench.flush(broker.unit);
      }
    }

    try (var copy =
            new SingleBroker(
                image, "copy", Map.of(), unit -> bench.restore(unit, backup, target.toString()));
        var streams = startStreams(copy, "copy")) {
      assertThat(copy.superuser().read("orders")).hasSize(320);
      copy.write("orders", 1, 5);
      streams.awaitEffect(() -> assertThat(totals(copy)).contains("325"));
      copy.write("orders", 0, 1);
      eventually(() -> assertThat(totals(copy)).endsWith("326").doesNotHaveDuplicates());
    }
  }

  private static List<String> totals(SingleBroker broker) {
    return broker.superuser().with("isolation.level", StoredRecord.COMMITTED).read("totals");
  }

  private KafkaTool startStreams(SingleBroker broker, String name) throws IOException {
    String properties =
        """
        bootstrap.servers=%s
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=SCRAM-SHA-512
        sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="counter" password="%s";
        application.id=counter
        processing.guarantee=exactly_once_v2
        """
            .formatted(broker.unit.address(KafkaEngine.CLIENT), SingleBroker.PASSWORD);
    return KafkaTool.start("streams", properties, Files.createDirectory(folder.resolve(name)));
  }
}
