package io.upm.runtime.pki;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.records.time.TypedDuration;
import io.upm.runtime.kube.SecretData;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Replaces the CA in a Secret so that no connection is refused. Each stage lasts for the overlap:
 *
 * <ol>
 *   <li>The next CA is trusted too, and the current one still issues.
 *   <li>The new CA issues, and the previous one is still trusted. Then it is removed.
 * </ol>
 *
 * <p>A rotation starts on request, or a year before the CA expires. All its state is in the Secret.
 */
public final class CaRotation {
  /** The user's request. Its value is the overlap. */
  static final String REQUEST = "upm.io/rotate-ca";

  /** When the current stage ends. The user may change it. */
  static final String NEXT_STAGE = "upm.io/next-stage-at";

  private static final String NEXT_CERTIFICATE = "next.crt";
  private static final String NEXT_KEY = "next.key";
  private static final String PREVIOUS_CERTIFICATE = "previous.crt";

  /** UPM's Secrets, and then the files in the Pods, follow within this time. */
  private static final Duration MIN_OVERLAP = Duration.ofMinutes(10);

  private static final Duration AUTOMATIC_OVERLAP = Duration.ofDays(30);
  private static final Duration RENEW_BEFORE = Duration.ofDays(365);

  private CaRotation() {}

  /** Thrown for an annotation with an invalid value. The message is for the user. */
  static final class InvalidRequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidRequestException(Secret secret, String annotation, String allowed) {
      super(
          "The annotation %s of Secret %s is \"%s\", but must be %s."
              .formatted(
                  annotation,
                  secret.getMetadata().getName(),
                  secret.getMetadata().getAnnotations().get(annotation),
                  allowed));
    }
  }

  /** Whether a Secret with these keys is being rotated. */
  public static boolean isUnderWay(Set<String> keys) {
    return keys.contains(NEXT_CERTIFICATE) || keys.contains(PREVIOUS_CERTIFICATE);
  }

  /** Returns the certificate that is trusted besides the issuing one, or an empty string. */
  static String alsoTrusted(Map<String, String> values) {
    return values.getOrDefault(NEXT_CERTIFICATE, values.getOrDefault(PREVIOUS_CERTIFICATE, ""));
  }

  /**
   * Starts the next stage if it is due, and returns the Secret as it is then.
   *
   * @param problems gets the message for an invalid request, which changes nothing
   */
  public static Secret advance(
      KubernetesClient client, Secret live, Instant now, Consumer<String> problems) {
    try {
      return nextStage(live, now).map(next -> replace(client, next)).orElse(live);
    } catch (InvalidRequestException e) {
      problems.accept(String.valueOf(e.getMessage()));
      return live;
    }
  }

  /**
   * The runtime may only patch Secrets. The resource version in the metadata makes this
   * conditional.
   */
  private static Secret replace(KubernetesClient client, Secret next) {
    var patch =
        List.of(
            Map.of("op", "replace", "path", "/metadata", "value", next.getMetadata()),
            Map.of("op", "replace", "path", "/data", "value", next.getData()));
    return client
        .resource(next)
        .patch(PatchContext.of(PatchType.JSON), client.getKubernetesSerialization().asJson(patch));
  }

  static Optional<Secret> nextStage(Secret live, Instant now) {
    var values = new TreeMap<>(SecretData.values(live));
    var annotations = new TreeMap<>(live.getMetadata().getAnnotations());
    Duration remaining =
        Duration.between(
            now,
            Pem.certificate(values.getOrDefault(Names.KEY_CERTIFICATE, ""))
                .getNotAfter()
                .toInstant());
    boolean isDue =
        isUnderWay(values.keySet())
            ? !now.isBefore(endOfStage(live))
            : annotations.containsKey(REQUEST) || remaining.compareTo(RENEW_BEFORE) < 0;
    if (!isDue) {
      return Optional.empty();
    }
    // The first stage must end before the current CA expires.
    Duration overlap =
        Collections.max(
            List.of(MIN_OVERLAP, Collections.min(List.of(overlap(live), remaining.dividedBy(2)))));
    annotations.put(NEXT_STAGE, Conditions.time(now.plus(overlap)));
    if (values.containsKey(PREVIOUS_CERTIFICATE)) {
      values.remove(PREVIOUS_CERTIFICATE);
      annotations.keySet().removeAll(Set.of(REQUEST, NEXT_STAGE));
    } else if (values.containsKey(NEXT_CERTIFICATE) && values.containsKey(NEXT_KEY)) {
      values.put(
          PREVIOUS_CERTIFICATE, values.put(Names.KEY_CERTIFICATE, values.remove(NEXT_CERTIFICATE)));
      values.put(Names.KEY_PRIVATE_KEY, values.remove(NEXT_KEY));
    } else {
      InMemoryCa.Root next = InMemoryCa.newRoot(now);
      values.put(NEXT_CERTIFICATE, Pem.write(next.certificate()));
      values.put(NEXT_KEY, Pem.write(next.key()));
    }
    return Optional.of(
        live.edit()
            .editMetadata()
            .withAnnotations(annotations)
            .endMetadata()
            .withData(SecretData.encode(values))
            .build());
  }

  private static Instant endOfStage(Secret live) {
    String text = live.getMetadata().getAnnotations().getOrDefault(NEXT_STAGE, "").strip();
    try {
      return text.equalsIgnoreCase("now") ? Instant.EPOCH : Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new InvalidRequestException(
          live, NEXT_STAGE, "now, or a time such as 2027-01-31T12:00:00Z");
    }
  }

  private static Duration overlap(Secret live) {
    String text = live.getMetadata().getAnnotations().get(REQUEST);
    return text == null
        ? AUTOMATIC_OVERLAP
        : TypedDuration.parse(text)
            .filter(overlap -> overlap.compareTo(MIN_OVERLAP) >= 0)
            .orElseThrow(() ->
                new InvalidRequestException(
                    live, REQUEST, "a time of at least 10m, such as 24h or 7d"));
  }
}
