package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.EmptyDirSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProxySpec;
import io.upm.api.ResourceSpec;
import io.upm.api.SecretSpec;
import io.upm.api.ServiceSpec;
import io.upm.api.SetTopologySpec;
import io.upm.api.StorageSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.validation.AccountUsers;
import io.upm.runtime.validation.SetSubject;
import io.upm.spi.Problem;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.ProxyDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Plans the UnitSet for a database's {@code spec.proxy}, and validates that field. Has no side
 * effects.
 */
public final class ProxyPlan {
  private static final int DEFAULT_UNITS = 2;
  private static final String DATA_MOUNT = "/DATA_MOUNT";
  private static final String VOLUME_SIZE = "1Gi";

  private final UnitSet database;
  private final ProxySpec proxy;
  private final Engine engine;
  private final ProxyDescriptor descriptor;
  private final Optional<UnitSetSpec> live;

  private ProxyPlan(UnitSet database, ProxySpec proxy, Engine engine, Optional<UnitSet> live) {
    this.database = database;
    this.proxy = proxy;
    this.engine = engine;
    this.descriptor = engine.proxy().orElseThrow();
    this.live = live.map(UnitSet::getSpec);
  }

  /** Returns the name of a database's proxy. */
  public static String nameFor(UnitSet database) {
    return database.getMetadata().getName() + ProxySpec.SUFFIX;
  }

  /**
   * Plans the proxy of a valid database that has {@code spec.proxy}.
   *
   * @param live the UnitSet that has the proxy's name now
   */
  public static SetValidation.Verdict plan(
      UnitSet database, EngineRegistry engines, Optional<UnitSet> live) {
    UnitSetSpec spec = database.getSpec();
    ProxySpec proxy = Objects.requireNonNull(spec.proxy());
    List<Engine> offered =
        engines.all().stream()
            .filter(
                one -> one.proxy().filter(it -> it.backendEngine().equals(spec.type())).isPresent())
            .toList();
    if (offered.isEmpty()) {
      return invalid(
          "spec.proxy",
          spec.type(),
          "no installed plugin has a proxy for this engine; install one, or remove spec.proxy");
    }
    if (spec.topology() == null) {
      return invalid(
          "spec.topology", "", "a replication mode, because spec.proxy follows its primary");
    }
    if (live.filter(set -> !isProxyOf(database, set)).isPresent()) {
      return invalid(
          "spec.proxy",
          nameFor(database),
          "another UnitSet has this name; delete that one, or remove spec.proxy");
    }
    String type =
        Optional.ofNullable(proxy.type())
            .or(() -> live.map(set -> set.getSpec().type()))
            .orElse("")
            .strip();
    List<Engine> chosen =
        offered.stream()
            .filter(one -> type.isEmpty() || type.equalsIgnoreCase(one.descriptor().engine()))
            .toList();
    if (chosen.size() != 1) {
      return invalid(
          "spec.proxy.type",
          type,
          offered.stream()
              .map(one -> one.descriptor().engine())
              .sorted()
              .collect(Collectors.joining(" or ")));
    }
    Optional<Account> administrator =
        engines.find(spec.type()).flatMap(one -> one.descriptor().account("admin"));
    if (administrator.isEmpty() || spec.secret() == null) {
      return invalid(
          "spec.secret", "", "a Secret with the administrator's password, which spec.proxy needs");
    }
    var backend =
        new SetTopologySpec.BackendSpec(
            database.getMetadata().getName(),
            spec.secret().name(),
            AccountUsers.of(administrator.get(), spec),
            spec.secret().cipher());
    return new ProxyPlan(database, proxy, chosen.getFirst(), live).validate(backend);
  }

