package io.upm.runtime.topology.standby;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.records.standby.StandbyReply;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.kube.SecretData;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a standby's generated Secret the passwords of its data. The user's own Secret is never
 * changed.
 */
public record StandbyPasswords(KubernetesClient client, String namespace) {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyPasswords.class);

  /**
   * A failure must not block a promotion. The agents keep reporting the difference, so it is
   * retried.
   */
  public void adopt(String secret, List<StandbyNode> units) {
    Map<String, String> passwords = ofMostAdvanced(units);
    try {
      if (!passwords.isEmpty()) {
        update(secret, passwords)
            .ifPresent(version -> units.forEach(unit -> refreshMounts(unit.name(), version)));
      }
    } catch (KubernetesClientException e) {
      LOG.warn(
          "Secret {}/{} can't get the source's passwords: the API server answers {}.",
          namespace,
          secret,
          e.getCode());
    }
  }

  /** A unit that lags would otherwise set the Secret back. */
  static Map<String, String> ofMostAdvanced(List<StandbyNode> units) {
    return units.stream()
        .map(StandbyNode::reply)
        .filter(reply -> reply.position().isPresent())
        .max(Comparator.comparing(reply -> reply.dataUntil().orElse(Instant.EPOCH)))
        .map(StandbyReply::passwords)
        .orElse(Map.of());
  }

  /** Returns the Secret's new resource version, if it was changed. */
  private Optional<String> update(String name, Map<String, String> passwords) {
    var resource = client.secrets().inNamespace(namespace).withName(name);
    return Optional.ofNullable(resource.get())
        .filter(secret ->
            secret.getMetadata().getLabels().containsKey(Names.LABEL_GENERATED)
                && !SecretData.values(secret).entrySet().containsAll(passwords.entrySet()))
        .map(_ ->
            resource
                .patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    CanonicalJson.tree(Map.of("data", SecretData.encode(passwords))).toString())
                .getMetadata()
                .getResourceVersion());
  }

  /**
   * A change of the Pod makes the kubelet refresh its Secrets at once, instead of within a minute.
   */
  private void refreshMounts(String pod, String version) {
    client
        .pods()
        .inNamespace(namespace)
        .withName(pod)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"upm.io/secret-version\":\"%s\"}}}"
                .formatted(version));
  }
}
