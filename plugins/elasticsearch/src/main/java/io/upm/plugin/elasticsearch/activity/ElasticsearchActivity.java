package io.upm.plugin.elasticsearch.activity;

import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Reads the cluster's tasks, the oldest first. */
public final class ElasticsearchActivity implements EngineActivity {
  @Override
  public List<ActivityTable> tables(Instance instance, Literals literals, Duration timeout) {
    return List.of(
        new ActivityTable(
            "Tasks",
            List.of("ID", "Action", "Seconds", "Description"),
            ElasticsearchSessionSignals.tasks(
                    LocalServer.of(instance).connect().withTimeout(timeout))
                .stream()
                .sorted(Comparator.comparingLong(task -> task.number("start_time_in_millis")))
                .map(task -> row(task, literals))
                .toList(),
            /* note= */ ""));
  }

  /** A description has the query's source. */
  private static ActivityTable.Row row(JsonValue task, Literals literals) {
    String id = ElasticsearchSessionSignals.idOf(task);
    return new ActivityTable.Row(
        List.of(
            id,
            task.text("action"),
            String.valueOf(Duration.ofNanos(task.number("running_time_in_nanos")).toSeconds()),
            literals == Literals.SHOWN ? task.text("description") : "?"),
        /* blockedBy= */ List.of(),
        id + "@" + ElasticsearchSessionSignals.startOf(task),
        ElasticsearchSessionSignals.isCancellable(task) ? List.of(CANCEL) : List.of());
  }
}
