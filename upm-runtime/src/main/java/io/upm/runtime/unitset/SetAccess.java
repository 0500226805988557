package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BindingStatus;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.SecretSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.runtime.connection.ClientEndpoint;
import io.upm.runtime.connection.ConnectionSecrets;
import io.upm.runtime.connection.GeneratedPasswords;
import io.upm.runtime.connection.GeneratedSecrets;
import io.upm.runtime.connection.ServerCertificates;
import io.upm.runtime.connection.ServerCertificates.Issued;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.pki.CaRotation;
import io.upm.runtime.topology.TopologyObjects;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Maintains what gives access to a UnitSet: generated passwords, the server certificate and the
 * administrator's connection Secret.
 *
 * <p>None of these is watched. The passwords and the CA are checked every minute, and everything
 * else when an input changes, when {@link UnitProgress} suggests that a Secret is missing, and
 * every ten minutes.
 */
final class SetAccess {
  static final Duration CHECK_INTERVAL = SecretKeys.LONG_TTL.plusSeconds(1);

  private final SecretKeys secretKeys;
  private final GeneratedPasswords passwords;
  private final ServerCertificates certificates;
  private final ConnectionSecrets connections;
  private final PeerCas peerCas;
  private final RecentResults<Check> recent;

  /**
   * The result of a check.
   *
   * @param failures a message for each failure that a user can fix
   * @param binding the connection Secret, if there is one
   */
  record Outcome(List<String> failures, Optional<BindingStatus> binding) {}

  /** A successful check, and how far the units have got since. */
  private record Check(
      Outcome outcome, Optional<String> caVersion, Instant at, UnitProgress progress) {
    boolean isDue(UnitProgress current, Instant now) {
      Duration age = Duration.between(at, now);
      return age.compareTo(ConnectionSecrets.CHECK_INTERVAL) >= 0
          || current.mayLackSecret(progress, age);
    }
  }

  SetAccess(KubernetesClient client, TopologyObjects topologies, InstantSource clock) {
    this.secretKeys = new SecretKeys(client);
    var secrets = new GeneratedSecrets(client, SetActor.FIELD_MANAGER);
    this.passwords = new GeneratedPasswords(client, secrets);
    this.certificates = new ServerCertificates(client, secrets, clock);
    this.connections = new ConnectionSecrets(client, secrets);
    this.peerCas = new PeerCas(client, topologies, connections, clock);
    this.recent = new RecentResults<>(clock, ConnectionSecrets.CHECK_INTERVAL);
  }

  Outcome reconcile(ObservedSet view, SetDecision decision) {
    UnitSet set = view.set();
    Optional<BindingStatus> last = Optional.ofNullable(set.getStatus()).map(UnitSetStatus::binding);
    boolean halted = decision.isHalted();
    List<Object> inputs = inputs(view, halted);
    UnitProgress progress = UnitProgress.of(view.units());
    boolean hasOwnCa = view.defaults().certificateSecret() != null;
    Check previous = recent.find(set, inputs).orElse(null);
    if (previous != null
        && !previous.isDue(progress, view.now())
        && previous.caVersion().equals(caVersion(view))) {
      if (progress.equals(previous.progress())) {
        return previous.outcome();
      }
      // Another issuer's CA, which the connection Secret needs, may appear while the units start.
      if (halted || (hasOwnCa && updatePasswordOwners(view))) {
        recent.put(
            set,
            inputs,
            new Check(previous.outcome(), previous.caVersion(), previous.at(), progress));
        return previous.outcome();
      }
    }
    // A check reads the set's own CA itself. A group's CA may change after the check has read it.
    Optional<String> groupCaVersion = hasOwnCa ? Optional.empty() : caVersion(view);
    recent.remove(set);
    Outcome outcome =
        halted ? renewCertificate(view, last) : check(view, view.engines().engine().orElseThrow());
    if (outcome.failures().isEmpty()) {
      recent.put(
          set,
          inputs,
          new Check(outcome, hasOwnCa ? caVersion(view) : groupCaVersion, view.now(), progress));
    }
    return outcome;
  }

