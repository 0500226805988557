package io.upm.plugin.elasticsearch.client;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Summarizes a response of the allocation explain API as a clause for a message. */
public final class AllocationExplanation {
  private static final String PATH = "/_cluster/allocation/explain";

  /**
   * These allocation deciders are quoted last. They say NO as a consequence of another problem, or
   * in nearly every cluster.
   */
  private static final List<String> VAGUE_DECIDERS = List.of("restore_in_progress", "same_shard");

  private AllocationExplanation() {}

  /** Explains one unassigned shard, a primary if there is one. */
  public static String ofUnassigned(RestApi api) {
    return explainUnassigned(api, AllocationExplanation::describe);
  }

  /** Explains one unassigned shard, and says what the user can do if its data may be lost. */
  public static String ofUnassignedWithAdvice(RestApi api) {
    return explainUnassigned(
        api, shard -> describe(shard) + LostShard.advice(shard).map(". "::concat).orElse(""));
  }

  private static String explainUnassigned(RestApi api, Function<JsonValue, String> toText) {
    // Without a body, the server picks any unassigned copy.
    Map<String, ?> primary = unassignedPrimary(api);
    RestResponse response = api.send(primary.isEmpty() ? "GET" : "POST", PATH, primary);
    return response.succeeded() ? toText.apply(response.requireSuccess()) : response.error();
  }

  private static Map<String, ?> unassignedPrimary(RestApi api) {
    return api
        .get(
            "/_cluster/health?local=true&level=shards&filter_path=indices.*.shards.*.primary_active")
        .fields("indices")
        .entrySet()
        .stream()
        .flatMap(index ->
            index.getValue().fields("shards").entrySet().stream()
                .filter(shard -> shard.getValue().text("primary_active").equals("false"))
                .<Map<String, ?>>map(shard ->
                    Map.of(
                        "index",
                        index.getKey(),
                        "shard",
                        Integer.parseInt(shard.getKey()),
                        "primary",
                        true)))
        .findFirst()
        .orElse(Map.of());
  }

  static String describe(JsonValue explanation) {
    return "%s shard %s of index %s is unassigned (%s): %s"
        .formatted(
            explanation.text("primary").equals("true") ? "primary" : "replica",
            explanation.text("shard"),
            explanation.text("index"),
            explanation.text("unassigned_info", "reason"),
            deciderRefusal(explanation)
                .orElse(explanation.text("allocate_explanation").replaceFirst("\\.( .*)?$", "")));
  }

  /**
   * Explains why a shard can't be moved off its node. Returns empty if another node would accept
   * it.
   */
  public static Optional<String> ofUnmovable(RestApi api, Map<String, ?> shard) {
    RestResponse response = api.send("POST", PATH, shard);
    return response.succeeded()
            && response.requireSuccess().text("can_move_to_other_node").equals("no")
        ? deciderRefusal(response.requireSuccess())
            .or(() -> Optional.of("there is no other data node"))
        : Optional.empty();
  }

  private static Optional<String> deciderRefusal(JsonValue explanation) {
    return explanation.items("node_allocation_decisions").stream()
        .flatMap(node -> node.items("deciders").stream())
        .filter(decider -> decider.text("decision").equals("NO"))
        .min(
            Comparator.comparing(
                    (JsonValue decider) -> decider.text("explanation").contains("[upm_"))
                .thenComparingInt(decider -> VAGUE_DECIDERS.indexOf(decider.text("decider"))))
        .map(decider ->
            switch (decider.text("decider")) {
              case "same_shard" -> "every eligible node already has a copy";
              case "enable" ->
                  decider.text("explanation")
                      + ". Reset that setting, because UPM's restarts don't need it";
              case "disk_threshold" -> "the eligible nodes are above a disk watermark";
              case "max_retry" ->
                  "its recovery failed repeatedly (%s). After fixing that, run POST _cluster/reroute?retry_failed=true"
                      .formatted(rootCause(explanation));
              case "restore_in_progress" ->
                  "its restore failed (%s)".formatted(rootCause(explanation));
              default -> decider.text("explanation").lines().findFirst().orElse("");
            });
  }

  /**
   * Extracts the root cause from {@code unassigned_info.details}. That is a stack trace, or in
   * older versions one line with the nested causes.
   */
  private static String rootCause(JsonValue explanation) {
    String last =
        explanation
            .text("unassigned_info", "details")
            .replaceFirst("(?s).*(Caused by|nested): ", "");
    return last.lines().findFirst().orElse("no node accepted the shard").strip();
  }
}
