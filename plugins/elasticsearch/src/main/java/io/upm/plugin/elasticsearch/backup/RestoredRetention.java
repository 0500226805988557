package io.upm.plugin.elasticsearch.backup;

import com.google.gson.JsonNull;
import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Starts the retention of restored indices again, because a lifecycle would delete an old one at
 * once. Both ILM and the lifecycle of a data stream measure an index's age from its origination
 * date.
 */
record RestoredRetention(RestApi api, EngineVersion version) {
  private static final String ORIGINATION_DATE = "index.lifecycle.origination_date";

  /** Returns the restore request with that date. */
  Map<String, Object> startAt(Instant now, Map<String, String> request) {
    var body = new HashMap<String, Object>(request);
    if (isSupported()) {
      body.put("index_settings", Map.of(ORIGINATION_DATE, now.toEpochMilli()));
    }
    return body;
  }

  /** An index that is still written would lose its later documents before their time. */
  void leaveWriteIndicesToTheirRollover(List<String> restored) {
    if (!isSupported()) {
      return;
    }
    var written = new TreeSet<String>();
    for (JsonValue stream :
        api.get("/_resolve/index/*?expand_wildcards=all&filter_path=data_streams")
            .items("data_streams")) {
      written.add(stream.texts("backing_indices").getLast());
    }
    api.get("/_all/_settings/index.lifecycle.*?expand_wildcards=all&flat_settings=true")
        .fields()
        .forEach((name, index) -> {
          Map<String, String> settings = index.at("settings").flatten();
          if (settings.containsKey("index.lifecycle.rollover_alias")
              && !"true".equals(settings.get("index.lifecycle.indexing_complete"))) {
            written.add(name);
          }
        });
    written.retainAll(new TreeSet<>(restored));
    for (String index : written) {
      api.put(
          "/%s/_settings".formatted(RestApi.encodeSegment(index)),
          Map.of(ORIGINATION_DATE, JsonNull.INSTANCE));
    }
  }

  private boolean isSupported() {
    return Distribution.of(version) == Distribution.ELASTICSEARCH && version.at(0) >= 8;
  }
}
