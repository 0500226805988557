package io.upm.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.upm.cli.support.Printable;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Secret through which the tool and the link talk. The tool writes the hub's URL, its CA and a
 * join token. The link adds its private keys, removes the token, and reports in annotations. The
 * tool never changes the keys, so a failed join can be undone.
 */
record LinkSecret(Secret secret) {
  static final String NAME = "upm-link";

  private static final String ANNOTATIONS = "link.upm.syntropycloud.io/";
  private static final String HUB = "hub";
  private static final String TOKEN = "token";
  private static final String CA = "ca.crt";
  private static final String KEY = "key";

  /** Returns a Secret that asks the link to join. */
  static LinkSecret joining(URI hub, String token, @Nullable String ca) {
    var secret = new SecretBuilder().withNewMetadata().withName(NAME).endMetadata();
    secret.addToData(HUB, encode(hub.toString())).addToData(TOKEN, encode(token));
    if (ca != null) {
      secret.addToData(CA, encode(ca));
    }
    return new LinkSecret(secret.build());
  }

  /**
   * Returns the existing Secret with this one's URL, token and CA, and without the link's report.
   */
  Secret replacing(Secret existing) {
    Secret next = new SecretBuilder(existing).build();
    var data = new LinkedHashMap<>(existing.getData());
    for (String key : List.of(HUB, TOKEN, CA)) {
      data.compute(key, (_, _) -> secret.getData().get(key));
    }
    next.setData(data);
    next.getMetadata().getAnnotations().keySet().removeIf(key -> key.startsWith(ANNOTATIONS));
    return next;
  }

  String hub() {
    return Printable.line(
        new String(Base64.getDecoder().decode(secret.getData().getOrDefault(HUB, "")), UTF_8));
  }

  /** Whether the link has a key that works, or will when its hub is reachable. */
  boolean hasJoined() {
    // A link whose new token was refused names its cluster while its previous key works.
    return secret.getData().containsKey(KEY) && !(isRefused() && cluster().isEmpty());
  }

  /** Whether the Secret has a token that the hub has not accepted. */
  boolean hasToken() {
    return secret.getData().containsKey(TOKEN);
  }

  boolean isConnected() {
    return !hasToken() && report("state").equals("Connected");
  }

  boolean isRefused() {
    return report("state").equals("Refused");
  }

  /** Returns the cluster's name in the hub. It is empty until the link has joined. */
  String cluster() {
    return report("cluster");
  }

  /** Returns the link's latest message, which is empty if it has not reported yet. */
  String message() {
    return report("message");
  }

  private String report(String key) {
    return Printable.line(
        secret.getMetadata().getAnnotations().getOrDefault(ANNOTATIONS + key, ""));
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @Override
  public String toString() {
    return "Secret " + NAME;
  }
}
