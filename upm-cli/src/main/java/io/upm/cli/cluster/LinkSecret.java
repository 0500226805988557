package io.upm.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.upm.cli.text.Printable;
import java.net.URI;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The Secret through which the tool and the link talk. The tool writes the hub's URL, its CA and a
 * join token. The link adds its private key, removes the token, and reports in annotations.
 */
record LinkSecret(Secret secret) {
  static final String NAME = "upm-link";

  private static final String ANNOTATIONS = "link.upm.syntropycloud.io/";
  private static final String HUB = "hub";
  private static final String TOKEN = "token";
  private static final String CA = "ca.crt";

  /** Returns a Secret that asks the link to join. */
  static LinkSecret joining(URI hub, String token, @Nullable String ca) {
    var secret = new SecretBuilder().withNewMetadata().withName(NAME).endMetadata();
    secret.addToData(HUB, encode(hub.toString())).addToData(TOKEN, encode(token));
    if (ca != null) {
      secret.addToData(CA, encode(ca));
    }
    return new LinkSecret(secret.build());
  }

  /** Returns the existing Secret with this one's data, and without the link's report. */
  Secret replacing(Secret existing) {
    Secret next = new SecretBuilder(existing).withData(secret.getData()).build();
    next.getMetadata().getAnnotations().keySet().removeIf(key -> key.startsWith(ANNOTATIONS));
    return next;
  }

  String hub() {
    return Printable.line(
        new String(Base64.getDecoder().decode(secret.getData().getOrDefault(HUB, "")), UTF_8));
  }

  /** Whether the link has used its token. It works then, or will when the hub is reachable. */
  boolean hasJoined() {
    return secret.getData().containsKey(HUB)
        && !secret.getData().containsKey(TOKEN)
        && !isRefused();
  }

  boolean isConnected() {
    return hasJoined() && report("state").equals("Connected");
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
