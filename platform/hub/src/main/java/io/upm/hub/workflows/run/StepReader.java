package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.workflows.definition.Condition;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.definition.Template;
import io.upm.hub.workflows.definition.Workflow;
import java.util.Optional;

/** Reads the value of a check or an await, and tests its conditions. */
record StepReader(StepRoutes routes) {
  private static final int MAX_VALUE_LENGTH = 262_144;

  /**
   * What a step has read.
   *
   * @param scope has the value as {@code ${value}}
   * @param failure the message of the first condition of {@code failIf} that holds
   * @param unmet the message of the first required condition that doesn't hold
   */
  record Finding(
      JsonNode value, Template.Scope scope, Optional<String> failure, Optional<String> unmet) {
    /** Returns what later steps can refer to. A value that none of them uses is not stored. */
    ObjectNode result(Workflow workflow, Workflow.Step step) {
      if (value.isMissingNode() || !workflow.source().contains("steps." + step.name() + ".")) {
        return HubJson.object();
      }
      if (value.toString().length() > MAX_VALUE_LENGTH) {
        throw new ApiProblem(
            ApiProblem.Reason.TOO_LARGE,
            "Step %s has read more than %d characters. Use select to keep only one item."
                .formatted(step.name(), MAX_VALUE_LENGTH));
      }
      return HubJson.object().set("value", value);
    }
  }

  /**
   * @param values the object that references start at
   */
  Finding read(Workflow.Reading reading, ObjectNode values, Caller caller) {
    Template.Scope scope = Template.Scope.of(values);
    if (reading.request().isEmpty()) {
      return judge(reading, MissingNode.getInstance(), values, "");
    }
    StepRoutes.Call call = routes.resolve(reading.request().get(), scope);
    JsonNode answer;
    try {
      answer = routes.read(call, caller);
    } catch (ApiProblem problem) {
      if (problem.reason() != ApiProblem.Reason.NOT_FOUND) {
        throw problem;
      }
      return judge(reading, MissingNode.getInstance(), values, problem.detail());
    }
    JsonNode value = reading.selection().map(one -> select(one, answer, scope)).orElse(answer);
    return judge(
        reading,
        value,
        values,
        value.isMissingNode() ? "No item of %s matches.".formatted(call.path()) : "");
  }

  static JsonNode select(Workflow.Selection selection, JsonNode answer, Template.Scope scope) {
    return answer
        .at(selection.from())
        .valueStream()
        .filter(item -> Condition.allHold(selection.where(), item, scope))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  /**
   * @param absence why there is no value; empty if there is one, or if nothing was read
   */
  static Finding judge(
      Workflow.Reading reading, JsonNode value, ObjectNode values, String absence) {
    ObjectNode withValue = HubJson.object().setAll(values);
    Template.Scope scope = Template.Scope.of(withValue.set("value", value));
    Optional<String> failure =
        reading.failIf().stream()
            .filter(condition -> condition.holds(value, scope))
            .findFirst()
            .map(condition -> condition.explain(value, scope));
    Optional<String> unmet =
        reading.required().isEmpty()
            ? Optional.of(absence).filter(text -> !text.isEmpty())
            : reading.required().stream()
                .filter(condition -> !condition.holds(value, scope))
                .findFirst()
                .map(condition ->
                    absence.isEmpty() || explainsAbsence(condition, reading)
                        ? condition.explain(value, scope)
                        : absence);
    return new Finding(value, scope, failure, unmet);
  }

  /** A message about a field of an object would mislead if the whole object is missing. */
  private static boolean explainsAbsence(Condition condition, Workflow.Reading reading) {
    return !condition.message().isEmpty()
        && (condition.pointer().isEmpty() || reading.selection().isPresent());
  }
}
