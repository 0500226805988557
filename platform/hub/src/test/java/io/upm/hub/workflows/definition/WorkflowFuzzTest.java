package io.upm.hub.workflows.definition;

import io.upm.hub.api.ApiProblem;
import io.upm.testkit.fuzz.Fuzzer;
import org.junit.jupiter.api.Test;

class WorkflowFuzzTest {

  @Test
  void workflowFiles() {
    Fuzzer.of(
            WorkflowCatalog.builtInSource("restore-database"),
            WorkflowCatalog.builtInSource("restart"))
        .mayThrow(ApiProblem.class)
        .runWithText(text -> WorkflowParser.parse(text, WorkflowParser.Routes.UNCHECKED));
  }
}
