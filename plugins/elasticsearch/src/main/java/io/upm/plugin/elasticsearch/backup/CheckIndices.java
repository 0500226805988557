package io.upm.plugin.elasticsearch.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.client.AllocationExplanation;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.CheckDescriptor;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the indices of a test restore. The restore itself has already verified the checksum of
 * every file.
 */
public final class CheckIndices implements AgentAction<CheckIndices.Parameters> {
  /** The parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("The minimum number of indices, without the server's own.")
          @Pattern(regexp = "\\d{1,9}", message = "a whole number")
          @Nullable String indexCount) {}

  static long countUserIndices(List<String> indices) {
    return indices.stream().filter(index -> !InternalIndices.isInternal(index)).count();
  }

  /** Returns NAME/UUID for each of the users' indices, open or closed. */
  static Set<String> userIndexIds(RestApi api) {
    return api.get("/_cat/indices?h=index,uuid&format=json&expand_wildcards=all").items().stream()
        .filter(index -> !InternalIndices.isInternal(index.text("index")))
        .map(index -> index.text("index") + "/" + index.text("uuid"))
        .collect(Collectors.toSet());
  }

  static List<String> listIndices(RestApi api) {
    return api.get("/_cat/indices?h=index&format=json&expand_wildcards=all").items().stream()
        .map(index -> index.text("index"))
        .toList();
  }

  /**
   * Returns the indices with a primary shard that is not active. Cluster health doesn't show them
   * all: it is yellow, not red, while a primary waits for its first allocation.
   */
  static Set<String> indicesWithInactivePrimary(RestApi api) {
    return api.get("/_cat/shards?h=i,p,st&format=json").items().stream()
        .filter(
            shard -> shard.text("p").equals("p") && !shard.text("st").matches("STARTED|RELOCATING"))
        .map(shard -> shard.text("i"))
        .collect(Collectors.toSet());
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "check-data", Parameters.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Checks that every primary shard is active and can be searched.";
  }

  @Override
  public Optional<CheckDescriptor> check() {
    return Optional.of(new CheckDescriptor(Set.of(TakeSnapshot.NAME)));
  }

  @Override
  public ActionResult run(Parameters expected, ActionContext context) {
    RestApi api = LocalServer.of(context.instance()).connect().withTimeout(Duration.ofMinutes(10));
    if (!indicesWithInactivePrimary(api).isEmpty()) {
      throw PluginException.user(
          "Data are missing, because %s.".formatted(AllocationExplanation.ofUnassigned(api)));
    }
    long indices = countUserIndices(listIndices(api));
    if (expected.indexCount() != null && indices < Long.parseLong(expected.indexCount())) {
      throw PluginException.user(
          "The cluster has %s indices, but %s are expected."
              .formatted(indices, expected.indexCount()));
    }
    JsonValue count = api.get("/*,-.opendistro_security*/_count");
    if (count.number("_shards", "failed") > 0) {
      throw PluginException.user(
          "%s shards can't be searched.".formatted(count.number("_shards", "failed")));
    }
    return new ActionResult(
        "All shards can be searched.",
        Map.of("indexCount", String.valueOf(indices), "documents", count.text("count")));
  }
}
