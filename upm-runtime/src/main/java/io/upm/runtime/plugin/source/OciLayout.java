package io.upm.runtime.plugin.source;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.host.archive.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes an OCI image layout with one artifact per plugin, equal to what {@code oras push} would
 * send to a registry. The output is reproducible.
 */
public final class OciLayout {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
  private static final String EMPTY = "application/vnd.oci.empty.v1+json";
  private static final String ARTIFACT = "application/vnd.upm.plugin.v1+zip";
  private static final String TITLE = "org.opencontainers.image.title";
  private static final String TAG = "org.opencontainers.image.ref.name";

  private final Path root;
  private final ArrayNode manifests = JSON.createArrayNode();

  public OciLayout(Path root) throws IOException {
    this.root = root;
    Files.createDirectories(root.resolve("blobs").resolve("sha256"));
    write(root.resolve("oci-layout"), JSON.createObjectNode().put("imageLayoutVersion", "1.0.0"));
  }

  /** Adds an archive, and its signature if that file exists, with the tag {@code id-version}. */
  public void add(String id, String version, Path zip, Path signature) throws IOException {
    ObjectNode manifest = JSON.createObjectNode();
    manifest.put("schemaVersion", 2).put("mediaType", MANIFEST).put("artifactType", ARTIFACT);
    manifest.set("config", blob(EMPTY, "{}".getBytes(StandardCharsets.UTF_8)));
    ArrayNode layers = manifest.putArray("layers");
    layers.add(titled(blob(ARTIFACT, Files.readAllBytes(zip)), zip));
    if (Files.exists(signature)) {
      layers.add(
          titled(blob("application/octet-stream", Files.readAllBytes(signature)), signature));
    }
    ObjectNode entry =
        blob(MANIFEST, JSON.writeValueAsBytes(manifest)).put("artifactType", ARTIFACT);
    // Tags cannot contain a plus sign.
    entry.putObject("annotations").put(TAG, id + "-" + version.replace('+', '_'));
    manifests.add(entry);
  }

  /** Writes the index of all added artifacts. */
  public void close() throws IOException {
    ObjectNode index = JSON.createObjectNode().put("schemaVersion", 2);
    index.put("mediaType", "application/vnd.oci.image.index.v1+json").set("manifests", manifests);
    write(root.resolve("index.json"), index);
  }

  private ObjectNode blob(String type, byte[] content) throws IOException {
    String digest = Digests.sha256(content);
    Files.write(root.resolve("blobs").resolve("sha256").resolve(digest), content);
    return JSON.createObjectNode()
        .put("mediaType", type)
        .put("digest", "sha256:" + digest)
        .put("size", content.length);
  }

  private static ObjectNode titled(ObjectNode blob, Path file) {
    blob.putObject("annotations").put(TITLE, String.valueOf(file.getFileName()));
    return blob;
  }

  private static void write(Path file, ObjectNode content) throws IOException {
    Files.write(file, JSON.writeValueAsBytes(content));
  }
}
