package io.upm.runtime.validation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.upm.api.Names;
import io.upm.api.NodeAffinityPresetSpec;
import io.upm.api.UpdateStrategySpec;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates node placement and the update strategy. */
public final class PlacementRules {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Pattern LABEL_VALUE =
      Pattern.compile("([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?");
  private static final Pattern NODE = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

  private PlacementRules() {}

  static List<Problem> check(SetSubject subject) {
    var problems = new ArrayList<Problem>();
    var spec = subject.spec();
    for (NodeAffinityPresetSpec preset : spec.nodeAffinityPreset()) {
      checkPreset(preset, problems);
    }
    problems.addAll(SpreadRules.check(spec.topologySpreadConstraints()));
    if (spec.updateStrategy() != null) {
      checkStrategy(spec.updateStrategy(), problems);
    }
    String map = subject.annotations().get(Names.ANNOTATION_NODE_MAP);
    if (map != null) {
      checkNodeMap(map, problems);
    }
    return problems;
  }

  /**
   * Parses the node map annotation into node names by unit. The result is empty if it is invalid.
   */
  public static SortedMap<String, String> nodes(@Nullable String annotation) {
    var nodes = new TreeMap<String, String>();
    if (annotation == null) {
      return nodes;
    }
    try {
      for (var entry : MAPPER.readTree(annotation).properties()) {
        if (entry.getValue().isTextual() && !Names.NO_NODE.equals(entry.getValue().asText())) {
          nodes.put(entry.getKey(), entry.getValue().asText());
        }
      }
    } catch (JsonProcessingException e) {
      nodes.clear();
    }
    return nodes;
  }

  private static void checkPreset(NodeAffinityPresetSpec preset, List<Problem> problems) {
    if (!LabelKeys.isValid(preset.key())) {
      problems.add(new Problem("spec.nodeAffinityPreset.key", preset.key(), LabelKeys.ALLOWED));
    }
    String field = "spec.nodeAffinityPreset." + preset.key() + ".values";
    if (preset.values().isEmpty()) {
      problems.add(new Problem(field, "", "list at least one value of the label"));
    }
    preset.values().stream()
        .filter(value -> !LABEL_VALUE.matcher(value).matches())
        .forEach(value ->
            problems.add(
                new Problem(
                    field,
                    value,
                    "use a label value of at most 63 letters, digits, \"-\", \"_\" and \".\"")));
  }

  private static void checkStrategy(UpdateStrategySpec strategy, List<Problem> problems) {
    var rolling = strategy.rollingUpdate();
    if (rolling == null) {
      return;
    }
    if (rolling.partition() != null && rolling.partition() < 0) {
      problems.add(
          new Problem(
              "spec.updateStrategy.rollingUpdate.partition",
              rolling.partition().toString(),
              "use 0, or the ordinal of the first unit to update"));
    }
    if (rolling.maxUnavailable() != null && rolling.maxUnavailable() < 1) {
      problems.add(
          new Problem(
              "spec.updateStrategy.rollingUpdate.maxUnavailable",
              rolling.maxUnavailable().toString(),
              "use at least 1, because with 0 no unit could ever be updated"));
    }
  }

  private static void checkNodeMap(String map, List<Problem> problems) {
    String field = "metadata.annotations." + Names.ANNOTATION_NODE_MAP;
    String allowed =
        "use a JSON object that maps unit names to node names, such as" + " {\"db-0\":\"node-a\"}";
    JsonNode tree;
    try {
      tree = MAPPER.readTree(map);
    } catch (JsonProcessingException e) {
      problems.add(new Problem(field, map, allowed));
      return;
    }
    if (!tree.isObject()) {
      problems.add(new Problem(field, map, allowed));
      return;
    }
    for (Map.Entry<String, JsonNode> entry : tree.properties()) {
      String node = entry.getValue().asText();
      if (!entry.getValue().isTextual()
          || !(Names.NO_NODE.equals(node) || NODE.matcher(node).matches())) {
        problems.add(new Problem(field + "." + entry.getKey(), node, "use the name of a node"));
      }
    }
  }
}
