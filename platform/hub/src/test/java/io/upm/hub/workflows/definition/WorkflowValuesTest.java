package io.upm.hub.workflows.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.workflows.run.RunSecrets;
import io.upm.hub.workflows.run.WrittenObject;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** References, conditions, parameters, and what a status says about a write. */
class WorkflowValuesTest {
  private static final Template.Scope SCOPE =
      Template.Scope.of(
          yaml("p: {name: orders, units: 3, spec: {a: [1, null]}, text: '${p.name}'}"));
  private static final ParameterSchema FORM =
      ParameterSchema.parse(
          RequestFields.of(
              yaml(
                  """
                  parameters:
                    required: [name]
                    properties:
                      name: {type: string, x-picker: database, pattern: '^[a-z]+$'}
                      units: {type: integer, minimum: 1, maximum: 9, default: 1}
                      share: {type: number, maximum: 1}
                      mode: {type: string, enum: [Fast, Safe]}
                      force: {type: boolean}
                      at: {type: string, format: date-time}
                      pin: {type: string, format: password, minLength: 4}
                      zones: {type: array, maxItems: 2, items: {type: string, maxLength: 1}}
                      labels: {type: object, additionalProperties: {type: string}}
                      patch: {type: object}
                  """),
              ""));

  private static ObjectNode yaml(String text) {
    return WorkflowYaml.read(text, Function.identity());
  }

