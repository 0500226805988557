package io.upm.hub.recorded;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.hub.api.HubJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Installs what the chart and the runtime would: the CRDs, the hub's roles, and the admission
 * policies.
 */
final class RecordedInstallation {
  static final String NAMESPACE = "upm-recorded";
  static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";

  private static final Path ROOT = Path.of("..", "..");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final DirectApiServer server;
  private final List<ObjectNode> roles;

  RecordedInstallation(DirectApiServer server) throws IOException, InterruptedException {
    this.server = server;
    this.roles = RecordedFiles.parseYaml(renderRoles());
  }

  /** Installs the CRDs of the runtime, and those of these engines' topologies. */
  void install(List<ObjectNode> engines) throws IOException {
    var folders = new ArrayList<>(List.of(ROOT.resolve("crds")));
    for (JsonNode engine : engines) {
      String id = engine.at("/spec/plugin/id").asText();
      folders.add(
          engine.at("/spec/plugin/bundled").asBoolean()
              ? ROOT.resolve("plugins", id, "crds")
              : ROOT.resolve("examples", id + "-plugin", "crds"));
    }
    var paths = new ArrayList<String>();
    for (Path folder : folders) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          paths.add(
              "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/"
                  + file.getFileName().toString().replace(".yaml", ""));
          server.apply(paths.getLast(), Files.readString(file));
        }
      }
    }
    roles.forEach(role -> server.apply(path(role), role.toString()));
    String topologies = allowTopologies(engines);
    await("the CRDs").atMost(TIMEOUT).until(() -> paths.stream().allMatch(this::isEstablished));
    await("the aggregation of the roles")
        .atMost(TIMEOUT)
        .until(() ->
            Stream.of("operator", "owner", "admin")
                .map(role -> server.get(RBAC + "/clusterroles/upm-hub-" + role).orThrow())
                .allMatch(role -> role.path("rules").toString().contains(topologies)));
  }

  void uninstall() {
    roles.forEach(role -> server.delete(path(role)));
  }

  /** Whether the chart created this binding. */
  boolean contains(JsonNode binding) {
    return roles.stream().anyMatch(role -> name(role).equals(name(binding)));
  }

  /** Writes the rule that the runtime would write, and returns its resources as JSON. */
  private String allowTopologies(List<ObjectNode> engines) {
    ObjectNode patch = HubJson.object();
    ObjectNode rule = patch.putArray("rules").addObject();
    rule.putArray("apiGroups").add(Names.GROUP);
    rule.putArray("verbs").add("get").add("patch");
    ArrayNode plurals = rule.putArray("resources");
    engines.forEach(engine -> plurals.addAll(engine.at("/spec/topologies").findValues("plural")));
    server.patch(RBAC + "/clusterroles/upm-hub-topologies", patch.toString()).orThrow();
    return plurals.toString();
  }

  private boolean isEstablished(String crd) {
    return server
        .get(crd)
        .orThrow()
        .at("/status/conditions")
        .valueStream()
        .anyMatch(condition ->
            condition.path("type").asText().equals("Established")
                && condition.path("status").asText().equals("True"));
  }

  private static String path(JsonNode role) {
    String kind = role.path("kind").asText();
    if (kind.startsWith("ValidatingAdmissionPolicy")) {
      return "/apis/admissionregistration.k8s.io/v1/validatingadmission%s/%s"
          .formatted(kind.endsWith("Binding") ? "policybindings" : "policies", name(role));
    }
    return "%s%s/%ss/%s"
        .formatted(
            kind.equals("ServiceAccount") ? "/api/v1" : RBAC,
            kind.startsWith("Cluster") ? "" : "/namespaces/" + NAMESPACE,
            kind.toLowerCase(Locale.ROOT),
            name(role));
  }

  private static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  private static String renderRoles() throws IOException, InterruptedException {
    Process helm =
        new ProcessBuilder(
                helm(),
                "template",
                "upm",
                ROOT.resolve("charts/upm").toString(),
                "--namespace=" + NAMESPACE,
                "--set=hub.enabled=true",
                "--show-only=templates/hub-roles.yaml",
                "--show-only=templates/protection.yaml")
            .redirectErrorStream(true)
            .start();
    String output = new String(helm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (helm.waitFor() != 0) {
      throw new IOException("helm template failed: " + output);
    }
    return output;
  }

  /** Returns the program that {@code hack/cluster} has built, or else the one on the PATH. */
  private static String helm() throws IOException {
    var variables = System.getenv();
    String cacheHome =
        variables.getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    Path programs = Path.of(variables.getOrDefault("UPM_CACHE", cacheHome + "/upm"), "bin");
    if (!Files.isDirectory(programs)) {
      return "helm";
    }
    try (Stream<Path> folders = Files.list(programs)) {
      return folders
          .map(folder -> folder.resolve("helm"))
          .filter(Files::isExecutable)
          .findFirst()
          .map(Path::toString)
          .orElse("helm");
    }
  }
}
