package io.upm.runtime.project;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.upm.api.Project;
import io.upm.api.ProjectSpec.Algorithm;
import io.upm.api.ProjectSpec.AuthoritySpec;
import io.upm.api.ProjectSpec.KeySpec;
import io.upm.records.time.TypedDuration;
import io.upm.runtime.addon.AddOnKind;
import io.upm.runtime.kube.PropagatedLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the objects of a Project. None has the Project as its owner, so that they outlive it. Has
 * no side effects.
 */
final class ProjectObjects {
  static final String LIFETIME = "87600h";
  static final String RENEW_BEFORE = "2160h";

  private ProjectObjects() {}

  /**
   * The level is set only at creation. So it never stops the Pods of an existing namespace, and an
   * administrator's change stays.
   */
  static Namespace initialNamespace(Project project) {
    return new NamespaceBuilder()
        .withNewMetadata()
        .withName(project.getMetadata().getName())
        .addToLabels(ProjectNames.POD_SECURITY_LABEL, ProjectNames.POD_SECURITY_LEVEL)
        .endMetadata()
        .build();
  }

  static Namespace namespace(Project project) {
    return new NamespaceBuilder()
        .withNewMetadata()
        .withName(project.getMetadata().getName())
        .withLabels(labels(project))
        .endMetadata()
        .build();
  }

  /** The account is for a team's own tools. Databases have no access to the API server. */
  static ServiceAccount account(Project project) {
    String namespace = project.getMetadata().getName();
    return new ServiceAccountBuilder()
        .withNewMetadata()
        .withName(ProjectNames.serviceAccount(namespace))
        .withNamespace(namespace)
        .withLabels(labels(project))
        .endMetadata()
        .withAutomountServiceAccountToken(false)
        .build();
  }

  /** Grants what a Job needs to {@code kubectl apply} a Secret with encrypted passwords. */
  static List<HasMetadata> roleAndBinding(Project project) {
    String namespace = project.getMetadata().getName();
    ObjectMeta metadata =
        new ObjectMetaBuilder()
            .withName(ProjectNames.ROLE)
            .withNamespace(namespace)
            .withLabels(labels(project))
            .build();
    return List.of(
        new RoleBuilder()
            .withMetadata(metadata)
            .addNewRule()
            .withApiGroups("")
            .withResources("secrets")
            .withVerbs("get", "create", "patch")
            .endRule()
            .build(),
        new RoleBindingBuilder()
            .withMetadata(metadata)
            .withNewRoleRef("rbac.authorization.k8s.io", "Role", ProjectNames.ROLE)
            .addNewSubject("", "ServiceAccount", ProjectNames.serviceAccount(namespace), namespace)
            .build());
  }

  /** Builds the Issuer and Certificate of a self-signed CA. */
  static List<GenericKubernetesResource> caObjects(Project project, AuthoritySpec ca) {
    String name = project.getMetadata().getName();
    var spec = new TreeMap<String, Object>();
    spec.put("isCA", true);
    spec.put("commonName", String.valueOf(ca.commonName()));
    spec.put("secretName", String.valueOf(ca.secretName()));
    spec.put("duration", toGoDuration(or(ca.duration(), LIFETIME)));
    spec.put("renewBefore", toGoDuration(or(ca.renewBefore(), RENEW_BEFORE)));
    spec.put("privateKey", key(ca.privateKey()));
    spec.put(
        "issuerRef",
        Map.of("group", "cert-manager.io", "kind", "Issuer", "name", ProjectNames.issuer(name)));
    return List.of(
        object(
            project, AddOnKind.ISSUER, ProjectNames.issuer(name), Map.of("selfSigned", Map.of())),
        object(project, AddOnKind.CERTIFICATE, name, spec));
  }

  /** Whether an object has the kind and name of one that {@link #caObjects} builds. */
  static boolean isCaObject(String project, HasMetadata object) {
    String name = object.getMetadata().getName();
    String kind = object.getKind();
    return kind.equals(AddOnKind.ISSUER.kind()) && name.equals(ProjectNames.issuer(project))
        || kind.equals(AddOnKind.CERTIFICATE.kind()) && name.equals(project);
  }

  private static GenericKubernetesResource object(
      Project project, AddOnKind kind, String name, Map<String, Object> spec) {
    return new GenericKubernetesResourceBuilder()
        .withApiVersion(kind.apiVersion())
        .withKind(kind.kind())
        .withNewMetadata()
        .withName(name)
        .withNamespace(project.getMetadata().getName())
        .withLabels(labels(project))
        .endMetadata()
        .addToAdditionalProperties("spec", spec)
        .build();
  }

  private static Map<String, Object> key(@Nullable KeySpec key) {
    Algorithm algorithm = key == null || key.algorithm() == null ? Algorithm.RSA : key.algorithm();
    var spec = new TreeMap<String, Object>();
    spec.put("algorithm", algorithm.text());
    if (key != null && key.size() != null) {
      spec.put("size", key.size());
    }
    return spec;
  }

  private static String or(@Nullable String text, String other) {
    return text == null ? other : text;
  }

  static Map<String, String> labels(Project project) {
    Map<String, String> labels = PropagatedLabels.forUnowned(project.getMetadata().getLabels());
    labels.put(ProjectNames.LABEL, project.getMetadata().getName());
    return labels;
  }

  /** cert-manager reads no days. It compares the lengths, so another spelling renews nothing. */
  private static String toGoDuration(String validated) {
    Duration length = TypedDuration.parse(validated).orElseThrow();
    return length.equals(Duration.ofHours(length.toHours()))
        ? length.toHours() + "h"
        : length.toMillis() + "ms";
  }
}
