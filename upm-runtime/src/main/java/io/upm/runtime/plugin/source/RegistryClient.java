package io.upm.runtime.plugin.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Authenticates requests to a registry: anonymously, with a password, or with a bearer token. The
 * authorization is reused for the lifetime of this object.
 */
final class RegistryClient {
  private static final int UNAUTHORIZED = 401;
  private static final int OK = 200;
  private static final int MAX_TOKEN = 1 << 20;
  private static final Pattern PARAMETER = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  private final WebClient web;
  private final Credentials credentials;
  private final Set<String> unencrypted;
  private final Purpose purpose;
  private String authorization = "";

  /** The kind of access, which determines the token's scope and the hint about credentials. */
  enum Purpose {
    PULL(
        "pull",
        "name a Secret with one in spec.pullSecret, or to \"upm assemble\" a file: --docker-config"),
    PUSH("pull,push", "name a Docker configuration file with one: --docker-config");

    private final String scope;
    private final String hint;

    Purpose(String scope, String hint) {
      this.scope = scope;
      this.hint = hint;
    }
  }

  /** A request that may be repeated with authorization headers. */
  interface Request {
    WebClient.Response send(Map<String, String> headers) throws IOException, InterruptedException;
  }

  /**
   * Creates a client for pulling.
   *
   * @param unencrypted registries that are accessed without TLS
   */
  RegistryClient(WebClient web, Credentials credentials, Set<String> unencrypted) {
    this(web, credentials, unencrypted, Purpose.PULL);
  }

  RegistryClient(WebClient web, Credentials credentials, Set<String> unencrypted, Purpose purpose) {
    this.web = web;
    this.credentials = credentials;
    this.unencrypted = unencrypted;
    this.purpose = purpose;
  }

  URI uri(PluginSource.Oci source, String path) {
    String scheme = unencrypted.contains(source.registry()) ? "http" : "https";
    return URI.create(
        "%s://%s/v2/%s/%s".formatted(scheme, source.host(), source.repository(), path));
  }

  WebClient.Response get(PluginSource.Oci source, URI uri, String accept)
      throws IOException, InterruptedException {
    return sendAuthorized(
        source,
        authorized -> {
          var headers = new HashMap<>(authorized);
          headers.put("Accept", accept);
          return web.get(uri, headers);
        });
  }

  /**
   * Sends a request, and repeats it once if the registry asks for authentication or the token has
   * expired. Some tokens last only a minute.
   */
  WebClient.Response sendAuthorized(PluginSource.Oci source, Request request)
      throws IOException, InterruptedException {
    WebClient.Response first = request.send(authorizationHeaders());
    // Retrying a refused password is pointless.
    if (first.status() != UNAUTHORIZED || authorization.startsWith("Basic ")) {
      return first;
    }
    first.close();
    authorization = authorizationFor(source, first.header("WWW-Authenticate"));
    return request.send(authorizationHeaders());
  }

  private Map<String, String> authorizationHeaders() {
    return authorization.isEmpty() ? Map.of() : Map.of("Authorization", authorization);
  }

  /** Returns the Authorization header that answers a challenge. */
  private String authorizationFor(PluginSource.Oci source, String challenge)
      throws IOException, InterruptedException {
    if (challenge.regionMatches(true, 0, "Bearer ", 0, 7)) {
      return "Bearer " + token(source, challenge);
    }
    return credentials
        .basic()
        .orElseThrow(() ->
            new IOException(
                "%s: the registry requires a password; %s".formatted(source.text(), purpose.hint)));
  }

  private String token(PluginSource.Oci source, String challenge)
      throws IOException, InterruptedException {
    Map<String, String> parameters = parameters(challenge);
    String realm = parameters.getOrDefault("realm", "");
    boolean encrypted = realm.startsWith("https://");
    if (!encrypted && !(realm.startsWith("http://") && unencrypted.contains(source.registry()))) {
      throw new IOException(
          "%s: the registry's token service \"%s\" isn't encrypted"
              .formatted(source.text(), realm));
    }
    String query =
        "service=%s&scope=%s"
            .formatted(
                encoded(parameters.getOrDefault("service", "")),
                encoded(scope(source, parameters)));
    Map<String, String> headers =
        credentials.basic().map(basic -> Map.of("Authorization", basic)).orElse(Map.of());
    try (WebClient.Response response =
        web.get(URI.create(realm + (realm.contains("?") ? "&" : "?") + query), headers)) {
      if (response.status() != OK) {
        throw new IOException(
            "%s: the registry's token service returned HTTP %d%s"
                .formatted(
                    source.text(),
                    response.status(),
                    headers.isEmpty() ? ", without a password; " + purpose.hint : ""));
      }
      JsonNode tree = new JsonMapper().readTree(WebClient.readSmallBody(response, MAX_TOKEN));
      return Optional.of(tree.path("token").asText())
          .filter(token -> !token.isEmpty())
          .orElse(tree.path("access_token").asText());
    }
  }

  /** A push starts with a read, for which the registry's challenge names only the pull scope. */
  private String scope(PluginSource.Oci source, Map<String, String> parameters) {
    String requiredScope = "repository:%s:%s".formatted(source.repository(), purpose.scope);
    return purpose == Purpose.PUSH
        ? requiredScope
        : parameters.getOrDefault("scope", requiredScope);
  }

  private static Map<String, String> parameters(String challenge) {
    var parameters = new TreeMap<String, String>();
    Matcher matcher = PARAMETER.matcher(challenge);
    while (matcher.find()) {
      parameters.put(matcher.group(1), matcher.group(2));
    }
    return parameters;
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
