package io.upm.runtime.provision;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.CertificateSecretSpec;
import io.upm.api.DatabaseUser;
import io.upm.api.DatabaseUserSpec;
import io.upm.api.DatabaseUserSpec.GrantSpec;
import io.upm.api.DatabaseUserSpec.PasswordReference;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProxySpec;
import io.upm.api.UnitSet;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.connection.ClientEndpoint;
import io.upm.runtime.connection.ConnectionSecrets;
import io.upm.runtime.connection.GeneratedPasswords;
import io.upm.runtime.connection.GeneratedSecrets;
import io.upm.runtime.connection.Login;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.unitset.DefaultsTable;
import java.util.List;
import java.util.Optional;

/**
 * Generates the password of a DatabaseUser that names no Secret, and keeps its connection Secret
 * current.
 */
final class UserAccess implements ClientAccess {
  private final KubernetesClient client;
  private final EngineRegistry engines;
  private final GeneratedSecrets secrets;
  private final SecretKeys secretKeys;
  private final GeneratedPasswords passwords;
  private final ConnectionSecrets connections;
  private final FollowedUserPasswords followed;
  private final RecentResults<Boolean> generated;
  private final RecentResults<Outcome> published;

  UserAccess(ReconcilerEnvironment environment, EngineRegistry engines, Agents agents) {
    this.client = environment.client();
    this.engines = engines;
    this.secretKeys = new SecretKeys(client);
    this.secrets = new GeneratedSecrets(client, DatabaseUserReconciler.FIELD_MANAGER);
    this.passwords = new GeneratedPasswords(client, secrets);
    this.connections = new ConnectionSecrets(client, secrets);
    this.followed =
        new FollowedUserPasswords(client, secrets, new UnitPasswords(agents), environment.clock());
    this.generated = new RecentResults<>(environment.clock(), SecretKeys.LONG_TTL);
    this.published = new RecentResults<>(environment.clock(), ConnectionSecrets.CHECK_INTERVAL);
  }

  @Override
  public ClientAccess.Preparation prepare(Declaration declared, ProvisionedSet set) {
    GeneratedPasswords.RotationRequest request = followed.rotationRequest(declared, set);
    List<Object> inputs =
        List.of(
            declared.meta().getGeneration(),
            GeneratedPasswords.rotationOf(declared.object()),
            request);
    if (spec(declared).secretRef() == null && generated.find(declared.object(), inputs).isEmpty()) {
      passwords.ensureForUser(declared.object(), request);
      generated.put(declared.object(), inputs, true);
    }
    return followed.reconcile(declared, set);
  }

  @Override
  public Outcome complete(Declaration declared, Optional<String> secretVersion, Engine engine) {
    Optional<UnitSet> own = find(declared, declared.spec().unitSet());
    Optional<String> readOnlyHost = own.flatMap(ClientEndpoint::readOnlyHost);
    Optional<UnitSet> set = own.map(database -> entryPoint(declared, database, engine));
    if (set.isEmpty() || secretVersion.isEmpty()) {
      return Outcome.unchanged(declared);
    }
    List<Object> inputs =
        List.of(
            declared.meta().getGeneration(),
            declared.applyAt(),
            secretVersion,
            readOnlyHost,
            set.get().getMetadata().getUid(),
            set.get().getSpec(),
            defaultsOf(set.get()).safety(),
            caVersion(set.get()));
    return published
        .find(declared.object(), inputs)
        .orElseGet(() -> {
          Optional<Outcome> outcome =
              login(declared, secretVersion.get())
                  .flatMap(login ->
                      engineOf(set.get(), engine)
                          .map(serving ->
                              new Outcome(
                                  connections.publishForUser(
                                      (DatabaseUser) declared.object(),
                                      DefaultsTable.withSafetyParameters(
                                          set.get(), serving, defaultsOf(set.get())),
                                      serving,
                                      login,
                                      connections.directEntries(own.orElseThrow(), engine, login)),
                                  Optional.empty())));
          outcome.ifPresent(result -> published.put(declared.object(), inputs, result));
          return outcome.orElseGet(() -> Outcome.unchanged(declared));
        });
  }

  /**
   * Returns the database's proxy once that exists, because only it keeps connections through a
   * failover. A user that bypasses proxies keeps one that its Secret already has, because an
   * application may depend on that pool.
   */
  private UnitSet entryPoint(Declaration declared, UnitSet database, Engine engine) {
    return Optional.ofNullable(database.getSpec().proxy())
        .flatMap(_ -> find(declared, database.getMetadata().getName() + ProxySpec.SUFFIX))
        .filter(proxy -> Owners.controls(database, proxy))
        .filter(proxy ->
            !engine.bypassesProxy(spec(declared).options())
                || connections.leadsToProxy((DatabaseUser) declared.object(), proxy))
        .orElse(database);
  }

  private static DefaultsStatus defaultsOf(UnitSet set) {
    return set.recordedDefaults().orElse(DefaultsStatus.NONE);
  }

  /** Applications must get a new CA before the server presents a certificate of it. */
  private Optional<String> caVersion(UnitSet set) {
    return Optional.ofNullable(set.getSpec().certificateSecret())
        .map(CertificateSecretSpec::name)
        .or(() -> Optional.of(Names.caCertificateSecret(set.getMetadata().getName())))
        .flatMap(name -> secretKeys.of(set.getMetadata().getNamespace(), name, SecretKeys.LONG_TTL))
        .map(SecretKeys.Keys::version);
  }

  private Optional<Engine> engineOf(UnitSet set, Engine ofDatabase) {
    return set.getSpec().type().equals(ofDatabase.descriptor().engine())
        ? Optional.of(ofDatabase)
        : engines.find(set.getSpec().type());
  }

  /**
   * Returns empty while the Secret has a newer password than the engine, with which no login would
   * succeed.
   */
  private Optional<Login> login(Declaration declared, String secretVersion) {
    DatabaseUserSpec spec = spec(declared);
    PasswordReference where = declared.password().orElseThrow();
    String database =
        Optional.ofNullable(spec.database())
            .or(() ->
                spec.grants().stream()
                    .map(GrantSpec::database)
                    .filter(name -> !name.contains("*"))
                    .findFirst())
            .orElse("");
    return secrets
        .find(declared.object(), where.name())
        .filter(secret -> secret.getMetadata().getResourceVersion().equals(secretVersion))
        .map(secret -> new Login(declared.name(), Login.password(secret, where.key()), database));
  }

  private Optional<UnitSet> find(Declaration declared, String name) {
    return Optional.ofNullable(
            client
                .resources(UnitSet.class)
                .inNamespace(declared.meta().getNamespace())
                .withName(name)
                .get())
        .map(set -> set.copyWith(set.effectiveSpec()));
  }

  private static DatabaseUserSpec spec(Declaration declared) {
    return (DatabaseUserSpec) declared.spec();
  }
}