  /** Compares names, because a recreated database replaces its old proxy once that is collected. */
  private static boolean isProxyOf(UnitSet database, UnitSet set) {
    return set.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner ->
            owner.getKind().equals(database.getKind())
                && owner.getName().equals(database.getMetadata().getName()));
  }

  private static SetValidation.Verdict invalid(String field, String value, String allowed) {
    return new SetValidation.Verdict.Invalid(List.of(new Problem(field, value, allowed)));
  }

  private SetValidation.Verdict validate(SetTopologySpec.BackendSpec backend) {
    var set = new UnitSet();
    set.setMetadata(
        new ObjectMetaBuilder()
            .withName(nameFor(database))
            .withNamespace(database.getMetadata().getNamespace())
            .withOwnerReferences(Owners.controller(database))
            .build());
    set.setSpec(spec(backend));
    var subject =
        new SetSubject(
            nameFor(database),
            Map.of(),
            set.getSpec(),
            List.of(engine.descriptor().engine()),
            Optional.of(engine),
            SetSubject.Surroundings.UNKNOWN);
    SetValidation.Verdict verdict = SetValidation.validate(set, subject, new TreeMap<>());
    return verdict instanceof SetValidation.Verdict.Invalid invalid
        ? new SetValidation.Verdict.Invalid(
            invalid.problems().stream().map(ProxyPlan::inDatabaseSpec).toList())
        : verdict;
  }

  static Problem inDatabaseSpec(Problem problem) {
    String field =
        problem
            .field()
            .replaceFirst("^spec\\.externalService", "spec.service")
            .replaceFirst("^spec\\.", "spec.proxy.");
    return new Problem(field, problem.value(), problem.allowed());
  }

  /**
   * Defaults come from the live proxy, so that an upgrade of UPM or of the plugin replaces no Pod.
   */
  private UnitSetSpec spec(SetTopologySpec.BackendSpec backend) {
    UnitSetSpec parent = database.getSpec();
    String volume = engine.descriptor().dataVolume().name();
    String storageClass =
        parent.storages().isEmpty() ? null : parent.storages().getFirst().storageClassName();
    boolean ownCertificate = proxy.certificateSecret() != null;
    return UnitSetSpec.of(
            engine.descriptor().engine(), Objects.requireNonNullElse(proxy.units(), DEFAULT_UNITS))
        .version(
            Optional.ofNullable(proxy.version())
                .or(() -> live.map(UnitSetSpec::version))
                .orElse(descriptor.defaultVersion()))
        .maintenanceWindow(parent.maintenanceWindow())
        .resources(Objects.requireNonNullElseGet(proxy.resources(), ProxyPlan::defaultResources))
        .storages(
            live.map(UnitSetSpec::storages)
                .orElse(
                    descriptor.persistent()
                        ? List.of(new StorageSpec(volume, DATA_MOUNT, VOLUME_SIZE, storageClass))
                        : List.of()))
        .emptyDir(
            live.map(UnitSetSpec::emptyDir)
                .orElse(
                    descriptor.persistent()
                        ? List.of()
                        : List.of(new EmptyDirSpec(volume, DATA_MOUNT, VOLUME_SIZE))))
        .secret(new SecretSpec(Names.passwordSecret(nameFor(database)), "/SECRET_MOUNT", null))
        .certificateSecret(ownCertificate ? proxy.certificateSecret() : parent.certificateSecret())
        .certificateProfile(ownCertificate ? null : parent.certificateProfile())
        .externalService(
            Objects.requireNonNullElse(
                proxy.service(),
                new ServiceSpec(
                    ServiceSpec.Type.CLUSTER_IP, Map.of(), null, List.of(), null, null)))
        .nodeAffinityPreset(parent.nodeAffinityPreset())
        .podAntiAffinityPreset(UnitSetSpec.AntiAffinity.SOFT)
        .tolerations(parent.tolerations())
        .nodeSelector(parent.nodeSelector())
        .podMonitor(parent.podMonitor())
        .priorityClassName(parent.priorityClassName())
        .imagePullSecrets(parent.imagePullSecrets())
        .parameters(proxy.parameters())
        .topology(new SetTopologySpec(descriptor.mode(), null, backend))
        .persistentVolumeClaimRetentionPolicy(parent.persistentVolumeClaimRetentionPolicy())
        .networkPolicy(parent.networkPolicy())
        .hibernate(parent.hibernate())
        .pause(live.filter(UnitSetSpec::pause).isPresent())
        .build();
  }

  /** Changing these values would replace running Pods. */
  private static ResourceSpec defaultResources() {
    return new ResourceSpec(
        Map.of("memory", new Quantity("512Mi")),
        Map.of("cpu", new Quantity("100m"), "memory", new Quantity("256Mi")));
  }
}
