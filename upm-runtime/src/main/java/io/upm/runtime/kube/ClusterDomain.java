package io.upm.runtime.kube;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects the cluster's DNS domain, which is the suffix of all Service names. */
public final class ClusterDomain {
  /** The domain of nearly all clusters. */
  public static final String DEFAULT = "cluster.local";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterDomain.class);
  private static final String SERVICES = "svc.";

  private ClusterDomain() {}

  /** Reads the domain from this container's resolv.conf. Returns the default outside a cluster. */
  public static String detect() {
    try {
      return of(Files.readAllLines(Path.of("/etc/resolv.conf")));
    } catch (IOException e) {
      LOG.debug("can't read /etc/resolv.conf, so the default cluster domain is used", e);
      return DEFAULT;
    }
  }

  /** Finds the domain in the search list, to which the kubelet adds {@code svc.DOMAIN}. */
  static String of(List<String> resolverConfiguration) {
    return resolverConfiguration.stream()
        .map(String::strip)
        .filter(line -> line.startsWith("search"))
        .flatMap(line -> Arrays.stream(line.split("\\s+", -1)).skip(1))
        .filter(domain -> domain.startsWith(SERVICES) && domain.length() > SERVICES.length())
        .map(domain -> domain.substring(SERVICES.length()).replaceAll("\\.$", ""))
        .findFirst()
        .orElse(DEFAULT);
  }
}
