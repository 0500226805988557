package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.upm.api.SslMode;
import io.upm.api.Unit;
import io.upm.api.UnitSpec;
import io.upm.api.VolumeNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificate of a unit's server.
 *
 * @param secret the name of the Secret that its Pod mounts
 * @param tlsRequired whether the Unit has {@code require_tls} or {@code peer_tls} turned on
 */
record CertificateMount(String secret, boolean tlsRequired) {
  /** These annotations exist only in the caches, which keep no specs. */
  private static final String SECRET = "certificate";

  private static final String TLS_REQUIRED = "tls-required";

  /** Reads cached objects. The Pod decides, because it keeps its Secret until it is replaced. */
  static Optional<CertificateMount> of(Unit unit, @Nullable Pod pod) {
    HasMetadata mounting = pod == null ? unit : pod;
    return Optional.ofNullable(mounting.getMetadata().getAnnotations().get(SECRET))
        .map(secret ->
            new CertificateMount(
                secret, unit.getMetadata().getAnnotations().containsKey(TLS_REQUIRED)));
  }

  static Map<String, String> cachedAnnotations(@Nullable UnitSpec spec) {
    if (spec == null || spec.template() == null) {
      return Map.of();
    }
    var annotations = new HashMap<>(cachedAnnotations(spec.template().spec()));
    if (Stream.of(SslMode.PARAMETER, "peer_tls")
        .flatMap(name -> Stream.ofNullable(spec.parameters().get(name)))
        .anyMatch(value -> value.asText().strip().matches("(?i)on|yes|true|1"))) {
      annotations.put(TLS_REQUIRED, "");
    }
    return annotations;
  }

  static Map<String, String> cachedAnnotations(@Nullable PodSpec spec) {
    return Stream.ofNullable(spec)
        .flatMap(pod -> pod.getVolumes().stream())
        .filter(volume -> VolumeNames.CERTIFICATE.equals(volume.getName()))
        .findFirst()
        .map(Volume::getSecret)
        .map(SecretVolumeSource::getSecretName)
        .map(name -> Map.of(SECRET, name))
        .orElse(Map.of());
  }
}
