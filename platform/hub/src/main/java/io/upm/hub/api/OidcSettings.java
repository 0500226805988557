package io.upm.hub.api;

import io.upm.api.http.ProxyRules;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How the hub signs users in with an OpenID Connect provider.
 *
 * @param clientSecretFile empty for a public client
 * @param caFile the CA certificates in PEM format; empty for those of the JDK
 * @param name what the login page calls the provider
 * @param scopes empty for the default, which depends on what the provider advertises
 */
public record OidcSettings(
    URI issuer,
    String clientId,
    Optional<Path> clientSecretFile,
    Optional<Path> caFile,
    String name,
    List<String> scopes,
    String userClaim,
    String groupsClaim,
    ProxyRules proxies) {}
