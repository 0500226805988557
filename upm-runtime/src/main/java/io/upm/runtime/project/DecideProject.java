package io.upm.runtime.project;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.ProjectSpec.AuthoritySpec;
import io.upm.api.ProjectStatus;
import io.upm.runtime.addon.AddOnKind;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do for a Project. Has no side effects. The rules:
 *
 * <ol>
 *   <li>An invalid spec changes nothing.
 *   <li>The namespace is created first, and everything else once it exists.
 *   <li>A missing encryption key is created, but only once for each namespace. A key that was
 *       deleted isn't replaced, because what it encrypted would become unreadable without an
 *       explanation.
 *   <li>Objects that someone else created are left alone.
 * </ol>
 */
final class DecideProject {
  private final ProjectView view;

  private DecideProject(ProjectView view) {
    this.view = view;
  }

  static ProjectDecision decide(ProjectView view) {
    return new DecideProject(view).decide();
  }

  private ProjectDecision decide() {
    List<Problem> problems = ProjectRules.check(view.name(), view.project().getSpec());
    if (!problems.isEmpty()) {
      return ProjectDecision.nothing(problems, "");
    }
    if (view.isTerminating()) {
      return ProjectDecision.nothing(
          List.of(),
          "namespace %s is being deleted, and will be recreated when it is gone"
              .formatted(view.name()));
    }
    var namespace = Optional.of(ProjectObjects.namespace(view.project()));
    if (view.namespace().isEmpty()) {
      return new ProjectDecision(
          List.of(), namespace, Optional.empty(), false, List.of(), List.of(), List.of(), "");
    }
    boolean foreign = view.account().filter(account -> !isOurs(account)).isPresent();
    List<GenericKubernetesResource> ca = caObjects();
    List<AddOnKind> missing =
        ca.isEmpty()
            ? List.of()
            : Stream.of(AddOnKind.ISSUER, AddOnKind.CERTIFICATE)
                .filter(kind -> !view.addOns().contains(kind))
                .toList();
    return new ProjectDecision(
        List.of(),
        namespace,
        foreign ? Optional.empty() : Optional.of(ProjectObjects.account(view.project())),
        createsKey(),
        missing.isEmpty() ? ca : List.of(),
        surplus(ca),
        missing,
        requiredAction(missing));
  }

  private boolean createsKey() {
    return view.key() == ProjectView.KeyState.MISSING && !keyExistedBefore();
  }

  /** Whether this namespace has had a key before. */
  private boolean keyExistedBefore() {
    ProjectStatus status = view.project().getStatus();
    ProjectStatus.KeyStatus key = status == null ? null : status.key();
    return key != null
        && view.namespace()
            .filter(one -> one.getMetadata().getUid().equals(key.namespaceUid()))
            .isPresent();
  }

  private List<GenericKubernetesResource> caObjects() {
    @Nullable AuthoritySpec ca =
        view.project().getSpec() == null ? null : view.project().getSpec().enabledCa();
    return ca == null ? List.of() : ProjectObjects.caObjects(view.project(), ca);
  }

  /** The Secret that cert-manager wrote is kept, because certificates were issued with it. */
  private List<GenericKubernetesResource> surplus(List<GenericKubernetesResource> desired) {
    return view.caObjects().stream()
        .filter(live -> desired.stream().noneMatch(one -> same(one, live)))
        .filter(live -> live.getMetadata().getDeletionTimestamp() == null)
        .toList();
  }

  private String requiredAction(List<AddOnKind> missing) {
    return switch (view.key()) {
      case UNUSABLE ->
          ("Secret %s/%s has no key %s of %d characters, and is left unchanged:"
                      + " correct it, or delete it")
                  .formatted(
                      view.name(),
                      ProjectNames.KEY_SECRET,
                      ProjectNames.KEY,
                      ProjectNames.KEY_LENGTH)
              + " if nothing was encrypted with it";
      case MISSING ->
          keyExistedBefore()
              ? ("Secret %s/%s was deleted: restore it from a backup, because what was"
                          + " encrypted with its key")
                      .formatted(view.name(), ProjectNames.KEY_SECRET)
                  + " can't be read without it; to get a new key, delete the Project and create"
                  + " it again"
              : certManagerProblem(missing);
      case USABLE -> certManagerProblem(missing);
    };
  }

  private static String certManagerProblem(List<AddOnKind> missing) {
    return missing.isEmpty()
        ? ""
        : ("spec.ca needs cert-manager, but the CRDs Issuer and Certificate (%s) are"
                    + " not installed:")
                .formatted(AddOnKind.CERTIFICATE.apiVersion())
            + " install cert-manager, or set spec.ca.enabled to false";
  }

  private boolean isOurs(HasMetadata object) {
    return object.getMetadata().getLabels() != null
        && view.name().equals(object.getMetadata().getLabels().get(ProjectNames.LABEL));
  }

  private static boolean same(HasMetadata one, HasMetadata other) {
    return one.getKind().equals(other.getKind())
        && one.getMetadata().getName().equals(other.getMetadata().getName());
  }
}
