package io.upm.runtime.train;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.runtime.admission.ServingCertificate;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.pki.InMemoryCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Set;

/** A fake API server with a temporary CA, for the training runs of the runtime and the tool. */
public final class TrainingCluster implements AutoCloseable {
  private static final Set<String> CLUSTER_SCOPED =
      Set.of("customresourcedefinitions", "projects", "namespaces", "engines");

  private final CertificateAuthority authority = InMemoryCa.ephemeral(Clock.systemUTC());
  private final TrainingServer server =
      new TrainingServer(
          new ServingCertificate(authority, Clock.systemUTC(), "localhost").context());

  /** Writes the files {@code kubeconfig} and {@code ca.crt}, and a client certificate. */
  public Path writeKubeconfig(Path directory) throws IOException {
    var client = authority.forRuntime();
    Files.writeString(directory.resolve("ca.crt"), authority.caCertificatePem());
    Files.writeString(directory.resolve("tls.crt"), client.certificate());
    Files.writeString(directory.resolve("tls.key"), client.privateKey());
    return Files.writeString(
        directory.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: training
        contexts:
        - name: training
          context: {cluster: training, user: training}
        clusters:
        - name: training
          cluster: {server: "%s", certificate-authority: ca.crt, tls-server-name: localhost}
        users:
        - name: training
          user: {client-certificate: tls.crt, client-key: tls.key}
        """
            .formatted(server.address()));
  }

  /** Stores all documents of a manifest, as if a user had applied them. */
  public void applyManifest(String manifest) {
    var yaml = new KubernetesSerialization();
    for (String document : manifest.split("(?m)^---\\s*$", -1)) {
      if (document.lines().anyMatch(line -> line.startsWith("kind:"))) {
        ObjectNode object = yaml.unmarshal(document, ObjectNode.class);
        server.objects().put(path(object), object);
      }
    }
  }

  private static ApiPath path(ObjectNode object) {
    String version = object.path("apiVersion").asText();
    String kind = object.path("kind").asText().toLowerCase(Locale.ROOT) + "s";
    return new ApiPath(
        (version.contains("/") ? "/apis/" : "/api/") + version,
        CLUSTER_SCOPED.contains(kind) ? "" : object.at("/metadata/namespace").asText("default"),
        kind,
        object.at("/metadata/name").asText(),
        "");
  }

  TrainingServer server() {
    return server;
  }

  @Override
  public void close() {
    server.close();
  }
}
