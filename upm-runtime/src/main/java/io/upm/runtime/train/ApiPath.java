package io.upm.runtime.train;

import java.util.List;

/**
 * A parsed Kubernetes API path.
 *
 * @param version group and version, such as {@code /api/v1}
 * @param namespace empty for all namespaces, and for cluster-scoped objects
 * @param plural the resource; empty for API discovery
 * @param name empty for the whole collection
 * @param subresource empty for the object itself
 */
record ApiPath(String version, String namespace, String plural, String name, String part) {
  private static final String NAMESPACES = "namespaces";

  static ApiPath parse(String path) {
    List<String> words = List.of(path.substring(1).split("/", -1));
    int head = Math.min(words.get(0).equals("api") ? 2 : 3, words.size());
    String version = "/" + String.join("/", words.subList(0, head));
    List<String> rest = words.subList(head, words.size());
    // A Namespace's own subresource is at the position where other paths have their resource.
    boolean within =
        rest.size() > 2 && rest.get(0).equals(NAMESPACES) && !rest.get(2).equals("status");
    if (within) {
      return new ApiPath(version, rest.get(1), word(rest, 2), word(rest, 3), word(rest, 4));
    }
    return new ApiPath(version, "", word(rest, 0), word(rest, 1), word(rest, 2));
  }

  private static String word(List<String> words, int index) {
    return index < words.size() ? words.get(index) : "";
  }

  /** Returns the group and version in the format of {@code apiVersion}. */
  String apiVersion() {
    return version.replaceFirst("^/apis?/", "");
  }

  ApiPath named(String other) {
    return new ApiPath(version, namespace, plural, other, part);
  }

  /** Whether this path selects the object. */
  boolean covers(ApiPath object) {
    return version.equals(object.version)
        && plural.equals(object.plural)
        && (namespace.isEmpty() || namespace.equals(object.namespace))
        && (name.isEmpty() || name.equals(object.name));
  }
}
