package io.upm.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.upm.hub.api.HubJson;
import io.upm.hub.store.StoreKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An OIDC provider that issues what a real one wouldn't. It insists on PKCE. */
final class ScriptedOidcProvider implements AutoCloseable {
  /** How an ID token is signed. */
  enum Signature {
    VALID,
    FOREIGN_KEY,
    NONE
  }

  private record Grant(String challenge, String idToken) {}

  volatile boolean available = true;
  volatile List<String> scopes = List.of("openid", "email", "profile");
  volatile String lastProxyLogin = "";
  private volatile String issuer = "";

  private final HttpServer server;
  private final ECKey key = newKey();
  private final Map<String, Grant> grants = new ConcurrentHashMap<>();

  ScriptedOidcProvider() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext(
        "/.well-known/openid-configuration",
        exchange ->
            reply(
                exchange,
                available ? 200 : 503,
                Map.of(
                    "issuer",
                    issuer(),
                    "authorization_endpoint",
                    issuer() + "/authorize",
                    "token_endpoint",
                    issuer() + "/token",
                    "jwks_uri",
                    issuer() + "/keys",
                    "scopes_supported",
                    scopes,
                    "subject_types_supported",
                    List.of("public"))));
    server.createContext("/keys", exchange -> reply(exchange, 200, new JWKSet(key).toJSONObject()));
    server.createContext("/token", this::redeem);
    issuer = "http://" + address();
    server.start();
  }

  String issuer() {
    return issuer;
  }

  /** Takes a name that only a proxy knows, and returns its own address to be used as that proxy. */
  String moveBehindProxy() {
    issuer = "http://id.test";
    return address();
  }

  private String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Approves an authorization request, and returns the query of its callback. */
  String approve(String authorizationUrl, Map<String, ?> claims, Signature signature) {
    String request = URI.create(authorizationUrl).getRawQuery();
    assertThat(parameter(request, "code_challenge_method")).isEqualTo("S256");
    long now = Instant.now().getEpochSecond();
    var token =
        new JWTClaimsSet.Builder()
            .issuer(issuer())
            .audience(parameter(request, "client_id"))
            .claim("iat", now)
            .claim("exp", now + 600)
            .claim("nonce", parameter(request, "nonce"));
    claims.forEach(token::claim);
    String code = StoreKeys.newSecret();
    grants.put(
        code, new Grant(parameter(request, "code_challenge"), sign(token.build(), signature)));
    return "code=%s&state=%s".formatted(code, parameter(request, "state"));
  }

  private void redeem(HttpExchange exchange) throws IOException {
    lastProxyLogin = String.valueOf(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
    String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Grant grant = grants.get(parameter(form, "code"));
    String challenge =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(
                HexFormat.of().parseHex(StoreKeys.digest(parameter(form, "code_verifier"))));
    if (grant == null || !grant.challenge().equals(challenge)) {
      reply(exchange, 400, Map.of("error", "invalid_grant"));
    } else {
      reply(
          exchange,
          200,
          Map.of("access_token", "unused", "token_type", "Bearer", "id_token", grant.idToken()));
    }
  }

  private String sign(JWTClaimsSet claims, Signature signature) {
    if (signature == Signature.NONE) {
      return new PlainJWT(claims).serialize();
    }
    var token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims);
    try {
      token.sign(new ECDSASigner(signature == Signature.VALID ? key : newKey()));
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return token.serialize();
  }

  private static ECKey newKey() {
    try {
      return new ECKeyGenerator(Curve.P_256).generate();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String parameter(String query, String name) {
    return URLUtils.parseParameters(query).getOrDefault(name, List.of("")).getFirst();
  }

  private static void reply(HttpExchange exchange, int status, Object json) throws IOException {
    try (exchange) {
      byte[] body = HubJson.MAPPER.writeValueAsBytes(json);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
