package io.upm.plugin.redis.config;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.valkey.ValkeyParameters;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Optional;

/** The parameters that users may set. */
public final class RedisParameters {
  private static final List<Parameter> ALL = ParameterTable.read(RedisParameters.class);

  private static final List<Parameter> VALKEY = ValkeyParameters.derivedFrom(ALL);

  /** The parameters that are no settings of Redis. */
  static final List<String> OF_UPM = List.of(RequiredTls.PARAMETER, PeerTls.PARAMETER);

  private RedisParameters() {}

  /** Returns the listed settings of Redis itself. */
  public static ParameterCatalog of(EngineVersion version) {
    return ParameterCatalog.of(
        OpenParameters.listed(open(version)).stream()
            .filter(parameter -> !OF_UPM.contains(parameter.name()))
            .toList());
  }

  /** Returns everything that users may set, including UPM's own parameters and the wildcard. */
  public static ParameterCatalog open(EngineVersion version) {
    return ParameterCatalog.of(
        table(version).stream().filter(parameter -> parameter.served().by(version)).toList());
  }

  /** Whether a name in the rendered file is a user's setting that only Redis can check. */
  public static boolean isUnlisted(String name, EngineVersion version) {
    return OpenParameters.findListed(open(version), name).isEmpty()
        && ReservedSettings.alternativeTo(name, version).isEmpty();
  }

  static Optional<String> hintForOtherVersion(String name, EngineVersion version) {
    return OpenParameters.hintForOtherVersion(table(version), name, version);
  }

  private static List<Parameter> table(EngineVersion version) {
    return RedisEdition.of(version) == RedisEdition.VALKEY ? VALKEY : ALL;
  }
}
