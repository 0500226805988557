package io.upm.plugin.mysql.config;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Optional;

/** The parameters that users may set. */
public final class MysqlParameters {
  private static final List<Parameter> ALL = ParameterTable.read(MysqlParameters.class);

  private MysqlParameters() {}

  /** Returns the listed variables of the server. */
  public static ParameterCatalog of(EngineVersion version) {
    return ParameterCatalog.of(
        OpenParameters.listed(open(version)).stream()
            .filter(parameter -> !UpmParameters.NAMES.contains(parameter.name()))
            .toList());
  }

  /** Returns everything that users may set, including UPM's own parameters and the wildcard. */
  public static ParameterCatalog open(EngineVersion version) {
    return ParameterCatalog.of(
        ALL.stream().filter(parameter -> parameter.served().by(version)).toList());
  }

  static Optional<String> hintForOtherVersion(String name, EngineVersion version) {
    return OpenParameters.hintForOtherVersion(ALL, name, version);
  }
}
