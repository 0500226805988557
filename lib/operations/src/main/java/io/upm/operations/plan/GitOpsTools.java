package io.upm.operations.plan;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;

/** Recognizes the objects that a GitOps tool manages, by their field managers. */
public final class GitOpsTools {
  private static final Map<String, String> BY_MANAGER =
      Map.of(
          "argocd-controller", "Argo CD",
          "argocd-application-controller", "Argo CD",
          "kustomize-controller", "Flux",
          "helm-controller", "Flux");

  private GitOpsTools() {}

  /** Returns the GitOps tool that would revert a change to an object. */
  public static Optional<String> managing(JsonNode object) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .map(entry -> entry.path("manager").asText())
        .filter(BY_MANAGER::containsKey)
        .findFirst()
        .map(BY_MANAGER::get);
  }

  /** A GitOps tool leaves annotations alone that it doesn't manage, such as that of a restart. */
  public static Optional<String> reverting(JsonNode before, JsonNode after) {
    return managing(before)
        .filter(_ -> !before.path("spec").equals(after.path("spec")) || after.isEmpty());
  }

  public static String refusal(String tool, String object) {
    return "%s manages %s, and would revert this change. Commit the change to its repository instead."
        .formatted(tool, object);
  }
}