  @Test
  void replacesReferencesAndDropsWhatIsAbsent() {
    JsonNode template =
        yaml(
            """
            whole: ${p.spec}
            number: ${p.units}
            text: ${p.name}-${p.spec.a.0} $${p.name}
            inserted: <${p.text}>
            absent: ${p.none}
            items: ["${p.none}", "${p.none ?? p.name}", "${p.spec.a.1 ?? 'x'}"]
            removed: null
            version: 17.10
            """);

    assertThat(Template.resolve(template, SCOPE))
        .hasToString(
            "{'whole':{'a':[1,null]},'number':3,'text':'orders-1 ${p.name}','inserted':'<${p.name}>','items':['orders','x'],'removed':null,'version':17.10}"
                .replace('\'', '"'));
    assertThat(Template.message("a${p.none}b", SCOPE)).isEqualTo("ab");
    assertThatThrownBy(() -> Template.requiredText("a${p.none}", SCOPE))
        .hasMessage("The workflow needs ${p.none}, which has no value.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at: /name, equals: "${p.name}" | true
          at: /count, equals: "3" | true
          at: /none, equals: "${p.none}" | false
          at: /none, notEquals: x | true
          at: /name, in: [a, orders] | true
          at: /name, notIn: [a, orders] | false
          at: /count, atLeast: "${p.units}" | true
          at: /units, atMost: 1 | false
          at: /none, atMost: 1 | false
          at: /none, exists: false | true
          exists: true | true
          value: "${p.units}", atLeast: 4 | false
          at: /units, some: [{at: /ready, equals: false}] | true
          at: /units, every: [{at: /ready, equals: true}] | false
          at: /none, every: [{at: /ready, equals: true}] | false
          at: /units, none: [{at: /ready, exists: false}] | true
          anyOf: [{at: /name, equals: x}, {at: /count, equals: 3}] | true
          """)
  void testsConditions(String condition, boolean holds) {
    JsonNode read = yaml("{name: orders, count: 3, units: [{ready: true}, {ready: false}]}");
    RequestFields step = RequestFields.of(yaml("until: [{%s}]".formatted(condition)), "");

    assertThat(Condition.allHold(new ConditionParser(true).parse(step, "until"), read, SCOPE))
        .isEqualTo(holds);
  }

  @Test
  void readsParametersAsPeopleTypeThem() {
    ObjectNode clean =
        FORM.read(
            yaml(
                "{name: ' Orders ', units: ' ', mode: safe, force: 'yes', at: 2027-03-01 23:00+01:00, pin: ' ab ', zones: [a, ''], labels: {a: 1}, patch: {a: null}}"));

    assertThat(clean)
        .isEqualTo(
            yaml(
                "{name: orders, units: 1, mode: Safe, force: true, at: '2027-03-01T22:00:00Z', pin: ' ab ', zones: [a], labels: {a: '1'}, patch: {a: null}}"));
    var secrets = new RunSecrets(FORM, clean);
    assertThat(secrets.shownParameters().path("pin").asText()).isEqualTo("<redacted>");
    assertThat(secrets.json(yaml("{a: [' ab ']}")).at("/a/0").asText()).isEqualTo("<redacted>");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name: "" | name: This field is required.
          name: a1 | name: "a1" is not allowed. Use a value that matches ^[a-z]+$.
          name: a, unit: 1 | unit: This field is unknown.
          name: a, units: 10 | units: "10" is not allowed. Use a whole number from 1 to 9.
          name: a, share: 1.5 | share: "1.5" is not allowed. Use at most 1.
          name: a, pin: abc | pin: "(hidden)" is not allowed. Use at least 4 characters.
          name: a, zones: a | zones: It must be a list of 0 to 2 items.
          name: a, zones: [a, bb] | zones[1]: "bb" is not allowed. Use at most 1 characters.
          name: a, patch: [] | patch: It must be a JSON object.
          """)
  void namesTheParameterThatIsInvalid(String values, String message) {
    assertThatThrownBy(() -> FORM.read(yaml("{" + values + "}")))
        .hasMessageStartingWith("parameters." + message);
  }

  @Test
  void refusesAVersionThatHasLostItsTrailingZero() {
    assertThatThrownBy(() -> FORM.read(HubJson.object().put("name", 17.10)))
        .hasMessageStartingWith("parameters.name: 17.1 was sent as a number");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CREATE | Database | status: {observedGeneration: 1, conditions: [{type: Ready, status: "True"}]} | WAITING
          CREATE | Database | status: {observedGeneration: 2, conditions: [{type: Ready, status: "True"}]} | DONE
          CREATE | Database | status: {observedGeneration: 2, conditions: [{type: Ready, reason: Invalid}]} | FAILED
          CREATE | Backup | status: {phase: Succeeded} | DONE
          CREATE | Backup | spec: {verify: {}}, status: {phase: Succeeded} | WAITING
          CREATE | Backup | spec: {verify: {}}, status: {phase: Succeeded, trial: {phase: Failed}} | FAILED_REPEATABLY
          MERGE | Backup | status: {phase: Succeeded} | WAITING
          CREATE | GrpcCall | status: {phase: Cancelled} | FAILED_REPEATABLY
          MERGE | GrpcCall | status: {phase: Cancelled} | DONE
          DELETE | UnitSet | status: {} | WAITING
          """)
  void judgesAWriteByTheStatusOfItsGeneration(
      ClusterWrite.Verb verb, String kind, String live, WrittenObject.State state) {
    var written = new WrittenObject(verb, kind, "a", "/a", "uid", 2);

    assertThat(written.progress(yaml("{metadata: {uid: uid}, %s}".formatted(live))).state())
        .isEqualTo(state);
  }

  @Test
  @Timeout(20)
  void refusesAValueForWhichAPatternWouldBacktrackOrRecurseWithoutEnd() {
    assertThatThrownBy(() -> BoundedPattern.find("name", "^(.*a){20}$", "a".repeat(100) + "!"))
        .hasMessageContaining("takes too long");
    assertThatThrownBy(() -> BoundedPattern.find("name", "^(a|bc)*$", "abc".repeat(500_000)))
        .hasMessageContaining("takes too long");
    assertThat(BoundedPattern.find("name", "^[a-z]+$", "a".repeat(16_384))).isTrue();
  }

  @Test
  void refusesReferencesAndAliasesThatMultiplyALongText() {
    String text = "x".repeat(30_000);
    Template.Scope scope = Template.Scope.of(yaml("p: " + text));

    assertThatThrownBy(() -> Template.message("${p}".repeat(10_000), scope))
        .hasMessageContaining("512 KiB");
    assertThatThrownBy(
            () -> Template.resolve(yaml("a: [%s]".formatted("'${p}', ".repeat(5000))), scope))
        .hasMessageContaining("512 KiB");
    assertThatThrownBy(() -> yaml("a: &a %s\nb: [%s]".formatted(text, "*a, ".repeat(5000))))
        .hasMessageContaining("1024 KiB");
    assertThatThrownBy(() -> yaml("? %s\n: [%s]".formatted(text, "1, ".repeat(9000))))
        .hasMessageContaining("1024 KiB");
  }

  @Test
  void aValueForASpecMayBeAsLongAsInAManifest() {
    String script = "x".repeat(100_000);
    ObjectNode body = HubJson.object();
    body.putObject("labels").put("init_sql", script);

    assertThat(RequestFields.of(body, "").textMap("labels")).containsValue(script);
    assertThat(FORM.read(body.put("name", "a")).at("/labels/init_sql").asText()).isEqualTo(script);
  }
}
