package io.upm.runtime.project;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.ProjectStatus;
import io.upm.runtime.addon.AddOnKind;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the status of a Project. Has no side effects. */
final class ProjectReport {
  static final String READY = ConditionTypes.READY;

  private final ProjectView view;
  private final ProjectDecision decision;
  private final List<String> failures;

  private ProjectReport(ProjectView view, ProjectDecision decision, List<String> failures) {
    this.view = view;
    this.decision = decision;
    this.failures = failures;
  }

  /** Returns the condition types whose transitions are published as Events. */
  static Set<String> eventTypes() {
    return Set.of(READY, ConditionTypes.POD_SECURITY_ENFORCED);
  }

  /**
   * Returns the Project's status.
   *
   * @param failures a message for each write that was refused
   */
  static ProjectStatus status(ProjectView view, ProjectDecision decision, List<String> failures) {
    return new ProjectReport(view, decision, failures).status();
  }

  private ProjectStatus status() {
    ProjectStatus last = view.project().getStatus();
    Long generation = view.project().getMetadata().getGeneration();
    return new ProjectStatus(
        generation,
        view.namespace().map(one -> one.getMetadata().getName()).orElse(null),
        view.account().map(one -> one.getMetadata().getName()).orElse(null),
        key(last),
        Conditions.merge(
            last == null ? null : last.conditions(),
            Stream.concat(Stream.of(ready()), podSecurityWarning().stream()).toList(),
            generation,
            view.now()));
  }

  /** The key's status is never cleared, so that a deleted key isn't replaced by a new one. */
  private ProjectStatus.@Nullable KeyStatus key(@Nullable ProjectStatus last) {
    return view.key() == ProjectView.KeyState.USABLE && view.namespace().isPresent()
        ? new ProjectStatus.KeyStatus(
            ProjectNames.KEY_SECRET, view.namespace().get().getMetadata().getUid())
        : last == null ? null : last.key();
  }

  private DesiredCondition ready() {
    if (!decision.problems().isEmpty()) {
      return DesiredCondition.not(
          READY,
          "InvalidSpec",
          decision.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")));
    }
    if (!failures.isEmpty()) {
      return DesiredCondition.not(READY, "Failed", String.join(" ", failures));
    }
    if (!decision.requiredAction().isEmpty()) {
      return DesiredCondition.not(READY, "HelpNeeded", decision.requiredAction());
    }
    if (view.namespace().isEmpty() || view.account().isEmpty()) {
      return DesiredCondition.not(
          READY, "Progressing", "namespace %s is being created".formatted(view.name()));
    }
    if (view.key() != ProjectView.KeyState.USABLE) {
      return DesiredCondition.not(READY, "Progressing", "the encryption key is being created");
    }
    return notIssued()
        .map(reason -> DesiredCondition.not(READY, "NotIssued", reason))
        .orElseGet(() ->
            DesiredCondition.is(READY, "Ready", "namespace %s is ready".formatted(view.name())));
  }

  private Optional<DesiredCondition> podSecurityWarning() {
    return view.namespace()
        .filter(one -> !one.getMetadata().getLabels().containsKey(ProjectNames.POD_SECURITY_LABEL))
        .map(_ ->
            DesiredCondition.not(
                ConditionTypes.POD_SECURITY_ENFORCED,
                "NoPodSecurityLevel",
                ("Namespace %1$s has no Pod Security level. Unless the cluster has a policy of its own, whoever may create"
                        + " a UnitSet there can mount the node's directories. To prevent that, run: kubectl label namespace %1$s %2$s=%3$s")
                    .formatted(
                        view.name(),
                        ProjectNames.POD_SECURITY_LABEL,
                        ProjectNames.POD_SECURITY_LEVEL)));
  }

  private Optional<String> notIssued() {
    if (decision.caObjects().isEmpty()) {
      return Optional.empty();
    }
    Optional<JsonNode> condition =
        view.caObjects().stream()
            .filter(object -> AddOnKind.CERTIFICATE.kind().equals(object.getKind()))
            .map(object -> CanonicalJson.tree(object).path("status").path("conditions"))
            .flatMap(conditions -> conditions.valueStream())
            .filter(one -> "Ready".equals(one.path("type").asText()))
            .findFirst();
    boolean issued =
        condition.filter(one -> "True".equals(one.path("status").asText())).isPresent();
    return issued
        ? Optional.empty()
        : Optional.of(
            "the CA's certificate is not issued yet: "
                + condition
                    .map(one -> one.path("message").asText())
                    .filter(message -> !message.isEmpty())
                    .orElse("cert-manager has not reported a status"));
  }
}
