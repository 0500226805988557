package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.SecretData;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.pki.IssuedCertificate;
import io.upm.runtime.unit.pod.InheritedMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues and renews the agents' certificates. Secrets are fetched by name and never listed or
 * watched, so the runtime needs no permission to see all of them. A valid Secret isn't read again
 * for a while.
 */
final class AgentCertificates {
  private static final Logger LOG = LoggerFactory.getLogger(AgentCertificates.class);

  /** A certificate is valid for 90 days and is renewed after 60. */
  private static final Duration RECHECK_INTERVAL = Duration.ofHours(6);

  /** A Unit's first Pod is created shortly after its Secret, once its volumes exist. */
  private static final Duration FRESH_PERIOD = Duration.ofMinutes(1);

  /**
   * When a Secret was last found valid.
   *
   * @param unused whether it was created then, and no Pod has been created since
   */
  private record Verified(Instant at, boolean unused, String caBundle) {
    boolean canSkipCheck(Check check, Instant now) {
      return switch (check) {
        case PERIODIC -> now.isBefore(at.plus(RECHECK_INTERVAL));
        case BEFORE_POD -> unused && now.isBefore(at.plus(FRESH_PERIOD));
        case CREATE_FIRST -> false;
      };
    }
  }

  private final KubernetesClient client;
  private final Applier applier;
  private final CertificateAuthority ca;
  private final Map<UnitKey, Verified> verified = new ConcurrentHashMap<>();

  AgentCertificates(KubernetesClient client, Applier applier, CertificateAuthority ca) {
    this.client = client;
    this.applier = applier;
    this.ca = ca;
  }

  /** When to read the Secret. */
  enum Check {
    /** Read it if it hasn't been read for a while. */
    PERIODIC,
    /** Read it before a Pod is created, unless it was just created for that Pod. */
    BEFORE_POD,
    /** Try to create it, as it shouldn't exist, and read it only if that fails. */
    CREATE_FIRST
  }

  /** Ensures that a Unit's agent has a certificate that isn't due for renewal. */
  void ensure(Unit unit, Instant now, Check check) {
    UnitKey key = UnitKey.of(unit);
    Verified last = verified.get(key);
    String caBundle = ca.caCertificatePem();
    if (last != null && last.caBundle().equals(caBundle) && last.canSkipCheck(check, now)) {
      return;
    }
    if (check == Check.CREATE_FIRST && applier.create(issue(unit, key))) {
      verified.put(key, new Verified(now, true, caBundle));
      return;
    }
    String secretName = Names.agentSecret(key.name());
    Optional<Secret> live =
        Optional.ofNullable(
            client.secrets().inNamespace(key.namespace()).withName(secretName).get());
    boolean current =
        live.filter(secret -> Owners.controls(unit, secret))
            .map(SecretData::values)
            .filter(values -> caBundle.equals(values.get(Names.KEY_CA_CERTIFICATE)))
            .map(values -> values.get(Names.KEY_CERTIFICATE))
            .filter(certificate -> ca.isCurrent(certificate, key.namespace(), key.name()))
            .isPresent();
    if (!current) {
      applier.applyTo(issue(unit, key), live);
    }
    verified.put(key, new Verified(now, false, caBundle));
  }

  private Secret issue(Unit unit, UnitKey key) {
    LOG.info("issuing a certificate for the agent of {}", key);
    return secret(unit, ca.forUnit(key.namespace(), key.name()));
  }

  /** Has the Secret read again, unless that has happened since a time. */
  void distrustCheckBefore(UnitKey key, Instant time) {
    verified.computeIfPresent(key, (unit, found) -> found.at().isBefore(time) ? null : found);
  }

  /** Records that a Pod is being created, so the Secret has to be read before the next one. */
  void markUsed(UnitKey key) {
    verified.computeIfPresent(
        key, (unit, found) -> new Verified(found.at(), false, found.caBundle()));
  }

  /** Forgets a deleted Unit. */
  void forget(UnitKey key) {
    verified.remove(key);
  }

  private static Secret secret(Unit unit, IssuedCertificate issued) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(Names.agentSecret(unit.getMetadata().getName()))
        .withNamespace(unit.getMetadata().getNamespace())
        .withLabels(InheritedMetadata.inherited(unit))
        .withOwnerReferences(Owners.controller(unit))
        .endMetadata()
        .withType("kubernetes.io/tls")
        .withData(
            SecretData.encode(
                Map.of(
                    Names.KEY_CERTIFICATE, issued.certificate(),
                    Names.KEY_PRIVATE_KEY, issued.privateKey(),
                    Names.KEY_CA_CERTIFICATE, issued.caCertificate())))
        .build();
  }
}
