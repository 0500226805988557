package io.upm.hub.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.FieldError;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The recorded cluster has no admission webhook, so its refusals are tested here. */
class KubernetesErrorsTest {
  @Test
  void blamesTheRequestsFieldForARefusalOfTheWebhook() {
    ApiProblem problem =
        KubernetesErrors.toProblem(
            422,
            """
            {"message":"admission webhook \\"validate.upm.syntropycloud.io\\" denied the request: spec.backup.keepFor: not allowed",
             "details":{"causes":[{"field":"spec.backup.keepFor","message":"not allowed"}]}}\
            """,
            Map.of("spec.backup.", ""));

    assertThat(problem.reason()).isEqualTo(ApiProblem.Reason.INVALID);
    assertThat(problem.detail()).isEqualTo("spec.backup.keepFor: not allowed");
    assertThat(problem.errors()).containsExactly(new FieldError("keepFor", "not allowed"));
  }

  @Test
  void blamesEachOfSeveralProblemsOnItsOwnField() {
    ApiProblem problem =
        KubernetesErrors.toProblem(
            422,
            """
            {"message":"spec.backup.timeZone: \\"Mars\\" is not allowed: a zone; or none; spec.backup.schedule: \\"x\\" is not allowed: five fields"}\
            """,
            Map.of("spec.backup.", ""));

    assertThat(problem.errors())
        .containsExactly(
            new FieldError(
                "timeZone", "spec.backup.timeZone: \"Mars\" is not allowed: a zone; or none"),
            new FieldError("schedule", "spec.backup.schedule: \"x\" is not allowed: five fields"));
  }

  @Test
  void leavesOutWhatTheApiServerAddsToTheMessageOfARule() {
    ApiProblem problem =
        KubernetesErrors.toProblem(
            422,
            """
            {"message":"spec.bucket: Invalid value: \\"object\\": use lower case","details":{"causes":[
             {"field":"spec.bucket","message":"Invalid value: \\"object\\": use lower case"},
             {"field":".spec.bucket","message":"accessor error"},{"field":"<nil>","message":"rules were not checked"}]}}\
            """,
            Map.of("spec.", ""));

    assertThat(problem.detail()).isEqualTo("spec.bucket: use lower case");
    assertThat(problem.errors()).containsExactly(new FieldError("bucket", "use lower case"));
  }
}
