package io.upm.runtime.plugin.source;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.host.archive.Digests;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pushes a plugin archive to a registry, as the artifact that {@link OciFetcher} reads and {@code
 * oras push} would create. Each missing blob is sent in one upload, followed by the manifest.
 */
public final class PluginPush {
  private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
  private static final String TITLE = "org.opencontainers.image.title";
  private static final byte[] EMPTY = "{}".getBytes(StandardCharsets.UTF_8);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_RESPONSE_BYTES = 64 << 10;
  private static final int OK = 200;
  private static final int CREATED = 201;
  private static final int ACCEPTED = 202;

  private final PluginSource.Oci target;
  private final WebClient web;
  private final RegistryClient registry;

  private PluginPush(PluginSource.Oci target, WebClient web, RegistryClient registry) {
    this.target = target;
    this.web = web;
    this.registry = registry;
  }

  /**
   * The destination of a push.
   *
   * @param text {@code oci://registry/repository}, with a tag if it differs from the version
   * @param dockerConfig text of a Docker configuration file with the registry's credentials; {@code
   *     {}} for none
   * @param unencrypted whether to connect without TLS
   * @param authorities CAs to trust in addition to the JVM's
   */
  public record Target(
      String text, String dockerConfig, boolean unencrypted, List<Certificate> authorities) {
    public Target {
      authorities = List.copyOf(authorities);
    }

    /** The generated method would reveal the password. */
    @Override
    public String toString() {
      return "Target[%s]".formatted(text);
    }
  }

  /**
   * Pushes files as layers, the archive first.
   *
   * @return the artifact with its manifest's digest, such as {@code oci://host/a@sha256:…}
   * @throws IllegalArgumentException if the target is invalid; the message says what is allowed
   * @throws IOException if the registry is unreachable or refuses the push
   */
  public static String push(Target to, String version, List<Path> files)
      throws IOException, InterruptedException {
    if (!(PluginSource.of(to.text(), version) instanceof PluginSource.Oci target)
        || target.reference().startsWith("sha256:")) {
      throw new IllegalArgumentException("oci://registry/repository, with an optional :tag");
    }
    var credentials =
        Credentials.find(to.dockerConfig(), target.registry() + "/" + target.repository());
    Set<String> unencrypted = to.unencrypted() ? Set.of(target.registry()) : Set.of();
    try (var web = new WebClient(to.authorities())) {
      var registry = new RegistryClient(web, credentials, unencrypted, RegistryClient.Purpose.PUSH);
      return new PluginPush(target, web, registry).push(files);
    }
  }

  private String push(List<Path> files) throws IOException, InterruptedException {
    ObjectNode manifest = new JsonMapper().createObjectNode();
    manifest.put("schemaVersion", 2).put("mediaType", MANIFEST);
    manifest.put("artifactType", "application/vnd.upm.plugin.v1");
    describe(manifest.putObject("config"), "application/vnd.oci.empty.v1+json", digest(EMPTY), 2);
    uploadBlob(digest(EMPTY), BodyPublishers.ofByteArray(EMPTY));
    ArrayNode layers = manifest.putArray("layers");
    for (Path file : files) {
      String name = String.valueOf(file.getFileName());
      String digest = digest(file);
      ObjectNode layer = layers.addObject();
      String type = name.endsWith(".zip") ? "application/zip" : "application/octet-stream";
      describe(layer, type, digest, Files.size(file));
      layer.putObject("annotations").put(TITLE, name);
      uploadBlob(digest, BodyPublishers.ofFile(file));
    }
    byte[] text = new JsonMapper().writeValueAsBytes(manifest);
    put(
        registry.uri(target, "manifests/" + target.reference()),
        MANIFEST,
        BodyPublishers.ofByteArray(text));
    return "oci://%s/%s@%s".formatted(target.registry(), target.repository(), digest(text));
  }

  private static void describe(ObjectNode node, String type, String digest, long size) {
    node.put("mediaType", type).put("digest", digest).put("size", size);
  }

  private void uploadBlob(String digest, BodyPublisher content)
      throws IOException, InterruptedException {
    URI blobUri = registry.uri(target, "blobs/" + digest);
    var headRequest = HttpRequest.newBuilder(blobUri).timeout(RESPONSE_TIMEOUT).HEAD();
    try (WebClient.Response headResponse = sendAuthorized(headRequest)) {
      if (headResponse.status() == OK) {
        return;
      }
    }
    URI uploads = registry.uri(target, "blobs/uploads/");
    var begin =
        HttpRequest.newBuilder(uploads).timeout(RESPONSE_TIMEOUT).POST(BodyPublishers.noBody());
    String location;
    try (WebClient.Response started = sendAuthorized(begin)) {
      expect(started, ACCEPTED);
      location = started.header("Location");
    }
    URI upload = WebClient.uploadTarget(uploads, location);
    String separator = upload.getRawQuery() == null ? "?" : "&";
    put(URI.create(upload + separator + "digest=" + digest), "application/octet-stream", content);
  }

  private void put(URI uri, String type, BodyPublisher content)
      throws IOException, InterruptedException {
    // The timeout includes the upload.
    var request = HttpRequest.newBuilder(uri).timeout(WebClient.TRANSFER_TIMEOUT).PUT(content);
    request.header("Content-Type", type);
    try (WebClient.Response response = sendAuthorized(request)) {
      expect(response, CREATED);
    }
  }

  private WebClient.Response sendAuthorized(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    // Never send this registry's credentials to another host.
    return WebClient.sameHost(request.copy().build().uri(), registry.uri(target, ""))
        ? registry.sendAuthorized(target, authorized -> web.send(request.copy(), authorized))
        : web.send(request.copy(), Map.of());
  }

  private void expect(WebClient.Response response, int status) throws IOException {
    if (response.status() != status) {
      String body =
          new String(WebClient.readSmallBody(response, MAX_RESPONSE_BYTES), StandardCharsets.UTF_8)
              .strip();
      throw new IOException(
          "%s: the registry returned HTTP %d%s"
              .formatted(target.text(), response.status(), body.isEmpty() ? "" : ", " + body));
    }
  }

  private static String digest(byte[] content) {
    return "sha256:" + Digests.sha256(content);
  }

  private static String digest(Path file) throws IOException {
    return "sha256:" + Digests.sha256(file);
  }
}
