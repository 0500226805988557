package io.upm.runtime.plugin.source;

import java.util.Comparator;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A registry key of a Docker configuration file: a host with an optional port, repository prefix
 * and wildcards. Keys are matched as the kubelet does (Kubernetes, "Images", section
 * "Interpretation of config.json"), so a pull secret that works for Pods works here.
 *
 * @param host the host, with its port if it has one
 * @param path the repository prefix; empty for all
 */
record RegistryName(String host, String path) {
  /** The actual API host of Docker Hub. */
  static final String HUB_ADDRESS = "registry-1.docker.io";

  /** Orders the most specific name last. */
  static final Comparator<RegistryName> SPECIFICITY =
      Comparator.<RegistryName>comparingInt(name -> name.path().length())
          .thenComparing(name -> !name.host().contains("*"))
          .thenComparingInt(name -> name.host().length());

  private static final String HUB = "docker.io";
  private static final Set<String> HUBS = Set.of(HUB, "index.docker.io", HUB_ADDRESS);
  private static final Pattern FORM = Pattern.compile("(?:https?://)?([^/]*)(.*)");

  /** Parses a name such as {@code ghcr.io/acme} or {@code https://index.docker.io/v1/}. */
  static RegistryName of(String text) {
    Matcher parts = FORM.matcher(text.strip());
    if (!parts.matches()) {
      return new RegistryName(text, "");
    }
    String path = parts.group(2).replaceAll("^/+|/+$", "");
    // "docker login" appends the API version.
    boolean version = path.equals("v1") || path.equals("v2");
    return new RegistryName(isHub(parts.group(1)) ? HUB : parts.group(1), version ? "" : path);
  }

  static boolean isHub(String host) {
    return HUBS.contains(host);
  }

  /** Returns whether this name matches another one. */
  boolean covers(RegistryName other) {
    String pattern = "\\Q" + host.replace("*", "\\E[^.:]*\\Q") + "\\E";
    return other.host().matches(pattern)
        && (path.isEmpty() || (other.path() + "/").startsWith(path + "/"));
  }
}
