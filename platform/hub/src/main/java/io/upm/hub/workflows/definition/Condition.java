package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * A test of a value that a step has read, or of a reference. It does no I/O.
 *
 * @param pointer the subject within the value that was read
 * @param reference the subject instead, unless it is a missing node
 * @param operand what the subject is compared with
 * @param nested the conditions of the tests that have some
 * @param message empty for the default
 */
public record Condition(
    String pointer,
    JsonNode reference,
    Test test,
    JsonNode operand,
    List<Condition> nested,
    String message) {

  /** The tests, with their fields in a file. */
  enum Test {
    EQUALS("equals"),
    NOT_EQUALS("notEquals"),
    IN("in"),
    NOT_IN("notIn"),
    AT_LEAST("atLeast"),
    AT_MOST("atMost"),
    EXISTS("exists"),
    SOME("some"),
    EVERY("every"),
    NONE("none"),
    ANY_OF("anyOf");

    final String field;

    Test(String field) {
      this.field = field;
    }
  }

  public static boolean allHold(List<Condition> conditions, JsonNode read, Template.Scope scope) {
    return conditions.stream().allMatch(condition -> condition.holds(read, scope));
  }

  public boolean holds(JsonNode read, Template.Scope scope) {
    JsonNode subject = subject(read, scope);
    JsonNode expected = Template.resolve(operand, scope);
    return switch (test) {
      case EQUALS -> isEqual(subject, expected);
      case NOT_EQUALS -> !isEqual(subject, expected);
      case IN -> expected.valueStream().anyMatch(item -> isEqual(subject, item));
      case NOT_IN -> expected.valueStream().noneMatch(item -> isEqual(subject, item));
      case AT_LEAST -> compares(subject, expected, order -> order >= 0);
      case AT_MOST -> compares(subject, expected, order -> order <= 0);
      case EXISTS -> isPresent(subject) == expected.asBoolean();
      case SOME -> subject.valueStream().anyMatch(item -> allHold(nested, item, scope));
      // A misspelled pointer or a 404 must not satisfy it.
      case EVERY ->
          subject.isContainerNode()
              && subject.valueStream().allMatch(item -> allHold(nested, item, scope));
      case NONE -> subject.valueStream().noneMatch(item -> allHold(nested, item, scope));
      case ANY_OF -> nested.stream().anyMatch(condition -> condition.holds(read, scope));
    };
  }

  /** Returns the file's message, or else the subject's value and the test. */
  public String explain(JsonNode read, Template.Scope scope) {
    if (!message.isEmpty()) {
      return Template.message(message, scope);
    }
    JsonNode subject = subject(read, scope);
    return "%s is %s, and the workflow tests it with \"%s\"."
        .formatted(
            reference.isMissingNode()
                ? pointer.isEmpty() ? "The value" : "The field " + pointer
                : "The value " + reference.asText(),
            !isPresent(subject) ? "absent" : subject.isValueNode() ? subject : "present",
            nested.isEmpty()
                ? test.field + ": " + Template.textOf(Template.resolve(operand, scope))
                : test.field);
  }

  private JsonNode subject(JsonNode read, Template.Scope scope) {
    return reference.isMissingNode() ? read.at(pointer) : Template.resolve(reference, scope);
  }

  private static boolean isPresent(JsonNode value) {
    return !value.isMissingNode() && !value.isNull();
  }

  private static boolean isEqual(JsonNode one, JsonNode other) {
    if (!isPresent(one) || !isPresent(other)) {
      return false;
    }
    return one.isValueNode() && other.isValueNode()
        ? one.asText().equals(other.asText())
        : one.equals(other);
  }

  private static boolean compares(JsonNode subject, JsonNode bound, IntPredicate order) {
    return numberOf(subject)
        .flatMap(number -> numberOf(bound).map(number::compareTo))
        .filter(order::test)
        .isPresent();
  }

  private static Optional<BigDecimal> numberOf(JsonNode value) {
    if (value.isArray()) {
      return Optional.of(BigDecimal.valueOf(value.size()));
    }
    return value.isNumber()
        ? Optional.of(value.decimalValue())
        : Optional.of(value.asText())
            .filter(text -> text.matches("-?\\d{1,18}(\\.\\d{1,18})?"))
            .map(BigDecimal::new);
  }
}
