package io.upm.runtime.connection;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BindingStatus;
import io.upm.api.CertificateProfileSpec;
import io.upm.api.CertificateSecretSpec;
import io.upm.api.DatabaseUser;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSetStatus;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.kube.SecretData;
import io.upm.runtime.kube.SharedConfig;
import io.upm.runtime.validation.AccountUsers;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes connection Secrets, which have everything that an application needs to connect. */
public final class ConnectionSecrets {
  /** How often a connection Secret is checked if nothing that UPM observes has changed. */
  public static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionSecrets.class);

  private final KubernetesClient client;
  private final GeneratedSecrets secrets;

  public ConnectionSecrets(KubernetesClient client, GeneratedSecrets secrets) {
    this.client = client;
    this.secrets = secrets;
  }

  /**
   * Writes the Secret of a set's administrator. A proxy and the set of a test restore have none.
   *
   * @param groupCa the Secret with the CA certificate of the set's group, if it is in one
   * @param knownCa the CA certificate, if the caller has it already
   */
  public Optional<BindingStatus> publishForAdministrator(
      ClientEndpoint endpoint, Optional<String> groupCa, Optional<String> knownCa) {
    UnitSet set = endpoint.set();
    Map<String, String> labels = set.getMetadata().getLabels();
    if (set.getSpec().hasBackend() || (labels != null && labels.containsKey(Names.LABEL_TRIAL))) {
      return Optional.empty();
    }
    String user =
        endpoint
            .engine()
            .descriptor()
            .account("admin")
            .map(account -> AccountUsers.of(account, set.getSpec()))
            .orElse("");
    Optional<String> password =
        Optional.ofNullable(set.getSpec().secret())
            .filter(secret -> secret.cipher() == null)
            .flatMap(secret -> secrets.find(set, secret.name()))
            .flatMap(secret -> Login.password(secret, user));
    return publish(
        set,
        Names.adminConnectionSecret(set.getMetadata().getName()),
        Optional.ofNullable(set.getStatus()).map(UnitSetStatus::binding),
        endpoint.entries(
            new Login(user, password, ""), knownCa.or(() -> caCertificate(set, groupCa))));
  }

  /** Writes the Secret of a DatabaseUser. */
  public Optional<BindingStatus> publishForUser(
      DatabaseUser user, UnitSet set, Engine engine, Login login, Map<String, String> direct) {
    var entries =
        new ClientEndpoint(set, engine, sharedPorts(set)).entries(login, caCertificate(set));
    entries.putAll(direct);
    return publish(
        user,
        Names.connectionSecret(user.getMetadata().getName()),
        Optional.ofNullable(user.getStatus()).map(ProvisionStatus::binding),
        entries);
  }

  /** Returns the entries that bypass a database's proxy, if it has one. */
  public Map<String, String> directEntries(UnitSet database, Engine engine, Login login) {
    return database.getSpec().proxy() == null
        ? Map.of()
        : new ClientEndpoint(database, engine, sharedPorts(database)).directEntries(login);
  }

  /** Whether a user has a connection Secret with the address of this proxy. */
  public boolean leadsToProxy(DatabaseUser user, UnitSet proxy) {
    return Optional.ofNullable(user.getStatus())
        .map(ProvisionStatus::binding)
        .flatMap(binding -> secrets.find(user, binding.name()))
        .map(secret -> SecretData.values(secret).get("host"))
        .filter(host -> host.startsWith(Names.service(proxy.getMetadata().getName()) + "."))
        .isPresent();
  }

  /**
   * Returns empty if the Secret is refused, or if a Secret that UPM didn't generate has its name.
   */
  private Optional<BindingStatus> publish(
      HasMetadata owner, String name, Optional<BindingStatus> last, Map<String, String> entries) {
    var writes = new RefusableWrites();
    var written = new AtomicReference<BindingStatus>();
    writes.run("the Secret " + name, () -> written.set(write(owner, name, last, entries)));
    writes
        .failures()
        .forEach(failure ->
            LOG.warn(
                "{} {}/{} has no connection Secret: {}",
                owner.getKind(),
                owner.getMetadata().getNamespace(),
                owner.getMetadata().getName(),
                failure));
    return Optional.ofNullable(written.get());
  }

  /**
   * The DatabaseUser {@code x-admin} and the UnitSet {@code x} derive the same name. The first of
   * them keeps it, and the other appends its kind for good. A Secret that both own goes to the
   * user, so that no application gets the administrator's password.
   */
  private BindingStatus write(
      HasMetadata owner,
      String usualName,
      Optional<BindingStatus> last,
      Map<String, String> entries) {
    String otherName = usualName + "." + owner.getKind().toLowerCase(Locale.ROOT);
    String name = last.map(BindingStatus::name).filter(otherName::equals).orElse(usualName);
    if (secrets.createForNewOwner(owner, () -> build(owner, usualName, entries))) {
      return new BindingStatus(usualName);
    }
    Optional<Secret> live = secrets.findGenerated(owner, name);
    if (live.filter(secret -> hasOtherLogin(secret, owner)).isPresent()) {
      if (owner instanceof DatabaseUser && live.get().hasOwnerReferenceFor(owner)) {
        live = Optional.of(secrets.replaceOwnersAndValues(live.get(), owner, entries));
      } else {
        name = otherName;
        live = secrets.findGenerated(owner, name);
      }
    }
    Secret desired = build(owner, name, entries);
    // A Secret's type can't be changed.
    live.map(Secret::getType).ifPresent(desired::setType);
    secrets.apply(desired, live);
    return new BindingStatus(name);
  }

  private static Secret build(HasMetadata owner, String name, Map<String, String> entries) {
    Secret secret = GeneratedSecrets.build(owner, name, "connection", entries);
    secret.setType("servicebinding.io/" + entries.get("type"));
    return secret;
  }

  private static boolean hasOtherLogin(Secret secret, HasMetadata owner) {
    String otherKind =
        HasMetadata.getKind(owner instanceof UnitSet ? DatabaseUser.class : UnitSet.class);
    return secret.getMetadata().getOwnerReferences().stream()
        .anyMatch(reference -> reference.getKind().equals(otherKind));
  }

  /** Returns the CAs with which clients verify a set's servers, in PEM. */
  public Optional<String> caCertificate(UnitSet set) {
    return caCertificate(set, Optional.of(Names.caCertificateSecret(set.getMetadata().getName())));
  }

  private Optional<String> caCertificate(UnitSet set, Optional<String> otherwise) {
    UnitSetSpec spec = set.getSpec();
    Optional<String> issuer =
        Optional.ofNullable(spec.certificateProfile()).map(CertificateProfileSpec::rootSecret);
    return Optional.ofNullable(spec.certificateSecret())
        .map(CertificateSecretSpec::name)
        .or(() -> issuer)
        .or(() -> otherwise)
        .flatMap(name -> secrets.find(set, name))
        .map(SecretData::values)
        .map(values ->
            values.getOrDefault(
                Names.KEY_CA_CERTIFICATE,
                issuer.isPresent() ? values.get(Names.KEY_CERTIFICATE) : null));
  }

  private Map<String, Integer> sharedPorts(UnitSet set) {
    return Optional.ofNullable(set.getSpec().sharedConfigName())
        .filter(name -> !name.isEmpty())
        .map(name ->
            client.configMaps().inNamespace(set.getMetadata().getNamespace()).withName(name).get())
        .map(ConfigMap::getData)
        .<Map<String, Integer>>map(data -> SharedConfig.ports(data, set.getSpec().type()))
        .orElse(Map.of());
  }
}
