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
  static final int LONGEST_WAIT = 86_400;

  private PodRules() {}

  static List<Problem> check(UnitSetSpec spec) {
    var problems = new ArrayList<Problem>();
    name("spec.priorityClassName", spec.priorityClassName(), problems);
    name("spec.serviceAccountName", spec.serviceAccountName(), problems);
    pullSecrets(spec.imagePullSecrets(), problems);
    resizing(spec.resizePolicy(), problems);
    Integer wait = spec.minReadySeconds();
    if (wait != null && (wait < 0 || wait > LONGEST_WAIT)) {
      problems.add(
          new Problem(
              "spec.minReadySeconds",
              wait.toString(),
              "use a number of seconds from 0 to " + LONGEST_WAIT));
    }
    return problems;
  }

  private static void name(String field, @Nullable String name, List<Problem> problems) {
    if (name != null && !name.isEmpty() && !ObjectNames.isOne(name)) {
      problems.add(new Problem(field, name, ObjectNames.ALLOWED));
    }
  }

  private static void pullSecrets(List<ImagePullSecretSpec> secrets, List<Problem> problems) {
    var seen = new HashSet<String>();
    for (ImagePullSecretSpec secret : secrets) {
      String name = secret.name() == null ? "" : secret.name();
      if (!ObjectNames.isOne(name)) {
        problems.add(new Problem("spec.imagePullSecrets.name", name, ObjectNames.ALLOWED));
      } else if (!seen.add(name)) {
        problems.add(new Problem("spec.imagePullSecrets.name", name, "each name must be unique"));
      }
    }
  }

  private static void resizing(List<ResizePolicySpec> policies, List<Problem> problems) {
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
