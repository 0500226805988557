package io.upm.plugin.elasticsearch.live;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.spi.engine.EngineVersion;
import java.util.Map;

/**
 * Makes ES|QL fail without a shard in a cluster whose searches do. Its setting is no default of the
 * UnitSet, because the master that has to accept it may be older than the node that submits it.
 */
public final class CompleteQueries {
  public static final String SEARCH_SETTING = "search.default_allow_partial_results";
  private static final String ESQL_SETTING = "esql.query.allow_partial_results";

  private CompleteQueries() {}

  /** Returns the cluster settings that a master of this version adds to the existing ones. */
  public static Map<String, String> missingSettings(
      EngineVersion version, Map<String, String> settings) {
    boolean hasSetting =
        Distribution.of(version) == Distribution.ELASTICSEARCH
            && version.atLeast(version.at(0) == 8 ? "8.19" : "9.1");
    return hasSetting
            && "false".equals(settings.get(SEARCH_SETTING))
            && !settings.containsKey(ESQL_SETTING)
        ? Map.of(ESQL_SETTING, "false")
        : Map.of();
  }
}
