package io.upm.link.gateway;

import io.upm.api.Names;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The requests that the gateway passes to the API server. Whatever rights a user has, there is no
 * exec, no proxy and no list of Secrets.
 */
final class AllowedPaths {
  private static final String NAME = "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?";
  private static final String IN_NAMESPACE = "/namespaces/" + NAME;
  private static final String UPM = "/apis/" + Pattern.quote(Names.GROUP);
  private static final String CORE = "/api/v1" + IN_NAMESPACE;
  private static final String UPM_OBJECTS =
      UPM + "/v[a-z0-9]+(" + IN_NAMESPACE + ")?/(?!namespaces\\b)[a-z]+";
  private static final String PLATFORM_OBJECTS =
      "/apis/"
          + Pattern.quote(Names.PLATFORM_GROUP)
          + "/v[a-z0-9]+"
          + IN_NAMESPACE
          + "/(recoveries|upgrades|clones)";
  private static final String BINDINGS =
      "/apis/rbac\\.authorization\\.k8s\\.io/v1(/clusterrolebindings|("
          + IN_NAMESPACE
          + ")?/rolebindings)";

  private static final Map<String, Pattern> BY_METHOD =
      Map.of(
          "GET",
              anyOf(
                  UPM + "(/v[a-z0-9]+)?",
                  UPM_OBJECTS + "(/" + NAME + ")?",
                  PLATFORM_OBJECTS + "(/" + NAME + ")?",
                  CORE + "/(pods|services|events|persistentvolumeclaims)(/" + NAME + ")?",
                  CORE + "/pods/" + NAME + "/log",
                  CORE + "/secrets/" + NAME,
                  "/api/v1/(nodes|pods)",
                  "/apis/discovery\\.k8s\\.io/v1" + IN_NAMESPACE + "/endpointslices",
                  "/apis/storage\\.k8s\\.io/v1/storageclasses",
                  BINDINGS + "(/" + NAME + ")?"),
          "POST", anyOf(UPM_OBJECTS, PLATFORM_OBJECTS, CORE + "/secrets", BINDINGS),
          "PATCH",
              anyOf(
                  UPM_OBJECTS + "/" + NAME,
                  PLATFORM_OBJECTS + "/" + NAME,
                  CORE + "/secrets/" + NAME),
          "DELETE",
              anyOf(
                  UPM_OBJECTS + "/" + NAME,
                  PLATFORM_OBJECTS + "/" + NAME,
                  CORE + "/(pods|persistentvolumeclaims|secrets)/" + NAME,
                  BINDINGS + "/" + NAME));

  private static final Pattern QUERY = Pattern.compile("[-\\w.~%=&+*:,]*");
  private static final Pattern POD = Pattern.compile(NAME + "/" + NAME);

  private AllowedPaths() {}

  static boolean allows(String method, String pathWithQuery) {
    String[] parts = pathWithQuery.split("\\?", 2);
    Pattern paths = BY_METHOD.get(method);
    return paths != null
        && paths.matcher(parts[0]).matches()
        && (parts.length == 1 || QUERY.matcher(parts[1]).matches());
  }

  /** Whether a text is {@code NAMESPACE/POD}. */
  static boolean isPod(String reference) {
    return POD.matcher(reference).matches();
  }

  private static Pattern anyOf(String... patterns) {
    return Pattern.compile(String.join("|", patterns));
  }
}
