package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.AllocationExplanation;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.Polling;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Restores indices into a running cluster. The server replaces an existing index only if it is
 * closed.
 */
public final class RestoreIndices implements AgentAction<RestoreSelection> {
  private static final Duration TIMEOUT = Duration.ofDays(7);

  private final InstantSource clock;

  public RestoreIndices(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<RestoreSelection> descriptor() {
    return new ActionDescriptor<>(
        "restore-indices", RestoreSelection.class, true, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Restores indices into the running cluster. It fails if an open index has the same name, and replaces a closed one.";
  }

  @Override
  public ActionResult run(RestoreSelection selection, ActionContext context) {
    if (selection.includesGlobalState().orElse(false)) {
      throw Place.wrong(
          "includeGlobalState",
          "true",
          "false, because it would replace the running cluster's templates, pipelines and settings. Use it in spec.restoreFrom of a new set, and copy them from there");
    }
    LocalServer server = LocalServer.of(context.instance());
    StoredSnapshot snapshot = selection.findSnapshot(context);
    (snapshot.isFromClusterOf(context.instance())
            ? snapshot.repository()
            : snapshot.repository().readOnly())
        .register(server, context);
    RestApi api = server.connect();
    Map<String, String> request =
        InternalIndices.excludeFrom(
            selection.request(), api, snapshot.path(), /* replaced= */ Set.of());
    requireNoLiveStream(
        request,
        api.get("/_resolve/index/*?expand_wildcards=all&filter_path=data_streams"),
        api.get(snapshot.path()).items("snapshots").getFirst());
    var retention = new RestoredRetention(api, context.instance().version());
    Map<String, Object> body = retention.startAt(clock.instant(), request);
    RestResponse response =
        withProgress(
            api,
            context,
            () ->
                api.withTimeout(TIMEOUT)
                    .send("POST", snapshot.path() + "/_restore?wait_for_completion=true", body));
    if (!snapshot.isFromClusterOf(context.instance())) {
      // The server refuses this while another restore uses the repository.
      api.send("DELETE", snapshot.repository().path());
    }
    if (!response.succeeded()) {
      String advice =
          response.error().contains("more than one write index")
              ? ". Set the parameter includeAliases to false."
              : "";
      throw PluginException.user("The server refuses the restore: " + response.error() + advice);
    }
    JsonValue restored = response.requireSuccess().at("snapshot");
    if (restored.fields().isEmpty()) {
      throw PluginException.user(
          "The master changed during the restore, which continues. Follow it with GET _cat/recovery.");
    }
    if (restored.number("shards", "failed") > 0) {
      throw PluginException.user(
          "The restore failed for %s shards: %s. Delete the restored indices before you try again."
              .formatted(
                  restored.number("shards", "failed"), AllocationExplanation.ofUnassigned(api)));
    }
    int count = restored.items("indices").size();
    if (count == 0) {
      throw Place.wrong(
          "indices", selection.indices(), "a name or pattern of an index that the backup has");
    }
    retention.leaveWriteIndicesToTheirRollover(restored.texts("indices"));
    var missing = MissingDependencies.find(api, restored.texts("indices"));
    var values = new TreeMap<>(missing.resultValues());
    values.put("indexCount", String.valueOf(count));
    return new ActionResult(
        missing
            .describe()
            .map(text ->
                "The documents of %s are restored. %s".formatted(request.get("indices"), text))
            .orElse("The restore of %s is complete.".formatted(request.get("indices"))),
        values);
  }

  /**
   * Elasticsearch would replace the stream, and its newer backing indices would vanish from
   * searches.
   */
  static void requireNoLiveStream(Map<String, String> request, JsonValue live, JsonValue snapshot) {
    List<String> streams =
        snapshot.texts("data_streams").stream()
            .filter(name -> RestoreSelection.selects(request, name))
            .map(name -> RestoreSelection.targetName(request, name))
            .toList();
    Set<String> restored =
        snapshot.texts("indices").stream()
            .map(name -> RestoreSelection.targetName(request, name))
            .collect(Collectors.toSet());
    for (JsonValue stream : live.items("data_streams")) {
      if (streams.contains(stream.text("name"))
          && !restored.containsAll(stream.texts("backing_indices"))) {
        throw PluginException.user(
            "The data stream %s exists, and the restore would hide its newer documents. Set the parameter renameReplacement, for example to restored-$1."
                .formatted(stream.text("name")));
      }
    }
  }

  private static RestResponse withProgress(
      RestApi api, ActionContext context, Supplier<RestResponse> restore) {
    Thread reporter =
        Thread.ofVirtual()
            .name("restore-progress")
            .start(() -> {
              while (!Thread.currentThread().isInterrupted()) {
                try {
                  Polling.pause();
                  RestoreProgress.read(api)
                      .ifPresent(progress ->
                          context.progress(
                              new ActionContext.Progress(
                                  0,
                                  0,
                                  "%s of %s shards are restored"
                                      .formatted(progress.done(), progress.total()))));
                } catch (PluginException e) {
                  // The restore request reports failures.
                }
              }
            });
    try {
      return restore.get();
    } finally {
      reporter.interrupt();
    }
  }
}
