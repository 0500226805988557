package io.upm.plugin.elasticsearch.activity;

import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.TargetSession;
import java.util.List;

/** Cancels tasks. */
public final class ElasticsearchSessionSignals {
  private ElasticsearchSessionSignals() {}

  public static boolean cancel(TargetSession target, ActionContext context) {
    RestApi api = LocalServer.of(context.instance()).connect();
    boolean isRunning =
        tasks(api).stream()
            .anyMatch(task ->
                idOf(task).equals(target.id())
                    && target.startedAt(startOf(task))
                    && isCancellable(task));
    if (isRunning) {
      api.send("POST", "/_tasks/%s/_cancel".formatted(target.id())).requireSuccess();
    }
    return isRunning;
  }

  /** Returns the cluster's requests, without their child tasks and the permanent ones. */
  static List<JsonValue> tasks(RestApi api) {
    return api.get("/_tasks?detailed=true&group_by=none").items("tasks").stream()
        .filter(task ->
            task.text("parent_task_id").isEmpty()
                && !task.text("action").startsWith("cluster:monitor/task"))
        .toList();
  }

  static String idOf(JsonValue task) {
    return task.text("node") + ":" + task.text("id");
  }

  static String startOf(JsonValue task) {
    return task.text("start_time_in_millis");
  }

  static boolean isCancellable(JsonValue task) {
    return Boolean.parseBoolean(task.text("cancellable"));
  }
}
