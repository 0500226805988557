package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.client.LocalNode;
import io.upm.spi.PluginException;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reads the lag of the cluster's consumer groups, the largest first. */
public record KafkaActivity(Accounts accounts) implements EngineActivity {
  @Override
  public List<ActivityTable> tables(Instance instance, Literals literals, Duration timeout) {
    var node = new LocalNode(instance, accounts);
    if (!node.isRunningBroker()) {
      throw PluginException.user("it is not a running broker, so choose another unit");
    }
    return List.of(
        new ActivityTable(
            "Consumer lag",
            List.of("Group", "Topic", "Records"),
            new GroupLags(node, timeout)
                .readCluster().entrySet().stream()
                    .sorted(Map.Entry.<List<String>, Long>comparingByValue().reversed())
                    .map(lag ->
                        ActivityTable.Row.of(
                            List.of(
                                lag.getKey().getFirst(),
                                lag.getKey().getLast(),
                                lag.getValue().toString())))
                    .toList(),
            /* note= */ ""));
  }
}
