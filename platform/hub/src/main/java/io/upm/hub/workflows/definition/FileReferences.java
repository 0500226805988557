package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the references of a file against its parameters and the steps that were read so far. A
 * reference is early if its value is known when the plan is made, and late otherwise.
 */
public final class FileReferences {
  private static final List<String> RESULTS_OF_APPLY =
      List.of(
          "created",
          "cluster",
          "project",
          "object",
          "action",
          "summary",
          "generation",
          "time",
          "takesTime");

  private final List<String> parameters;
  private final Map<String, List<String>> results = new LinkedHashMap<>();
  private final Set<String> earlySteps = new HashSet<>();

  FileReferences(List<String> parameters) {
    this.parameters = parameters;
  }

  void add(String step, Workflow.Action action, boolean early) {
    switch (action) {
      case Workflow.Apply _ -> results.put(step, RESULTS_OF_APPLY);
      case Workflow.Check _, Workflow.Await _ -> results.put(step, List.of("value"));
      default -> {}
    }
    if (early) {
      earlySteps.add(step);
    }
  }

  void check(RequestFields item, String... fields) {
    check(item, List.of("parameters", "run", "steps"), fields);
  }

  private void check(RequestFields item, List<String> roots, String... fields) {
    for (String field : fields) {
      for (String reference : Template.references(item.path(field), item.tree().path(field))) {
        List<String> parts = List.of(reference.split("\\.", -1));
        var prefix = new ArrayList<String>();
        for (List<String> allowed = roots; ; allowed = allowedAfter(prefix)) {
          String part = prefix.size() < parts.size() ? parts.get(prefix.size()) : "";
          if (!allowed.contains(part)) {
            throw unknown(item.path(field), reference, prefix, allowed);
          }
          prefix.add(part);
          if (prefix.size() == lengthOfKnownPrefix(prefix.getFirst())) {
            break;
          }
        }
      }
    }
  }

  /** Also allows {@code ${value}}. */
  void checkWithValue(RequestFields item, String... fields) {
    check(item, List.of("parameters", "run", "steps", "value"), fields);
  }

  boolean hasLate(RequestFields item, String field) {
    return Template.references(field, item.tree().path(field)).stream().anyMatch(this::isLate);
  }

  void requireEarly(RequestFields item, String... fields) {
    check(item, fields);
    for (String field : fields) {
      requireEarly(
          item.path(field),
          item.tree().path(field),
          "Only the request of an apply that declares its effect may use it.");
    }
  }

  /** The cluster and the project decide which approvals a step needs. */
  void requireEarlyTarget(String field, String path) {
    List<String> segments = StepRoutes.segmentsOf(path);
    for (int index = 1; index < segments.size(); index++) {
      if (Set.of("clusters", "projects").contains(segments.get(index - 1))) {
        requireEarly(
            field,
            TextNode.valueOf(segments.get(index)),
            "Take the cluster and the project from a parameter, or from one of the first checks.");
      }
    }
  }

  private void requireEarly(String field, JsonNode template, String advice) {
    for (String reference : Template.references(field, template)) {
      if (isLate(reference)) {
        throw ApiProblem.invalid(
            field, "${%s} is not known when the plan is made. %s".formatted(reference, advice));
      }
    }
  }

  private boolean isLate(String reference) {
    return isLate(reference, earlySteps);
  }

  public static boolean isLate(String reference, Set<String> earlySteps) {
    return reference.equals("run.number")
        || (reference.startsWith("steps.") && !earlySteps.contains(reference.split("\\.", -1)[1]));
  }

  private static int lengthOfKnownPrefix(String root) {
    return switch (root) {
      case "value" -> 1;
      case "steps" -> 3;
      default -> 2;
    };
  }

  private List<String> allowedAfter(List<String> prefix) {
    return switch (prefix.getFirst()) {
      case "parameters" -> parameters;
      case "run" -> List.of("number", "requester");
      default ->
          prefix.size() == 1
              ? List.copyOf(results.keySet())
              : results.getOrDefault(prefix.get(1), List.of());
    };
  }

  private static ApiProblem unknown(
      String field, String reference, List<String> prefix, List<String> allowed) {
    String start = prefix.isEmpty() ? "At the start" : "After " + String.join(".", prefix);
    return ApiProblem.invalid(
        field,
        "${%s} is unknown here. %s"
            .formatted(
                reference,
                allowed.isEmpty()
                    ? "There are no %s to refer to.".formatted(prefix.getFirst())
                    : "%s, use one of %s.".formatted(start, String.join(", ", allowed))));
  }
}
