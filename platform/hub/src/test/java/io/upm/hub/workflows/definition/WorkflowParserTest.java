package io.upm.hub.workflows.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.hub.api.ApiProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkflowParserTest {
  private static final String START =
      """
      name: test
      title: A test
      parameters: {properties: {name: {type: string}}}
      steps:
      """;
  private static final String APPLY =
      "- {name: change, kind: apply, title: Change, method: post, path: /a}\n";

  private static Workflow parse(String source) {
    return WorkflowParser.parse(source, (_, path) -> !path.equals("/unknown"));
  }

  private static List<String> kinds(Workflow workflow) {
    return workflow.steps().stream().map(Workflow.Step::kind).toList();
  }

  @Test
  void readsTheBuiltInFilesAndTheManualsExample() throws Exception {
    WorkflowCatalog.BUILT_IN.forEach(name ->
        assertThat(
                WorkflowParser.parse(
                        WorkflowCatalog.builtInSource(name), WorkflowParser.Routes.UNCHECKED)
                    .name())
            .isEqualTo(name));
    String manual = Files.readString(Path.of("../../docs/hub/workflows.md"));
    assertThat(kinds(parse(manual.split("```(yml)?", -1)[1])))
        .containsExactly("plan", "approve", "waitUntil", "apply", "await", "apply", "await");
  }

  @Test
  void noOrderOfStepsPutsAnythingButChecksBeforeTheApproval() {
    List<String> steps =
        List.of(
            "kind: check, get: /a",
            "kind: plan",
            "kind: approve",
            "kind: waitUntil",
            "kind: waitUntil, duration: 1m",
            "kind: apply, method: POST, path: /a",
            "kind: notify, message: Hello");
    var random = new Random(44);
    var accepted = new ArrayList<Workflow>();
    for (int file = 0; file < 300; file++) {
      var names = new ArrayList<>(List.of("plan", "approve", "window", "hub-plan", "a", "b"));
      String source =
          random
              .ints(1 + random.nextInt(5), 0, steps.size())
              .mapToObj(step ->
                  "- {name: %s, title: T, %s}\n"
                      .formatted(names.remove(random.nextInt(names.size())), steps.get(step)))
              .collect(Collectors.joining("", START, ""));
      try {
        accepted.add(parse(source));
      } catch (ApiProblem problem) {
        assertThat(problem.detail())
            .containsAnyOf("The order is", "needs a step of the kind apply");
      }
    }

    assertThat(accepted)
        .hasSizeGreaterThan(40)
        .allSatisfy(workflow -> {
          assertThat(String.join(" ", kinds(workflow)))
              .matches("(check )*plan approve waitUntil .*");
          assertThat(workflow.steps().get(workflow.windowIndex()).action())
              .isInstanceOf(Workflow.Window.class);
          assertThat(workflow.steps()).map(Workflow.Step::name).doesNotHaveDuplicates();
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kind: script | kind: "script" is not allowed. Use one of check, plan
          kind: notify, text: Hi | text: This field is unknown. The fields are: name, kind
          kind: notify, message: "${parameters.nmae}" | message: ${parameters.nmae} is unknown here. After parameters, use one of name.
          kind: notify, message: "${steps.last.value}" | message: ${steps.last.value} is unknown here. After steps, use one of change.
          kind: notify, message: "${steps.change.value}" | message: ${steps.change.value} is unknown here. After steps.change, use one of created
          kind: notify, message: "${value}" | message: ${value} is unknown here. At the start, use one of parameters, run, steps.
          kind: notify, message: "${1 + 1}" | message: "${1 + 1}" is not allowed. Use a reference
          kind: notify, message: "${run.number" | message: "${run.number" is not allowed.
          kind: await, effectOf: last | effectOf: "last" is not allowed. Use one of change.
          kind: await, effectOf: change, timeout: 5 | timeout: "5" is not allowed: a number has no unit; use a duration from 1s to 30d
          kind: await, effectOf: change, timeout: 31d | timeout: "31d" is not allowed: use a duration from 1s to 30d
          kind: await, get: /a | until: This field is required.
          kind: check, get: /unknown | get: A step can't call GET /unknown.
          kind: check, get: /a, require: [{at: phase, equals: x}] | require[0].at: "phase" is not allowed. Use a JSON pointer
          kind: check, get: /a, require: [{equals: x, in: [y]}] | require[0].in: A condition has exactly one of these tests
          kind: check, get: /a, require: [{in: y}] | require[0].in: It must be a list.
          kind: approve, when: [{at: /a, exists: true}] | when[0].at: Use either at
          kind: approve, remainsUntil: change | remainsUntil: "change" is not allowed.
          kind: waitUntil, time: tonight | time: "tonight" is not allowed: use a time
          kind: plan | kind: The order is
          kind: apply, method: GET, path: /a | method: "GET" is not allowed.
          kind: apply, method: POST, path: /a, body: {x: "${run.number}"} | body: ${run.number} is not known when the plan is made.
          kind: apply, method: POST, path: "/clusters/${steps.change.cluster}", effect: {action: x} | path: ${steps.change.cluster} is not known when
          kind: notify, message: a, message: b | message: This field is given twice.
          """)
  void namesTheLineAndTheFieldOfAnError(String step, String message) {
    assertThatThrownBy(() -> parse(START + APPLY + "- {name: last, title: T, %s}".formatted(step)))
        .isInstanceOf(ApiProblem.class)
        .hasMessageStartingWith("source: Line 6, steps[1]." + message);
  }

  @Test
  void refusesToSkipTheApproval() {
    String skipped = "- {name: a, kind: approve, when: [{value: x, equals: y}]}\n";
    assertThatThrownBy(() -> parse(START + skipped + APPLY))
        .hasMessageContaining("can't be skipped");
  }

  @Test
  void refusesWhatIsNotAFileOfReasonableSize() {
    var aliases = new StringBuilder("a0: &a0 [x, x, x, x]\n");
    for (int level = 1; level < 12; level++) {
      aliases.append(
          "a%1$d: &a%1$d [*a%2$d, *a%2$d, *a%2$d, *a%2$d]\n".formatted(level, level - 1));
    }
    assertThatThrownBy(() -> parse(aliases.toString()))
        .hasMessageContaining("at most 10000 values");
    assertThatThrownBy(() -> parse("a: &a [*a]")).hasMessageContaining("nested at most 30 deep");
    assertThatThrownBy(() -> parse("[".repeat(5000))).hasMessageContaining("not valid YAML");
    assertThatThrownBy(() -> parse("#".repeat(70_000))).hasMessageContaining("65536 characters");
    assertThatThrownBy(() -> parse("")).hasMessageContaining("with the fields name, title");
    assertThatThrownBy(() -> parse("a: 1\nb: {c: ${d}}"))
        .hasMessageContaining("Line 2 is not valid");
  }

  @Test
  void aDamagedFileIsAcceptedOrGetsAMessage() {
    String source = WorkflowCatalog.builtInSource("upgrade-plugin");
    List<String> pieces = List.of("", "[]", "{}", "~", "${", "\n", ": ", "1", "!!x ", "\0", "- ");
    var random = new Random(44);
    int refused = 0;
    for (int file = 0; file < 300; file++) {
      int start = source.indexOf(' ', random.nextInt(source.length() - 100)) + 1;
      int end = random.nextBoolean() ? source.indexOf('\n', start) : start;
      try {
        parse(
            source.substring(0, start)
                + pieces.get(random.nextInt(pieces.size()))
                + source.substring(end));
      } catch (ApiProblem problem) {
        assertThat(problem.errors()).singleElement().extracting("field").isEqualTo("source");
        refused++;
      }
    }
    assertThat(refused).isBetween(100, 299);
  }
}
