package io.upm.runtime.project;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.runtime.addon.AddOns;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.ForeignObjectException;
import io.upm.runtime.kube.RefusableWrites;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link ProjectDecision}. All writes for a Project are here, and each is idempotent.
 */
final class ProjectActor {
  /** The field manager for the objects that are created for Projects. */
  static final String FIELD_MANAGER = "upm-project";

  private static final Logger LOG = LoggerFactory.getLogger(ProjectActor.class);
  private static final int CONFLICT = 409;

  private final KubernetesClient client;
  private final Applier applier;
  private final AddOns addOns;
  private final SecureRandom random = new SecureRandom();

  ProjectActor(KubernetesClient client, AddOns addOns) {
    this.client = client;
    this.applier = new Applier(client, FIELD_MANAGER);
    this.addOns = addOns;
  }

  /**
   * Carries out the decision.
   *
   * @return a message for each write that was refused
   */
  List<String> act(ProjectView view, ProjectDecision decision) {
    var writes = new RefusableWrites();
    decision
        .namespace()
        .ifPresent(namespace ->
            writes.run(
                "namespace \"%s\"".formatted(view.name()), () -> applyNamespace(view, namespace)));
    decision
        .account()
        .ifPresent(account -> writes.run("the service account", () -> applyAccount(view, account)));
    if (decision.createsKey()) {
      writes.run("the Secret with the key", () -> createKey(view));
    }
    for (GenericKubernetesResource object : decision.caObjects()) {
      writes.run("the " + object.getKind(), () -> applyCaObject(view, object));
    }
    for (GenericKubernetesResource object : decision.surplus()) {
      LOG.info("deleting {} {}", object.getKind(), object.getMetadata().getName());
      writes.run("to delete the " + object.getKind(), () -> client.resource(object).delete());
    }
    addOns.watchForCrds(decision.missing());
    return writes.failures();
  }

  private void applyNamespace(ProjectView view, Namespace namespace) {
    if (view.namespace().isEmpty()) {
      createIfAbsent(ProjectObjects.initialNamespace(view.project()));
    }
    applier.applyTo(namespace, view.namespace());
  }

  /**
   * Creates the Role and RoleBinding only just before a new ServiceAccount. So an upgrade gives an
   * existing account no new permissions, and those that an administrator removed stay removed.
   */
  private void applyAccount(ProjectView view, ServiceAccount account) {
    if (view.account().isEmpty()) {
      ProjectObjects.roleAndBinding(view.project()).forEach(this::createIfAbsent);
    }
    applier.apply(account, view.account().orElse(null));
  }

  /** Returns whether the object was created. An existing one is left unchanged. */
  private boolean createIfAbsent(HasMetadata object) {
    try {
      client.resource(object).create();
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() != CONFLICT) {
        throw e;
      }
      return false;
    }
  }

  /** Never updates the Secret. An existing one is left unchanged, whoever created it. */
  private void createKey(ProjectView view) {
    // The 32 characters are the key itself, as in the legacy operator.
    byte[] bytes = new byte[ProjectNames.KEY_LENGTH * 3 / 4];
    random.nextBytes(bytes);
    byte[] key = Base64.getUrlEncoder().withoutPadding().encode(bytes);
    Secret secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName(ProjectNames.KEY_SECRET)
            .withNamespace(view.name())
            .withLabels(Map.of(ProjectNames.LABEL, view.name()))
            .endMetadata()
            .withImmutable(true)
            .withType("Opaque")
            .withData(Map.of(ProjectNames.KEY, Base64.getEncoder().encodeToString(key)))
            .build();
    if (createIfAbsent(secret)) {
      LOG.info("created an encryption key in Secret {}/{}", view.name(), ProjectNames.KEY_SECRET);
    }
  }

  private void applyCaObject(ProjectView view, GenericKubernetesResource desired) {
    Optional<GenericKubernetesResource> existing =
        view.caObjects().stream()
            .filter(one -> one.getKind().equals(desired.getKind()))
            .filter(one -> one.getMetadata().getName().equals(desired.getMetadata().getName()))
            .findFirst()
            .or(() -> Optional.ofNullable(client.resource(desired).get()));
    existing
        .filter(live -> !isOurs(view, live))
        .ifPresent(live -> {
          throw new ForeignObjectException(live);
        });
    applier.applyTo(desired, existing);
  }

  private static boolean isOurs(ProjectView view, HasMetadata live) {
    return live.getMetadata().getLabels() != null
        && view.name().equals(live.getMetadata().getLabels().get(ProjectNames.LABEL));
  }
}
