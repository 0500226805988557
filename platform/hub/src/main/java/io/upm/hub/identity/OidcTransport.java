package io.upm.hub.identity;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.upm.api.http.CaBundle;
import io.upm.hub.api.OidcSettings;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends the OIDC library's requests with the hub's proxy and the provider's CA. It follows no
 * redirect. Each request has its own client, so the CA file can be rotated.
 */
final class OidcTransport {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_BYTES = 1 << 20;

  private final OidcSettings settings;

  OidcTransport(OidcSettings settings) {
    this.settings = settings;
  }

  HTTPResponse send(HTTPRequest request) throws IOException {
    String body = request.getBody();
    var builder =
        HttpRequest.newBuilder(request.getURI())
            .method(
                request.getMethod().name(),
                body == null
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body));
    builder.header("Accept", "application/json, */*");
    request
        .getHeaderMap()
        .forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
    settings.proxies().authorize(request.getURI(), builder::header);
    HttpResponse<String> answer = exchange(builder.build());
    var response = new HTTPResponse(answer.statusCode());
    answer
        .headers()
        .map()
        .forEach((name, values) -> response.setHeader(name, values.toArray(String[]::new)));
    response.setBody(answer.body());
    return response;
  }

  /** A request's own timeout would cover only the headers, and not a body that stalls. */
  private HttpResponse<String> exchange(HttpRequest request) throws IOException {
    String target =
        request.uri()
            + settings
                .proxies()
                .proxyFor(request.uri())
                .map(proxy -> " through the proxy " + proxy)
                .orElse("");
    HttpClient client = newClient();
    try {
      return client
          .sendAsync(
              request,
              HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_BYTES))
          .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new IOException(
          "The request to %s got no answer within %d s.".formatted(target, TIMEOUT.toSeconds()), e);
    } catch (ExecutionException e) {
      throw new IOException(
          "The request to %s has failed (%s).".formatted(target, e.getCause()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("The hub stopped during the login.", e);
    } finally {
      client.shutdownNow();
    }
  }

  private HttpClient newClient() throws IOException {
    var client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Thread::startVirtualThread)
            .connectTimeout(CONNECT_TIMEOUT)
            .proxy(settings.proxies());
    if (settings.caFile().isPresent()) {
      Path file = settings.caFile().get();
      client.sslContext(
          CaBundle.trustOnly(Files.readString(file, ISO_8859_1))
              .orElseThrow(() ->
                  new IOException(
                      file + " has no certificate in PEM format. Check UPM_HUB_OIDC_CA_FILE.")));
    }
    return client.build();
  }
}
