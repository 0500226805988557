package io.upm.hub.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.upm.hub.api.OidcSettings;
import io.upm.hub.store.StoreKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Speaks the authorization code flow with the provider. It is first contacted by a login, so a
 * provider that is down doesn't stop the hub. Its keys, the client secret and the CA file are read
 * for each login, so all of them can be rotated.
 */
final class OidcProvider {
  private static final Duration DISCOVERY_LIFETIME = Duration.ofMinutes(5);

  /** The values of one login. All derive from the secret in the browser's cookie. */
  record Attempt(String secret) {
    String state() {
      return StoreKeys.digestOfParts("state", secret);
    }

    private Nonce nonce() {
      return new Nonce(StoreKeys.digestOfParts("nonce", secret));
    }

    private CodeVerifier verifier() {
      return new CodeVerifier(StoreKeys.digestOfParts("verifier", secret));
    }
  }

  private record Discovered(OIDCProviderMetadata metadata, Instant expires) {}

  private final OidcSettings settings;
  private final OidcTransport transport;
  private final URI callback;
  private final InstantSource clock;
  private volatile @Nullable Discovered discovered;

  OidcProvider(OidcSettings settings, URI callback, InstantSource clock) {
    this.settings = settings;
    this.transport = new OidcTransport(settings);
    this.callback = callback;
    this.clock = clock;
  }

  URI authorizationUrl(Attempt attempt) {
    try {
      OIDCProviderMetadata metadata = metadata();
      return new AuthenticationRequest.Builder(
              ResponseType.CODE, scopeFor(metadata), new ClientID(settings.clientId()), callback)
          .endpointURI(metadata.getAuthorizationEndpointURI())
          .state(new State(attempt.state()))
          .nonce(attempt.nonce())
          .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256)
          .build()
          .toURI();
    } catch (IOException | ParseException e) {
      throw failure(e.toString());
    }
  }

  /** The scope "groups" is not a standard. Dex needs it, and Keycloak and Google refuse it. */
  private Scope scopeFor(OIDCProviderMetadata metadata) {
    if (!settings.scopes().isEmpty()) {
      return new Scope(settings.scopes().toArray(String[]::new));
    }
    var scope = new Scope("openid", "email", "profile");
    if (metadata.getScopes() == null || metadata.getScopes().contains("groups")) {
      scope.add("groups");
    }
    return scope;
  }

  /** Exchanges the code, and checks the ID token's signature, issuer, audience, times and nonce. */
  OidcUser redeem(Attempt attempt, String code) {
    try {
      OIDCProviderMetadata metadata = metadata();
      var grant =
          new AuthorizationCodeGrant(new AuthorizationCode(code), callback, attempt.verifier());
      TokenResponse response =
          OIDCTokenResponseParser.parse(
              transport.send(tokenRequest(metadata, grant).toHTTPRequest()));
      if (!response.indicatesSuccess()) {
        throw failure(
            "It has refused the code with the error %s."
                .formatted(response.toErrorResponse().getErrorObject().getCode()));
      }
      JWT idToken =
          response instanceof OIDCTokenResponse tokens ? tokens.getOIDCTokens().getIDToken() : null;
      if (idToken == null) {
        throw failure("It has returned no ID token.");
      }
      var keys =
          new JWSVerificationKeySelector<SecurityContext>(
              JWSAlgorithm.Family.SIGNATURE,
              new ImmutableJWKSet<>(JWKSet.parse(get(metadata.getJWKSetURI()))));
      var validator =
          new IDTokenValidator(metadata.getIssuer(), new ClientID(settings.clientId()), keys, null);
      return OidcUser.of(validator.validate(idToken, attempt.nonce()).toJSONObject(), settings);
    } catch (IOException
        | ParseException
        | java.text.ParseException
        | BadJOSEException
        | JOSEException e) {
      throw failure(e.toString());
    }
  }

  private TokenRequest tokenRequest(OIDCProviderMetadata metadata, AuthorizationCodeGrant grant)
      throws IOException {
    var client = new ClientID(settings.clientId());
    URI endpoint = metadata.getTokenEndpointURI();
    if (settings.clientSecretFile().isEmpty()) {
      return new TokenRequest.Builder(endpoint, client, grant).build();
    }
    var secret = new Secret(Files.readString(settings.clientSecretFile().get()).strip());
    List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
    boolean basic =
        methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
    return new TokenRequest.Builder(
            endpoint,
            basic ? new ClientSecretBasic(client, secret) : new ClientSecretPost(client, secret),
            grant)
        .build();
  }

  private OIDCProviderMetadata metadata() throws IOException, ParseException {
    Discovered known = discovered;
    if (known != null && known.expires().isAfter(clock.instant())) {
      return known.metadata();
    }
    String issuer = withoutTrailingSlash(settings.issuer().toString());
    var metadata =
        OIDCProviderMetadata.parse(get(URI.create(issuer + "/.well-known/openid-configuration")));
    if (!issuer.equals(withoutTrailingSlash(metadata.getIssuer().getValue()))) {
      throw failure(
          "It calls itself %s. Set UPM_HUB_OIDC_ISSUER to that.".formatted(metadata.getIssuer()));
    }
    if (metadata.getAuthorizationEndpointURI() == null || metadata.getTokenEndpointURI() == null) {
      throw failure("It doesn't support the authorization code flow.");
    }
    discovered = new Discovered(metadata, clock.instant().plus(DISCOVERY_LIFETIME));
    return metadata;
  }

  private static String withoutTrailingSlash(String url) {
    return url.replaceFirst("/$", "");
  }

  private String get(URI url) throws IOException {
    HTTPResponse response = transport.send(new HTTPRequest(HTTPRequest.Method.GET, url));
    if (response.getStatusCode() != HTTPResponse.SC_OK || response.getBody() == null) {
      throw failure("%s has answered with status %d.".formatted(url, response.getStatusCode()));
    }
    return response.getBody();
  }

  private OidcFailure failure(String why) {
    return new OidcFailure(
        OidcFailure.Kind.PROVIDER,
        "The OIDC provider %s can't be used: %s".formatted(settings.issuer(), why));
  }
}
