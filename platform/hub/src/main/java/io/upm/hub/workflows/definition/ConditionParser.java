package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import io.upm.hub.workflows.definition.Condition.Test;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the conditions of a workflow file.
 *
 * @param reads whether there is a value that {@code at} can point into
 */
record ConditionParser(boolean reads) {
  private static final List<String> TESTS =
      Arrays.stream(Test.values()).map(test -> test.field).toList();

  List<Condition> parse(RequestFields parent, String field) {
    return parent.objects(field).stream().map(this::condition).toList();
  }

  private Condition condition(RequestFields fields) {
    fields.only(
        Stream.concat(Stream.of("at", "value", "message"), TESTS.stream()).toArray(String[]::new));
    List<Test> tests = Arrays.stream(Test.values()).filter(one -> fields.has(one.field)).toList();
    if (tests.size() != 1) {
      throw ApiProblem.invalid(
          fields.path(tests.isEmpty() ? "equals" : tests.getLast().field),
          "A condition has exactly one of these tests: %s.".formatted(String.join(", ", TESTS)));
    }
    Test test = tests.getFirst();
    checkSubject(fields, test);
    List<Condition> nested =
        switch (test) {
          case ANY_OF -> parse(fields, test.field);
          case SOME, EVERY, NONE ->
              new ConditionParser(/* reads= */ true).parse(fields, test.field);
          default -> List.of();
        };
    return new Condition(
        pointer(fields, "at"),
        fields.has("value")
            ? TextNode.valueOf(fields.requiredText("value"))
            : MissingNode.getInstance(),
        test,
        operand(fields, test),
        nested,
        fields.text("message").orElse(""));
  }

  private void checkSubject(RequestFields fields, Test test) {
    if (test == Test.ANY_OF) {
      fields.only(test.field, "message");
    } else if (fields.has("at") && (fields.has("value") || !reads)) {
      throw ApiProblem.invalid(
          fields.path("at"),
          "Use either at, for what the step has read with get, or value, for a reference.");
    } else if (!reads && !fields.has("value")) {
      throw fields.missing("value");
    }
  }

  private static JsonNode operand(RequestFields fields, Test test) {
    JsonNode operand = fields.tree().path(test.field);
    boolean isReference = Template.hasReference(operand.asText());
    return switch (test) {
      case EXISTS ->
          BooleanNode.valueOf(
              fields.flag(test.field).orElseThrow(() -> fields.missing(test.field)));
      case IN, NOT_IN -> {
        if (!operand.isArray() && !isReference) {
          throw ApiProblem.invalid(fields.path(test.field), "It must be a list.");
        }
        yield operand;
      }
      case AT_LEAST, AT_MOST -> {
        if (!operand.isNumber() && !isReference) {
          throw ApiProblem.notAllowed(
              fields.path(test.field), Template.textOf(operand), "a number or a reference");
        }
        yield operand;
      }
      case EQUALS, NOT_EQUALS -> operand;
      case SOME, EVERY, NONE, ANY_OF -> MissingNode.getInstance();
    };
  }

  static String pointer(RequestFields fields, String field) {
    String pointer = fields.text(field).orElse("");
    if (!pointer.isEmpty() && (!pointer.startsWith("/") || Template.hasReference(pointer))) {
      throw ApiProblem.notAllowed(
          fields.path(field), pointer, "a JSON pointer without references, such as /items/0/name");
    }
    return pointer;
  }
}
