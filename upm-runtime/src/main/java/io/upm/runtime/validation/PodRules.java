package io.upm.runtime.validation;

import io.upm.api.ImagePullSecretSpec;
import io.upm.api.ResizePolicySpec;
import io.upm.api.UnitSetSpec;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the fields that are copied into the Pods unchanged. */
final class PodRules {
  static final int MAX_MIN_READY_SECONDS = 86_400;

  private PodRules() {}

  static List<Problem> check(UnitSetSpec spec) {
    var problems = new ArrayList<Problem>();
    checkName("spec.priorityClassName", spec.priorityClassName(), problems);
    checkName("spec.serviceAccountName", spec.serviceAccountName(), problems);
    checkPullSecrets(spec.imagePullSecrets(), problems);
    checkResizePolicies(spec.resizePolicy(), problems);
    Integer wait = spec.minReadySeconds();
    if (wait != null && (wait < 0 || wait > MAX_MIN_READY_SECONDS)) {
      problems.add(
          new Problem(
              "spec.minReadySeconds",
              wait.toString(),
              "use a number of seconds from 0 to " + MAX_MIN_READY_SECONDS));
    }
    return problems;
  }

  private static void checkName(String field, @Nullable String name, List<Problem> problems) {
    if (name != null && !name.isEmpty() && !ObjectNames.isValid(name)) {
      problems.add(new Problem(field, name, ObjectNames.ALLOWED));
    }
  }

  private static void checkPullSecrets(List<ImagePullSecretSpec> secrets, List<Problem> problems) {
    var seen = new HashSet<String>();
    for (ImagePullSecretSpec secret : secrets) {
      String name = secret.name() == null ? "" : secret.name();
      if (!ObjectNames.isValid(name)) {
        problems.add(new Problem("spec.imagePullSecrets.name", name, ObjectNames.ALLOWED));
      } else if (!seen.add(name)) {
        problems.add(new Problem("spec.imagePullSecrets.name", name, "each name must be unique"));
      }
    }
  }

  private static void checkResizePolicies(List<ResizePolicySpec> policies, List<Problem> problems) {
    var seen = new HashSet<ResizePolicySpec.Resource>();
    for (ResizePolicySpec policy : policies) {
      ResizePolicySpec.Resource resource = policy.resourceName();
      if (resource == null) {
        problems.add(new Problem("spec.resizePolicy.resourceName", "", "use cpu or memory"));
        continue;
      }
      if (!seen.add(resource)) {
        problems.add(
            new Problem(
                "spec.resizePolicy.resourceName",
                resource.text(),
                "each resource may be listed only once"));
      }
      if (policy.restartPolicy() == null) {
        problems.add(
            new Problem(
                "spec.resizePolicy.%s.restartPolicy".formatted(resource.text()),
                "",
                "use NotRequired or RestartContainer"));
      }
    }
  }
}