  /** The PVCs of a newly scheduled unit become owners too. Returns false if that is refused. */
  private boolean updatePasswordOwners(ObservedSet view) {
    var writes = new RefusableWrites();
    ensurePasswords(view, writes);
    return writes.failures().isEmpty();
  }

  private void ensurePasswords(ObservedSet view, RefusableWrites writes) {
    SecretSpec secret = view.set().getSpec().secret();
    if (secret != null && secret.name().equals(view.defaults().secret())) {
      writes.run(
          "the Secret with the passwords",
          () ->
              passwords.ensureForSet(
                  view.set(), view.engines().engine().orElseThrow(), writes::refuse));
    }
  }

  private List<Object> inputs(ObservedSet view, boolean halted) {
    UnitSet set = view.set();
    Optional<String> passwordVersion =
        Optional.ofNullable(set.getSpec().secret())
            .filter(_ -> !halted)
            .flatMap(secret ->
                secretKeys.of(set.getMetadata().getNamespace(), secret.name(), SecretKeys.LONG_TTL))
            .map(SecretKeys.Keys::version);
    return List.of(
        set.getMetadata().getGeneration(),
        halted,
        GeneratedPasswords.rotationOf(set),
        view.defaults(),
        view.references().ports(),
        passwordVersion,
        peerCas.of(view),
        ClientEndpoint.readOnlyHost(set));
  }

  /** Changes with the set's CA, and every minute while that is being rotated. */
  private Optional<String> caVersion(ObservedSet view) {
    ObjectMeta set = view.set().getMetadata();
    return Optional.ofNullable(view.defaults().certificateSecret())
        .map(_ -> Names.caSecret(set.getName()))
        .or(() ->
            view.engines()
                .engine()
                .flatMap(engine -> GroupMembership.of(view.set(), engine))
                .map(member -> Names.caCertificateSecret(member.name())))
        .flatMap(name -> secretKeys.of(set.getNamespace(), name, SecretKeys.LONG_TTL))
        .map(keys ->
            keys.version()
                + (CaRotation.isUnderWay(keys.names())
                    ? view.now().truncatedTo(ChronoUnit.MINUTES)
                    : ""));
  }

  /** The units of a paused or invalid set keep running, so their certificate must not expire. */
  private Outcome renewCertificate(ObservedSet view, Optional<BindingStatus> binding) {
    var writes = new RefusableWrites();
    if (!view.units().isEmpty()
        && view.set().recordedDefaults().map(DefaultsStatus::certificateSecret).isPresent()) {
      writes.run(
          "the server certificate",
          () -> remember(certificates.renew(view.set(), peerCas.of(view))));
    }
    return new Outcome(writes.failures(), binding);
  }

  private Outcome check(ObservedSet view, Engine engine) {
    UnitSet set = view.set();
    var writes = new RefusableWrites();
    ensurePasswords(view, writes);
    var result = new AtomicReference<Issued>();
    if (view.defaults().certificateSecret() != null) {
      writes.run(
          "the server certificate",
          () -> result.set(remember(certificates.ensure(set, peerCas.of(view), writes::refuse))));
    }
    Optional<Issued> issued = Optional.ofNullable(result.get());
    return new Outcome(writes.failures(), publishConnection(view, engine, issued));
  }

  private Issued remember(Issued issued) {
    secretKeys.remember(issued.ca());
    return issued;
  }

  /** The database works without it, so a refusal or a user's Secret of that name is no failure. */
  private Optional<BindingStatus> publishConnection(
      ObservedSet view, Engine engine, Optional<Issued> issued) {
    boolean usesIssued =
        Optional.ofNullable(view.set().getSpec().certificateSecret())
            .filter(secret -> secret.name().equals(view.defaults().certificateSecret()))
            .isPresent();
    Optional<String> groupCa =
        GroupMembership.of(view.set(), engine)
            .map(member -> Names.caCertificateSecret(member.name()));
    return connections.publishForAdministrator(
        new ClientEndpoint(
            view.set(), engine, view.references().ports(), view.defaults().sharesService()),
        groupCa,
        issued.filter(_ -> usesIssued).map(Issued::trusted));
  }
}
