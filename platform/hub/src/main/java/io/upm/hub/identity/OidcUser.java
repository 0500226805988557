package io.upm.hub.identity;

import io.upm.hub.api.OidcSettings;
import io.upm.hub.store.StoreKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a verified ID token says about a user.
 *
 * @param subjectDigest of issuer and subject, which identify the user even if the name changes
 * @param groupsOmitted whether the token only refers to the groups, as Entra ID does above 200
 */
record OidcUser(
    String subjectDigest,
    String name,
    String displayName,
    List<String> groups,
    boolean groupsOmitted) {
  static OidcUser of(Map<String, Object> claims, OidcSettings settings) {
    if (!(claims.get(settings.userClaim()) instanceof String claim)) {
      throw new OidcFailure(
          OidcFailure.Kind.PROVIDER,
          "The ID token has no claim %s. Check UPM_HUB_OIDC_SCOPES and UPM_HUB_OIDC_USER_CLAIM."
              .formatted(settings.userClaim()));
    }
    // Whoever enters another person's address must not get the roles of that name.
    if (claims.get("email") instanceof String address
        && address.strip().equalsIgnoreCase(claim.strip())
        && String.valueOf(claims.get("email_verified")).equalsIgnoreCase("false")) {
      throw new OidcFailure(
          OidcFailure.Kind.DENIED,
          "The provider has not verified the user's email address. Verify it there, or set UPM_HUB_OIDC_USER_CLAIM to a claim that is not the address.");
    }
    String name =
        AccountNames.oidcUser(claim)
            .orElseThrow(() ->
                new OidcFailure(
                    OidcFailure.Kind.PROVIDER,
                    "The claim %s is \"%s\". A name has up to 200 ASCII letters, digits and the characters . _ + @ ' = | # -."
                        .formatted(settings.userClaim(), claim)));
    String displayName =
        claims.get("name") instanceof String text && !text.isBlank() ? text.strip() : name;
    Object groups = claims.get(settings.groupsClaim());
    Stream<?> values =
        groups instanceof Collection<?> list ? list.stream() : Stream.ofNullable(groups);
    return new OidcUser(
        StoreKeys.digestOfParts(
            String.valueOf(claims.get("iss")), String.valueOf(claims.get("sub"))),
        name,
        AccountNames.cleanDisplayName(displayName),
        values
            .filter(String.class::isInstance)
            .flatMap(group -> AccountNames.oidcGroup(group.toString()).stream())
            .toList(),
        groups == null
            && claims.get("_claim_names") instanceof Map<?, ?> elsewhere
            && elsewhere.containsKey(settings.groupsClaim()));
  }
}
