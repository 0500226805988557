package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;

/**
 * The two products that this plugin runs. Their supported versions don't overlap, so a version
 * identifies the product.
 */
public enum Distribution {
  ELASTICSEARCH("elasticsearch", "ES", "master"),
  OPENSEARCH("opensearch", "OPENSEARCH", "cluster_manager");

  private final String program;
  private final String variablePrefix;
  private final String masterRole;

  Distribution(String program, String variablePrefix, String masterRole) {
    this.program = program;
    this.variablePrefix = variablePrefix;
    this.masterRole = masterRole;
  }

  public static Distribution of(EngineVersion version) {
    return version.before("7") ? OPENSEARCH : ELASTICSEARCH;
  }

  public static boolean isOpenSearch(Instance instance) {
    return of(instance.version()) == OPENSEARCH;
  }

  /**
   * Returns the name of the start script. It is also the prefix of the names of tools and files.
   */
  public String program() {
    return program;
  }

  public String variablePrefix() {
    return variablePrefix;
  }

  public String masterRole() {
    return masterRole;
  }

  /** Returns the installation directory in the official image. */
  public Path home() {
    return Path.of("/usr/share", program);
  }
}
