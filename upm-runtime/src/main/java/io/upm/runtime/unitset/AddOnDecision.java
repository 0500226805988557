package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.runtime.addon.AddOnKind;
import io.upm.runtime.kube.ClusterDomain;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What to do about a set's objects for add-ons, such as cert-manager. Has no side effects.
 *
 * @param desired the desired objects whose CRDs are installed
 * @param surplus the objects to delete
 * @param missing the kinds that the spec needs and whose CRDs aren't installed
 */
public record AddOnDecision(
    List<GenericKubernetesResource> desired,
    List<GenericKubernetesResource> surplus,
    List<AddOnKind> missing) {
  static final AddOnDecision NOTHING = new AddOnDecision(List.of(), List.of(), List.of());

  /**
   * The observed state of the add-ons.
   *
   * @param available the kinds whose CRDs are installed
   * @param objects the objects that the set controls
   * @param domain the cluster's DNS domain
   */
  public record View(
      Set<AddOnKind> available, List<GenericKubernetesResource> objects, String domain) {
    /** Creates a view for a cluster with the default DNS domain. */
    public View(Set<AddOnKind> available, List<GenericKubernetesResource> objects) {
      this(available, objects, ClusterDomain.DEFAULT);
    }

    /** The view for callers that only care about the units. */
    public static final View NONE = new View(Set.of(), List.of());
  }

  /**
   * Decides which objects to apply and delete.
   *
   * @param units the names of the set's desired units
   */
  static AddOnDecision decide(SetPlan plan, List<String> units, View view) {
    List<AddOnKind> missing =
        AddOnObjects.requiredKinds(plan).stream()
            .filter(kind -> !view.available().contains(kind))
            .toList();
    Set<String> missingKinds = missing.stream().map(AddOnKind::kind).collect(Collectors.toSet());
    List<GenericKubernetesResource> all = AddOnObjects.objects(plan, units, view.domain());
    Set<String> names = all.stream().map(AddOnDecision::id).collect(Collectors.toSet());
    return new AddOnDecision(
        all.stream().filter(object -> !missingKinds.contains(object.getKind())).toList(),
        view.objects().stream()
            .filter(object -> !names.contains(id(object)))
            .filter(object -> object.getMetadata().getDeletionTimestamp() == null)
            .toList(),
        missing);
  }

  /** Returns why no certificates can be issued, or an empty string if they can. */
  String certManagerProblem() {
    return missing.contains(AddOnKind.CERTIFICATE) || missing.contains(AddOnKind.ISSUER)
        ? ("spec.certificateProfile needs cert-manager, but the CRDs Issuer and"
                    + " Certificate (%s) are")
                .formatted(AddOnKind.CERTIFICATE.apiVersion())
            + " not installed: install cert-manager, or name a Secret in"
            + " spec.certificateSecret; until then, Pods wait for their certificates"
        : "";
  }

  /** Returns why the metrics aren't scraped, or an empty string if nothing prevents it. */
  String monitoringProblem() {
    return missing.contains(AddOnKind.POD_MONITOR)
        ? ("the CRD PodMonitor (%s) is missing, so spec.podMonitor has no effect until"
                    + " the Prometheus")
                .formatted(AddOnKind.POD_MONITOR.apiVersion())
            + " operator is installed"
        : "";
  }

  static String id(GenericKubernetesResource object) {
    return object.getKind() + "/" + object.getMetadata().getName();
  }
}
