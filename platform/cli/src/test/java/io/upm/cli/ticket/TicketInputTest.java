package io.upm.cli.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.cli.support.CliException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of parameters and times that users type. */
class TicketInputTest {
  private static final String WORKFLOW =
      """
      {"name": "all-types", "schema": {"type": "object", "required": ["newName", "units"], "properties": {
        "newName": {"type": "string"},
        "units": {"type": "integer", "default": 1},
        "share": {"type": "number"},
        "verify": {"type": "boolean"},
        "ports": {"type": "array", "items": {"type": "integer"}},
        "labels": {"type": "object", "additionalProperties": {"type": "string"}},
        "store": {"type": "object", "properties": {"days": {"type": "integer"}, "key": {"type": "string", "format": "password"}}}}}}
      """;

  private static WorkflowParameters parameters() throws JsonProcessingException {
    return new WorkflowParameters(new JsonMapper().readTree(WORKFLOW));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "new-name | 17.10 | \"newName\":\"17.10\"",
        "UNITS | +3 | \"units\":3",
        "share | .5 | \"share\":0.5",
        "verify | No | \"verify\":false",
        "ports | 1, 2, | \"ports\":[1,2]",
        "ports | [3] | \"ports\":[3]",
        "labels.example.com/env | 1 | \"labels\":{\"example.com/env\":\"1\"}",
        "labels | {\"a\": \"b\"} | \"labels\":{\"a\":\"b\"}",
        "store.days | 7 | \"store\":{\"days\":7}"
      })
  void convertsValuesByTheSchema(String name, String text, String json)
      throws JsonProcessingException {
    WorkflowParameters parameters = parameters();
    parameters.set("newName", "a");

    parameters.setFromArgument(name, text);

    assertThat(parameters.complete().toString()).contains(json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "units | three | units: \"three\" is not allowed. Use a whole number.",
        "units | 99999999999999999999 | Use a whole number.",
        "share | 1,5 | Use a number such as 1.5.",
        "verify | maybe | Use true or false.",
        "labels | a=b | set its fields as labels.a=b",
        "unit | 1 | has no parameter \"unit\". Use one of: newName, units,",
        "units.a | 1 | has no parameter \"units.a\"",
        "store.key | hunter2 | --set-file store.key=FILE",
        "store | {\"key\": \"hunter2\"} | --set-file store=FILE",
        "labels.password | hunter2 | --set-file labels.password=FILE"
      })
  void refusesOtherValuesInOneMessage(String name, String text, String message) {
    assertThatThrownBy(() -> parameters().setFromArgument(name, text))
        .isInstanceOf(CliException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void namesTheMissingParametersThatHaveNoDefault() {
    assertThatThrownBy(() -> parameters().complete())
        .hasMessageContaining("needs a value for: newName.");
  }

  @ParameterizedTest
  @CsvSource({
    "2027-03-01T22:00:00Z, 2027-03-01T22:00:00Z",
    "' 2027-03-01 22:00 utc ', 2027-03-01T22:00:00Z",
    "2027-03-01 23:00 +0100, 2027-03-01T22:00:00Z",
    "2027-03-01T17:00-05:00, 2027-03-01T22:00:00Z",
    "90m, 1970-01-01T01:30:00Z",
    "+2 D, 1970-01-03T00:00:00Z"
  })
  void readsStartTimes(String text, Instant expected) {
    assertThat(StartTime.parse(text, Instant.EPOCH)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027-03-01 22:00", "2027-02-30T22:00Z", "tonight", "2", ""})
  void guessesNoStartTime(String text) {
    assertThatThrownBy(() -> StartTime.parse(text, Instant.EPOCH))
        .hasMessageContaining("use a time with its zone");
  }
}
