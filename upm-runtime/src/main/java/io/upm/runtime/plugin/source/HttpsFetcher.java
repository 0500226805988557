package io.upm.runtime.plugin.source;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * Downloads archives from web servers. The signature's URL has {@code .sig} appended to the path.
 */
final class HttpsFetcher {
  private static final int MAX_SIGNATURE = 64 << 10;
  private static final int OK = 200;

  private final WebClient web;
  private final Map<String, String> headers;

  HttpsFetcher(WebClient web, Credentials credentials) {
    this.web = web;
    this.headers =
        credentials.basic().map(basic -> Map.of("Authorization", basic)).orElse(Map.of());
  }

  Optional<byte[]> fetch(PluginSource.Https source, OutputStream into, Fetcher.Progress progress)
      throws IOException, PluginRejectedException, InterruptedException {
    try (WebClient.Response response = web.get(source.uri(), headers)) {
      if (response.status() != OK) {
        throw new IOException("%s returned HTTP %d".formatted(source.text(), response.status()));
      }
      web.copy(response, into, progress);
    }
    URI signatureUri = URI.create(source.text().replaceFirst("(\\?.*)?$", ".sig$1"));
    try (WebClient.Response response = web.get(signatureUri, headers)) {
      return switch (response.status()) {
        case OK -> Optional.of(WebClient.readSmallBody(response, MAX_SIGNATURE));
        case 403, 404, 410 -> Optional.empty();
        default ->
            throw new IOException("%s returned HTTP %d".formatted(signatureUri, response.status()));
      };
    }
  }
}
