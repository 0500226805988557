package io.upm.hub.http;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.upm.hub.api.ApiRoutes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * The document {@code openapi.yaml}, which says which routes support dry runs, versions and
 * idempotency.
 */
final class ApiContract {
  private ApiContract() {}

  /** Parses the document on first use, so that it doesn't delay the start. */
  private static final class Parsed {
    static final Set<String> PARAMETERS = parameters();

    private Parsed() {}
  }

  static InputStream open() {
    return Objects.requireNonNull(ApiContract.class.getResourceAsStream("/openapi.yaml"));
  }

  static boolean hasDryRun(ApiRoutes.Entry route) {
    return Parsed.PARAMETERS.contains(
        key(route.method(), route.path(), "#/components/parameters/dryRun"));
  }

  /** No route whose reply has a secret supports it, so none is ever stored. */
  static boolean hasIdempotencyKey(ApiRoutes.Entry route) {
    return Parsed.PARAMETERS.contains(
        key(route.method(), route.path(), "#/components/parameters/idempotencyKey"));
  }

  static boolean hasVersion(ApiRoutes.Entry route) {
    return Parsed.PARAMETERS.contains(
        key(route.method(), route.path(), "#/components/parameters/ifMatch"));
  }

  private static Set<String> parameters() {
    try (InputStream document = open()) {
      var keys = new HashSet<String>();
      new YAMLMapper()
          .readTree(document)
          .path("paths")
          .forEachEntry((path, operations) ->
              operations.forEachEntry((method, operation) ->
                  operation
                      .path("parameters")
                      .forEach(parameter ->
                          keys.add(key(method, path, parameter.path("$ref").asText())))));
      return Set.copyOf(keys);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String key(String method, String path, String parameter) {
    return String.join(" ", method.toUpperCase(Locale.ROOT), path, parameter);
  }
}
