import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;

/**
 * Runs the Debezium connector whose properties are the argument. It prints the snapshot, and ends
 * after the first streamed insert.
 */
final class DebeziumCapture {
  private static final String WITHOUT_KAFKA =
      """
      name=test
      topic.prefix=test
      converter.schemas.enable=false
      include.schema.changes=false
      errors.max.retries=0
      offset.storage=org.apache.kafka.connect.storage.MemoryOffsetBackingStore
      schema.history.internal=io.debezium.relational.history.MemorySchemaHistory
      """;

  public static void main(String[] arguments) throws IOException {
    var properties = new Properties();
    properties.load(new StringReader(WITHOUT_KAFKA + arguments[0]));
    DebeziumEngine.create(Json.class)
        .using(properties)
        .notifying(event -> {
          System.out.println(event.value());
          if (event.value().contains("\"op\":\"c\"")) {
            Runtime.getRuntime().halt(0);
          }
        })
        .build()
        .run();
    System.exit(1);
  }
}
