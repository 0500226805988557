package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.api.VolumeNames;
import io.upm.runtime.kube.SecretData;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Remembers the CAs of one topology's nodes, so that blocking an agent doesn't turn verification
 * off. Agents' reports keep them current. The Secret is read only when no agent has reported for a
 * while, or since the runtime started. So a failover doesn't usually wait for that request.
 */
final class KnownCas {
  /** Half of the shortest stage of a CA's rotation. */
  static final Duration MAX_AGE = Duration.ofMinutes(5);

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----([^-]+)-----END");

  /** The CAs are empty if the Secret doesn't request verification. */
  private record Known(String cas, Instant at) {}

  private final Function<ObjectKey, Optional<Secret>> secrets;
  private final InstantSource clock;
  private final Map<ObjectKey, Known> bySecret = new HashMap<>();

  KnownCas(KubernetesClient client, InstantSource clock) {
    this(
        key ->
            Optional.ofNullable(
                client.secrets().inNamespace(key.namespace()).withName(key.name()).get()),
        clock);
  }

  KnownCas(Function<ObjectKey, Optional<Secret>> secrets, InstantSource clock) {
    this.secrets = secrets;
    this.clock = clock;
  }

  /**
   * Returns the node with its CAs, if it has to be verified.
   *
   * @throws PluginException if that is unknown, and the Secret can't be read
   */
  Node addTo(Node node, String namespace, CertificateMount mount) {
    var key = new ObjectKey(namespace, mount.secret());
    node.fact(NodeTls.ISSUER_FACT)
        .flatMap(_ -> node.fact(NodeTls.CAS_FACT))
        .ifPresent(reported -> bySecret.put(key, new Known(reported, clock.instant())));
    Known last = bySecret.get(key);
    if (last == null || last.at().plus(MAX_AGE).isBefore(clock.instant())) {
      read(key, Optional.ofNullable(last).map(Known::cas))
          .ifPresent(cas -> bySecret.put(key, new Known(cas, clock.instant())));
    }
    return Optional.ofNullable(bySecret.get(key))
        .map(Known::cas)
        .filter(cas -> !cas.isEmpty())
        .map(cas ->
            new NodeTls(mount.secret(), cas, VolumeNames.CERTIFICATE_PATH, mount.tlsRequired()))
        .map(node::withTls)
        .orElse(node);
  }

  private Optional<String> read(ObjectKey key, Optional<String> last) {
    try {
      return secrets.apply(key).map(SecretData::values).map(KnownCas::requestedCas).or(() -> last);
    } catch (KubernetesClientException e) {
      if (last.isEmpty()) {
        throw PluginException.retryable(
            "Secret %s/%s can't be read: %s".formatted(key.namespace(), key.name(), e.getMessage()),
            e);
      }
      return last;
    }
  }

  private static String requestedCas(Map<String, String> secret) {
    return secret.containsKey(NodeTls.VERIFY_PEERS)
        ? CERTIFICATE
            .matcher(secret.getOrDefault(Names.KEY_CA_CERTIFICATE, ""))
            .results()
            .map(block -> block.group(1).replaceAll("\\s", ""))
            .collect(Collectors.joining(","))
        : "";
  }
}
