package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.upm.api.Conditions;
import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProxySpec;
import io.upm.api.UnitSet;
import io.upm.runtime.connection.GeneratedPasswords;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.spi.Problem;
import io.upm.spi.engine.Account;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Creates, updates and deletes the UnitSet and the Secret that {@code spec.proxy} stands for. */
final class ProxySets {
  private final KubernetesClient client;
  private final EngineRegistry engines;
  private final Applier applier;

  ProxySets(KubernetesClient client, EngineRegistry engines) {
    this.client = client;
    this.engines = engines;
    this.applier = new Applier(client, SetActor.FIELD_MANAGER);
  }

  /** Returns the database that a UnitSet of this name would be the proxy of. */
  static Optional<ResourceID> databaseOf(ResourceID set) {
    String name = set.getName();
    return name.endsWith(ProxySpec.SUFFIX)
        ? Optional.of(
            new ResourceID(
                name.substring(0, name.length() - ProxySpec.SUFFIX.length()),
                set.getNamespace().orElseThrow()))
        : Optional.empty();
  }

  /**
   * Reconciles a database's proxy. A problem leaves the proxy as it is, and doesn't hold back the
   * database.
   *
   * @param live the UnitSet that has the proxy's name
   * @return a message for each failure
   */
  List<String> reconcile(UnitSet database, DefaultsStatus defaults, Optional<UnitSet> live) {
    if (database.getSpec().proxy() == null) {
      live.filter(set -> Owners.controls(database, set) && !set.isMarkedForDeletion())
          .ifPresent(set -> client.resource(set).delete());
      return List.of();
    }
    return switch (ProxyPlan.plan(database, engines, live)) {
      case SetValidation.Verdict.Invalid invalid ->
          invalid.problems().stream().map(Problem::sentence).toList();
      case SetValidation.Verdict.Valid valid -> {
        SetPlan plan = valid.plan();
        plan.set()
            .getMetadata()
            .getAnnotations()
            .put(
                Names.ANNOTATION_INHERITED_DEFAULTS,
                DefaultsAdoption.inheritance(SafetyDefaults.forProxy(defaults, plan.engine())));
        yield apply(database, plan, live);
      }
    };
  }

  private List<String> apply(UnitSet database, SetPlan plan, Optional<UnitSet> live) {
    var writes = new RefusableWrites();
    // A set whose Secret is missing is not valid, so a valid one needs no request.
    if (live.map(UnitSet::getStatus)
        .filter(status -> Conditions.isTrue(status.conditions(), SetConditions.VALID))
        .isEmpty()) {
      writes.run("the proxy's Secret", () -> createSecretIfMissing(database, plan));
    }
    writes.run(
        "the UnitSet \"%s\"".formatted(plan.name()),
        () -> applier.apply(plan.set(), live.orElse(null)));
    return writes.failures();
  }

  /** The proxy gets passwords of its own, so that its Pods don't mount those of the database. */
  private void createSecretIfMissing(UnitSet database, SetPlan plan) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName(Objects.requireNonNull(plan.secret()).name())
            .withNamespace(plan.namespace())
            .addToLabels("app.kubernetes.io/managed-by", Names.RUNTIME_NAME)
            .withOwnerReferences(Owners.controller(database))
            .endMetadata();
    if (applier.find(secret.build()).isEmpty()) {
      plan.engine().descriptor().accounts().stream()
          .filter(Account::required)
          .forEach(account ->
              secret.addToStringData(account.defaultUser(), GeneratedPasswords.newPassword()));
      client.resource(secret.build()).create();
    }
  }
}
