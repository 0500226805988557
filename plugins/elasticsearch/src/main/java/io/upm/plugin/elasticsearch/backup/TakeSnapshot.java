package io.upm.plugin.elasticsearch.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.Polling;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes a snapshot of all indices and the global state. The backup's manifest is written only if
 * the snapshot contains every shard.
 */
public final class TakeSnapshot extends GuardedBackupAction<TakeSnapshot.Parameters> {
  static final String NAME = "snapshot";

  /** OpenSearch and Elasticsearch 7 leave closed indices out by default. */
  static final Map<String, Object> REQUEST =
      Map.of("include_global_state", true, "partial", false, "expand_wildcards", "all");

  /** A snapshot of this age without a manifest was left behind by a failed backup. */
  private static final Duration ORPHAN_AGE = Duration.ofDays(1);

  /** How long the cluster may be without a master while a snapshot runs. */
  private static final Duration OUTAGE_TIMEOUT = Duration.ofMinutes(5);

  /**
   * The parameters of the action. Compression and encryption are not among them: the server
   * compresses snapshots by itself, and can't encrypt them.
   */
  public record Parameters(
      @JsonPropertyDescription(BackupParameters.DESTINATION)
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String destination,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @FormField(advanced = true)
          @Nullable String endpoint,
      @JsonPropertyDescription(RestoreSelection.REGION) @FormField(advanced = true)
          @Nullable String region) {}

  public TakeSnapshot(InstantSource clock) {
    super(ElasticsearchEngine.DESCRIPTOR, NAME, Parameters.class, clock);
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    LocalServer server = LocalServer.of(context.instance());
    RestApi api = server.connect().withTimeout(Duration.ofMinutes(5));
    String cluster = LocalClusterState.requireClusterUuid(api);
    try (NewBackup backup =
        begin(
            new BackupParameters(
                parameters.destination(),
                parameters.endpoint(),
                parameters.region(),
                "none",
                "none"),
            context)) {
      Place place = S3Repository.placeFor(backup.place(), cluster);
      S3Repository repository =
          S3Repository.at(
                  place, place.location(parameters.endpoint(), parameters.region(), context))
              .withCredentialsOf(context);
      if (backup.store().list(place.prefix() + "index").isEmpty()) {
        // The repository may have been deleted with its last backup. Unregistering it makes the
        // server drop its cached state. The server refuses that while the repository is in use.
        api.send("DELETE", repository.path());
      }
      repository.register(server, context);
      deleteOrphans(api, repository, backup);
      String name = StoredSnapshot.nameFor(backup.place());
      String path = repository.path() + "/" + name;
      Set<String> before = CheckIndices.userIndexIds(api);
      api.put(path, REQUEST);
      JsonValue snapshot = awaitOrDelete(api, path, before, context);
      JsonValue stats = status(api, path).at("stats");
      var position =
          new HashMap<>(
              Map.of(
                  StoredSnapshot.CLUSTER_UUID,
                  cluster,
                  StoredSnapshot.SNAPSHOT,
                  name,
                  "indexCount",
                  String.valueOf(CheckIndices.countUserIndices(snapshot.texts("indices"))),
                  BackupDescriptor.BYTES,
                  String.valueOf(stats.number("total", "size_in_bytes")),
                  BackupDescriptor.STORED_BYTES,
                  String.valueOf(stats.number("incremental", "size_in_bytes"))));
      String roles =
          ServerSettings.roles(
              context.instance(), ElasticsearchConfig.read(context.instance().layout().config()));
      if (!roles.isEmpty() && !roles.contains("data")) {
        position.put(BackupDescriptor.RESTORE_OBSTACLE, "the set that took it has no data nodes");
      }
      backup.publish(position);
      context.progress(
          new ActionContext.Progress(
              stats.number("total", "size_in_bytes"),
              stats.number("total", "size_in_bytes"),
              "done"));
      ActionResult result = backup.result(position);
      var values = new HashMap<>(result.values());
      values.putAll(position);
      return new ActionResult(result.message(), values);
    }
  }

