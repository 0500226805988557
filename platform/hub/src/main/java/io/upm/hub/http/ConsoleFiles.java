package io.upm.hub.http;

import io.javalin.http.Context;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Serves the console. Any path that isn't a file gets {@code index.html}, which routes it. */
final class ConsoleFiles {
  private static final String INDEX = "/index.html";

  /** The build puts a hash of the content into each of these names. */
  private static final String ASSETS = "/assets/";

  /** No segment starts with a dot, so a path can't leave the folder. */
  private static final Pattern FILE = Pattern.compile("(/[\\w-][\\w.@~-]{0,200}){1,8}");

  private static final Map<String, String> CONTENT_TYPES =
      Map.ofEntries(
          Map.entry("html", "text/html;charset=utf-8"),
          Map.entry("js", "text/javascript;charset=utf-8"),
          Map.entry("css", "text/css;charset=utf-8"),
          Map.entry("json", "application/json"),
          Map.entry("txt", "text/plain;charset=utf-8"),
          Map.entry("webmanifest", "application/manifest+json"),
          Map.entry("svg", "image/svg+xml"),
          Map.entry("png", "image/png"),
          Map.entry("jpg", "image/jpeg"),
          Map.entry("ico", "image/x-icon"),
          Map.entry("woff", "font/woff"),
          Map.entry("woff2", "font/woff2"));

  private final Optional<Path> directory;
  private final Map<String, byte[]> compressedAssets = new ConcurrentHashMap<>();

  /**
   * @param directory empty for {@code /console} on the classpath
   */
  ConsoleFiles(Optional<Path> directory) {
    this.directory = directory;
  }

  void serve(Context context) throws IOException {
    String path = context.path();
    Optional<byte[]> file = read(path);
    if (path.startsWith(ASSETS)) {
      byte[] content =
          file.orElseThrow(() ->
              new ApiProblem(
                  Reason.NOT_FOUND,
                  "This file is not part of the console. If the hub was upgraded, reload the page."));
      writeHead(context, path, "public, max-age=31536000, immutable");
      ReplyWriter.writeBody(
          context,
          content,
          () -> compressedAssets.computeIfAbsent(path, _ -> ReplyWriter.gzip(content)));
      return;
    }
    byte[] content =
        (file.isPresent() ? file : read(INDEX))
            .orElseThrow(() ->
                new ApiProblem(
                    Reason.NOT_FOUND,
                    "This hub was built without its console. Its API is at /api/v1."));
    writeHead(context, file.isPresent() ? path : INDEX, "no-cache");
    ReplyWriter.writeBody(context, content, () -> ReplyWriter.gzip(content));
  }

  private static void writeHead(Context context, String path, String caching) {
    context.res().setStatus(200);
    context.res().setContentType(CONTENT_TYPES.get(extensionOf(path)));
    context.res().setHeader("Cache-Control", caching);
  }

  private Optional<byte[]> read(String path) throws IOException {
    if (!FILE.matcher(path).matches() || !CONTENT_TYPES.containsKey(extensionOf(path))) {
      return Optional.empty();
    }
    if (directory.isPresent()) {
      Path file = directory.get().resolve(path.substring(1));
      return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    }
    try (InputStream resource = ConsoleFiles.class.getResourceAsStream("/console" + path)) {
      return resource == null ? Optional.empty() : Optional.of(resource.readAllBytes());
    }
  }

  private static String extensionOf(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }
}
