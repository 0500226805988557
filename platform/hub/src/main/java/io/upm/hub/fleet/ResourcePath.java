package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The place of a kind in the API server. A name that could leave its path segment is never sent.
 */
public record ResourcePath(String apiVersion, String kind, String plural) {
  public static final int MAX_NAME_LENGTH = 50;

  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

  public static ResourcePath of(Class<? extends HasMetadata> type) {
    return new ResourcePath(
        HasMetadata.getApiVersion(type), HasMetadata.getKind(type), HasMetadata.getPlural(type));
  }

  /**
   * Returns the path of the kind's objects.
   *
   * @param namespace empty for a cluster-scoped kind, or for all namespaces
   */
  public String collection(String namespace) {
    return "%s/%s%s/%s"
        .formatted(
            apiVersion.contains("/") ? "/apis" : "/api",
            apiVersion,
            namespace.isEmpty() ? "" : "/namespaces/" + requireName("Project", namespace),
            plural);
  }

  public String labelled(String namespace, String selector) {
    return collection(namespace)
        + "?labelSelector="
        + URLEncoder.encode(selector, StandardCharsets.UTF_8);
  }

  public String object(String namespace, String name) {
    return collection(namespace) + "/" + requireName(kind, name);
  }

  /** Returns {@code CLUSTER/PROJECT/OBJECT} without its empty parts. */
  public static String qualifiedName(String cluster, String project, String object) {
    return String.join(
        "/", Stream.of(cluster, project, object).filter(part -> !part.isEmpty()).toList());
  }

  /** Returns the start of a manifest. */
  public ObjectNode manifest(String namespace, String name) {
    ObjectNode manifest = HubJson.object().put("apiVersion", apiVersion).put("kind", kind);
    ObjectNode metadata = manifest.putObject("metadata").put("name", name);
    if (!namespace.isEmpty()) {
      metadata.put("namespace", namespace);
    }
    return manifest;
  }

  /**
   * Returns a name that is safe in a path.
   *
   * @throws ApiProblem if no object can have this name
   */
  public static String requireName(String what, String name) {
    if (!NAME.matcher(name).matches()) {
      throw ApiProblem.notFound(what, name);
    }
    return name;
  }

  /** Reads the name of a new object in lower case. It is a DNS label that starts with a letter. */
  public static String newName(RequestFields fields, String field, int maxLength) {
    String name = fields.requiredText(field).toLowerCase(Locale.ROOT);
    if (name.length() > maxLength || !name.matches("[a-z]([-a-z0-9]*[a-z0-9])?")) {
      throw ApiProblem.notAllowed(
          fields.path(field),
          name,
          "at most %d letters, digits and dashes, starting with a letter and not ending with a dash"
              .formatted(maxLength));
    }
    return name;
  }
}
