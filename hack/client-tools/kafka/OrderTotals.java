import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Produced;

/** Counts the records of "orders" into "totals", through a repartition topic and a changelog. */
public final class OrderTotals {
  private OrderTotals() {}

  public static void main(String[] arguments) throws Exception {
    var topology = new StreamsBuilder();
    topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
        .groupBy((key, value) -> "all", Grouped.with(Serdes.String(), Serdes.String()))
        .count()
        .toStream()
        .mapValues(count -> count.toString())
        .to("totals", Produced.with(Serdes.String(), Serdes.String()));
    var streams = new KafkaStreams(topology.build(), Utils.loadProps(arguments[0]));
    streams.setStateListener((state, previous) -> {
      if (state == KafkaStreams.State.ERROR) {
        Runtime.getRuntime().halt(1);
      }
    });
    streams.start();
  }
}
