package io.upm.hub.identity;

import io.upm.hub.api.Caller;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.store.StoreKeys;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A local or OIDC user.
 *
 * @param passwordHash null for an OIDC user
 * @param subjectDigest of the OIDC issuer and subject; null for a local user
 * @param groups sorted, and without the group of all users
 */
record HubAccount(
    String id,
    String name,
    String displayName,
    @Nullable String passwordHash,
    @Nullable String subjectDigest,
    boolean disabled,
    List<String> groups,
    Instant created,
    @Nullable Instant lastLogin) {
  /** The schema {@code User}. */
  record View(
      String etag,
      String name,
      String displayName,
      String source,
      boolean disabled,
      List<String> groups,
      Instant created,
      @Nullable Instant lastLogin) {}

  HubAccount {
    groups = groups.stream().distinct().sorted().toList();
  }

  static HubAccount local(String name, String displayName, List<String> groups, Instant now) {
    return new HubAccount(
        StoreKeys.newId(now),
        name,
        displayName,
        null,
        null,
        /* disabled= */ false,
        groups,
        now,
        null);
  }

  static HubAccount oidc(String name, String displayName, String subjectDigest, Instant now) {
    return new HubAccount(
        StoreKeys.newId(now),
        name,
        displayName,
        null,
        subjectDigest,
        /* disabled= */ false,
        List.of(),
        now,
        null);
  }

  HubAccount with(String newDisplayName, boolean nowDisabled, List<String> newGroups) {
    return new HubAccount(
        id,
        name,
        newDisplayName,
        passwordHash,
        subjectDigest,
        nowDisabled,
        newGroups,
        created,
        lastLogin);
  }

  boolean isLocal() {
    return subjectDigest == null;
  }

  String source() {
    return isLocal() ? "local" : "oidc";
  }

  List<String> oidcGroups() {
    return groups.stream().filter(AccountNames::isOidcGroup).toList();
  }

  Caller asCaller(String via, String address) {
    return new Caller(name, groups, via, address);
  }

  ObjectVersion version() {
    return ObjectVersion.ofFields(
        "User " + name,
        id,
        Map.of("displayName", displayName, "disabled", disabled, "groups", groups),
        "displayName",
        "disabled",
        "groups");
  }

  View view() {
    return new View(
        version().etag(), name, displayName, source(), disabled, groups, created, lastLogin);
  }

  @Override
  public String toString() {
    return name;
  }
}
