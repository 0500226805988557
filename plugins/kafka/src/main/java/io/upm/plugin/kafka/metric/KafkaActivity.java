package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.client.LocalNode;
import io.upm.spi.PluginException;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads the lag of the cluster's consumer groups, the largest first. */
public record KafkaActivity(Accounts accounts) implements EngineActivity {
  @Override
  public List<ActivityTable> tables(Instance instance, Literals literals, Duration timeout) {
    var node = new LocalNode(instance, accounts);
    if (!node.isRunningBroker()) {
      throw PluginException.user("it is not a running broker, so choose another unit");
    }
    GroupLags.ClusterLags cluster = GroupLags.within(timeout, node).readCluster();
    List<TopicLag> lags = TopicLag.of(cluster.lags());
    var notes = new ArrayList<String>();
    if (lags.stream().anyMatch(lag -> !lag.unknownPartitions().isEmpty())) {
      notes.add("Records counts only the partitions whose lag can be computed.");
    }
    if (!cluster.isComplete()) {
      notes.add("Groups may be missing, because a group coordinator is unavailable.");
    }
    return List.of(
        new ActivityTable(
            "Consumer lag",
            List.of("Group", "Topic", "Records", "State"),
            lags.stream()
                .map(lag ->
                    ActivityTable.Row.of(
                        List.of(
                            lag.group(), lag.topic(), Long.toString(lag.records()), lag.state())))
                .toList(),
            String.join(" ", notes)));
  }
}
