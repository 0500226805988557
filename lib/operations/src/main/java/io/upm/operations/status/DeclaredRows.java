package io.upm.operations.status;

import io.fabric8.kubernetes.client.CustomResource;
import io.upm.api.ProvisionSpec;
import io.upm.api.ProvisionStatus;
import io.upm.api.UnitStatus;
import io.upm.operations.RelatedObjects;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.StatusView.DeclaredRow;
import io.upm.operations.advice.CommandHints;
import io.upm.operations.advice.ProblemFinder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the status rows and problems for the Databases and DatabaseUsers of a UnitSet. It does no
 * I/O.
 */
final class DeclaredRows {
  private DeclaredRows() {}

  static List<DeclaredRow> of(RelatedObjects attached) {
    return all(attached)
        .map(object -> {
          String inEngine = object.getSpec().name();
          String name = object.getMetadata().getName();
          return new DeclaredRow(
              object.getKind(),
              name,
              inEngine == null ? name : inEngine,
              concernsOf(object).isEmpty());
        })
        .toList();
  }

  static List<Concern> concerns(RelatedObjects attached) {
    return all(attached).flatMap(object -> concernsOf(object).stream()).toList();
  }

  private static Stream<CustomResource<? extends ProvisionSpec, ProvisionStatus>> all(
      RelatedObjects attached) {
    return Stream.<CustomResource<? extends ProvisionSpec, ProvisionStatus>>concat(
            attached.databases().stream(), attached.users().stream())
        .sorted(
            Comparator.comparing(
                    (CustomResource<? extends ProvisionSpec, ProvisionStatus> object) ->
                        object.getKind())
                .thenComparing(object -> object.getMetadata().getName()));
  }

  private static List<Concern> concernsOf(
      CustomResource<? extends ProvisionSpec, ProvisionStatus> object) {
    ProvisionStatus status = object.getStatus();
    var concerns =
        new ArrayList<>(
            ProblemFinder.unobservedGeneration(
                object, status == null ? null : status.observedGeneration()));
    if (status != null) {
      var subject = ProblemFinder.Subject.of(object);
      // What the runtime says that the user can do is better than the general hint to wait.
      Optional<String> unblock =
          Optional.ofNullable(status.waitingFor())
              .map(UnitStatus.WaitingFor::unblock)
              .filter(text -> !text.isBlank())
              .map(text -> CommandHints.complete(subject, text));
      ProblemFinder.inConditions(subject, status.conditions(), !concerns.isEmpty()).stream()
          .map(concern -> unblock.map(concern::withAdvice).orElse(concern))
          .forEach(concerns::add);
    }
    return concerns;
  }
}
