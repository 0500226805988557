package io.upm.link.client;

/**
 * Where a link connects, and how it proves who it is. Absent values are empty.
 *
 * @param caCertificates in PEM; empty for the CAs of the Java runtime
 * @param key the key that the hub has accepted
 * @param nextKey the key that is registered with the token. It is saved first, so that a join heals
 *     if its answer is lost, and it replaces {@code key} only once the hub has accepted it.
 */
public record LinkCredentials(
    String hub, String caCertificates, String token, String key, String nextKey) {
  LinkCredentials withNextKey(String created) {
    return new LinkCredentials(hub, caCertificates, token, key, created);
  }

  LinkCredentials afterJoin() {
    return new LinkCredentials(hub, caCertificates, /* token= */ "", nextKey, /* nextKey= */ "");
  }

  LinkCredentials withoutToken() {
    return new LinkCredentials(hub, caCertificates, /* token= */ "", key, /* nextKey= */ "");
  }

  boolean isJoining() {
    return !token.isEmpty();
  }

  /** The token and the keys are secrets. */
  @Override
  public String toString() {
    return "LinkCredentials";
  }
}
