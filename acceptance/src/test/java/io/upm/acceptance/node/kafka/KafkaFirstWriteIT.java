package io.upm.acceptance.node.kafka;

import io.upm.acceptance.node.support.FirstWrite;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("kafka")
class KafkaFirstWriteIT extends FirstWrite {
  KafkaFirstWriteIT() {
    super(
        "kafka",
        new Statements(
            "kafka-topics --create --topic notes\nkafka-configs --describe --topic notes || exit 1\necho %s | kafka-console-producer --topic notes"
                .formatted(VALUE),
            "kafka-console-consumer --topic notes --partition 0 --offset 0 --max-messages 1",
            "kafka-topics --describe --topic missing\ntrue",
            "kafka> "));
  }
}
