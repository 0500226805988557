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
record ApiPath(String version, String namespace, String plural, String name, String subresource) {
  private static final String NAMESPACES = "namespaces";

  static ApiPath parse(String path) {
    List<String> segments = List.of(path.substring(1).split("/", -1));
    int head = Math.min(segments.get(0).equals("api") ? 2 : 3, segments.size());
    String version = "/" + String.join("/", segments.subList(0, head));
    List<String> rest = segments.subList(head, segments.size());
    // A Namespace's own subresource is at the position where other paths have their resource.
    boolean namespaced =
        rest.size() > 2 && rest.get(0).equals(NAMESPACES) && !rest.get(2).equals("status");
    if (namespaced) {
      return new ApiPath(
          version, rest.get(1), segment(rest, 2), segment(rest, 3), segment(rest, 4));
    }
    return new ApiPath(version, "", segment(rest, 0), segment(rest, 1), segment(rest, 2));
  }

  private static String segment(List<String> segments, int index) {
    return index < segments.size() ? segments.get(index) : "";
  }

  /** Returns the group and version in the format of {@code apiVersion}. */
  String apiVersion() {
    return version.replaceFirst("^/apis?/", "");
  }

  ApiPath withName(String other) {
    return new ApiPath(version, namespace, plural, other, subresource);
  }

  /** Whether this path selects the object. */
  boolean matches(ApiPath object) {
    return version.equals(object.version)
        && plural.equals(object.plural)
        && (namespace.isEmpty() || namespace.equals(object.namespace))
        && (name.isEmpty() || name.equals(object.name));
  }
}
