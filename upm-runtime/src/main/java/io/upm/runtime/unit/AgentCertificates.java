package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.pki.IssuedCertificate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
  private static final Duration LOOK_AGAIN = Duration.ofHours(6);

  /** A Unit's first Pod is created shortly after its Secret, once its volumes exist. */
  private static final Duration JUST_NOW = Duration.ofMinutes(1);

  /**
   * When a Secret was last found valid.
   *
   * @param unused whether it was created then, and no Pod has been created since
   */
  private record Found(Instant at, boolean unused) {
    boolean spares(Look look, Instant now) {
      return switch (look) {
        case NOW_AND_THEN -> now.isBefore(at.plus(LOOK_AGAIN));
        case NOW -> unused && now.isBefore(at.plus(JUST_NOW));
        case LATER -> false;
      };
    }
  }

  private final KubernetesClient client;
  private final Applier applier;
  private final CertificateAuthority authority;
  private final Map<UnitKey, Found> inOrder = new ConcurrentHashMap<>();

  AgentCertificates(KubernetesClient client, Applier applier, CertificateAuthority authority) {
    this.client = client;
    this.applier = applier;
    this.authority = authority;
  }

  /** When to read the Secret. */
  enum Look {
    /** Read it if it hasn't been read for a while. */
    NOW_AND_THEN,
    /** Read it before a Pod is created, unless it was just created for that Pod. */
    NOW,
    /** Try to create it, as it shouldn't exist, and read it only if that fails. */
    LATER
  }

  /** Ensures that a Unit's agent has a certificate that isn't due for renewal. */
  void ensure(Unit unit, Instant now, Look look) {
    UnitKey key = UnitActor.key(unit);
    Found last = inOrder.get(key);
    if (last != null && last.spares(look, now)) {
      return;
    }
    if (look == Look.LATER && applier.create(issue(unit, key))) {
      inOrder.put(key, new Found(now, true));
      return;
    }
    String secretName = Names.agentSecret(key.name());
    Optional<Secret> live =
        Optional.ofNullable(
            client.secrets().inNamespace(key.namespace()).withName(secretName).get());
    boolean current =
        live.filter(secret -> Owners.controls(unit, secret))
            .map(AgentCertificates::certificate)
            .filter(certificate -> authority.isCurrent(certificate, key.namespace(), key.name()))
            .isPresent();
    if (!current) {
      applier.applyTo(issue(unit, key), live);
    }
    inOrder.put(key, new Found(now, false));
  }

  private Secret issue(Unit unit, UnitKey key) {
    LOG.info("issuing a certificate for the agent of {}", key);
    return secret(unit, authority.forUnit(key.namespace(), key.name()));
  }

  /** Records that a Pod is being created, so the Secret has to be read before the next one. */
  void used(UnitKey key) {
    inOrder.computeIfPresent(key, (unit, found) -> new Found(found.at(), false));
  }

  /** Forgets a deleted Unit. */
  void forget(UnitKey key) {
    inOrder.remove(key);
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
            new TreeMap<>(
                Map.of(
                    Names.KEY_CERTIFICATE, encoded(issued.certificate()),
                    Names.KEY_PRIVATE_KEY, encoded(issued.privateKey()),
                    Names.KEY_AUTHORITY, encoded(issued.authority()))))
        .build();
  }

  private static String certificate(Secret secret) {
    String value = secret.getData() == null ? null : secret.getData().get(Names.KEY_CERTIFICATE);
    return value == null
        ? ""
        : new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
