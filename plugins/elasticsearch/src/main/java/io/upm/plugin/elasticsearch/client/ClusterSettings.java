package io.upm.plugin.elasticsearch.client;

import com.google.gson.JsonNull;
import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads and changes the settings that the cluster state holds. */
public record ClusterSettings(RestApi api) {
  private static final String PATH = "/_cluster/settings?flat_settings=true&master_timeout=5s";

  /** Returns the effective settings. A transient setting overrides a persistent one. */
  public SortedMap<String, String> read() {
    return merge(api.get(PATH));
  }

  public SortedMap<String, String> readWithDefaults() {
    return merge(api.get(PATH + "&include_defaults=true"));
  }

  public void set(String name, String value) {
    update(Map.of(name, value)).requireSuccess();
  }

  /** Changes all of these persistent settings, or none. An empty value removes a setting. */
  public RestResponse update(Map<String, String> values) {
    var body = new TreeMap<String, Object>();
    values.forEach((name, value) -> body.put(name, value.isEmpty() ? JsonNull.INSTANCE : value));
    return api.send("PUT", PATH, Map.of("persistent", body));
  }

  /**
   * Returns whether the server knows the setting as static, which this API can't change. The
   * request changes nothing: it also names a setting that doesn't exist, which the server rejects
   * after it has checked the first.
   */
  public boolean isStatic(String name) {
    RestResponse response =
        api.send(
            "PUT",
            PATH,
            Map.of("transient", Map.of(name, "1"), "persistent", Map.of("upm.dry_run", "1")));
    if (!response.isRefused()) {
      response.requireSuccess();
    }
    return refusesAsStatic(response, name);
  }

  public static boolean refusesAsStatic(RestResponse response, String name) {
    return response.isRefused()
        && response
            .error()
            .matches(".*" + Pattern.quote("[" + name + "]") + ", not (dynamically )?update?able.*");
  }

  /** Returns the effective values in a response of the cluster settings API. */
  public static SortedMap<String, String> merge(JsonValue response) {
    var settings = new TreeMap<String, String>();
    List.of("defaults", "persistent", "transient")
        .forEach(kind -> settings.putAll(response.at(kind).flatten()));
    return settings;
  }
}
