package io.upm.link;

import java.util.List;

/**
 * The hub user on whose behalf a request is made. The names have no prefix: the gateway adds {@code
 * upm:} itself, so that no user of the hub can become another identity of the cluster.
 */
public record ImpersonatedUser(String name, List<String> groups) {
  public static final String PREFIX = "upm:";

  public ImpersonatedUser {
    groups = List.copyOf(groups);
    requireValid(name);
    groups.forEach(ImpersonatedUser::requireValid);
  }

  /** Whether a name can be impersonated. It travels in an HTTP header, so it is printable ASCII. */
  public static boolean isValid(String name) {
    return name.matches("[!-~]([ -~]{0,251}[!-~])?") && !name.startsWith("system:");
  }

  private static void requireValid(String name) {
    if (!isValid(name)) {
      throw new IllegalArgumentException("\"%s\" can't be impersonated".formatted(name));
    }
  }

  public String clusterName() {
    return PREFIX + name;
  }

  public List<String> clusterGroups() {
    return groups.stream().map(PREFIX::concat).toList();
  }
}