  private JsonValue awaitOrDelete(
      RestApi api, String path, Set<String> indicesBefore, ActionContext context) {
    try {
      awaitCompletion(api, path, context);
      JsonValue snapshot = api.get(path).items("snapshots").getFirst();
      if (!snapshot.text("state").equals("SUCCESS")) {
        String cause =
            snapshot.items("failures").stream()
                .findFirst()
                .map(failure ->
                    "index %s: %s".formatted(failure.text("index"), failure.text("reason")))
                .orElse(snapshot.text("reason"));
        throw PluginException.retryable(
            "The snapshot ended as %s: %s"
                .formatted(snapshot.text("state"), cause.lines().findFirst().orElse("")),
            null);
      }
      requireComplete(snapshot, indicesBefore, CheckIndices.userIndexIds(api));
      return snapshot;
    } catch (PluginException e) {
      // A cancellation interrupts this thread, and deleting a running snapshot aborts it.
      boolean interrupted = Thread.interrupted();
      try {
        api.withTimeout(Duration.ofSeconds(10)).deleteIfExists(path);
      } catch (PluginException deleteFailure) {
        e.addSuppressed(deleteFailure);
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  /** Requires each index that has existed during the whole snapshot. */
  static void requireComplete(JsonValue snapshot, Set<String> before, Set<String> after) {
    var missing = new TreeSet<String>();
    before.stream().filter(after::contains).forEach(id -> missing.add(id.split("/", 2)[0]));
    snapshot.texts("indices").forEach(missing::remove);
    if (!missing.isEmpty()) {
      throw PluginException.user(
          "The server has left %d indices out of the snapshot, such as %s. The backup was deleted, because it is incomplete."
              .formatted(missing.size(), missing.first()));
    }
  }

  private void awaitCompletion(RestApi api, String path, ActionContext context) {
    Instant lastAnswer = clock().instant();
    while (true) {
      Polling.pause();
      try {
        JsonValue status = status(api, path);
        if (status.text("state").matches("SUCCESS|FAILED|PARTIAL")
            && !api.get(path + "?filter_path=snapshots.state")
                .items("snapshots")
                .getFirst()
                .text("state")
                .equals("IN_PROGRESS")) {
          return;
        }
        context.progress(
            new ActionContext.Progress(
                status.number("stats", "processed", "size_in_bytes"),
                status.number("stats", "incremental", "size_in_bytes"),
                "taking the snapshot"));
        lastAnswer = clock().instant();
      } catch (PluginException e) {
        if (e.kind() == PluginException.Kind.USER) {
          throw PluginException.retryable(
              "The snapshot was aborted or deleted. Check that all nodes can reach the object store; the master's log has the cause.",
              e);
        }
        if (clock().instant().isAfter(lastAnswer.plus(OUTAGE_TIMEOUT))) {
          throw e;
        }
      }
    }
  }

  private static JsonValue status(RestApi api, String path) {
    return api.get(path + "/_status?filter_path=snapshots.state,snapshots.stats")
        .items("snapshots")
        .getFirst();
  }

  private void deleteOrphans(RestApi api, S3Repository repository, NewBackup backup) {
    Set<String> published =
        StoredSnapshot.listBackups(backup.place().parent(), backup.store())
            .map(StoredSnapshot::nameFor)
            .collect(Collectors.toSet());
    for (JsonValue snapshot :
        api.get(
                repository.path()
                    + "/upm-*?ignore_unavailable=true&filter_path=snapshots.snapshot,snapshots.end_time_in_millis")
            .items("snapshots")) {
      long ended = snapshot.number("end_time_in_millis");
      if (!published.contains(snapshot.text("snapshot"))
          && ended > 0
          && Instant.ofEpochMilli(ended).plus(ORPHAN_AGE).isBefore(clock().instant())) {
        api.deleteIfExists(
            repository.path() + "/" + RestApi.encodeSegment(snapshot.text("snapshot")));
      }
    }
  }
}
