package io.upm.plugin.elasticsearch.client;

import com.google.gson.JsonNull;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads and changes the settings that the cluster state holds. */
public record ClusterSettings(RestApi api) {
  private static final String PATH = "/_cluster/settings?flat_settings=true&master_timeout=5s";

  /** Returns those in force, where a transient one overrides a persistent one. */
  public SortedMap<String, String> read() {
    return merge(api.get(PATH));
  }

  public SortedMap<String, String> readWithDefaults() {
    return merge(api.get(PATH + "&include_defaults=true"));
  }

  public void set(String name, String value) {
    update(Map.of(name, value)).require();
  }

  /** Changes all of these persistent settings, or none. An empty value removes a setting. */
  public RestResponse update(Map<String, String> values) {
    var body = new TreeMap<String, Object>();
    values.forEach((name, value) -> body.put(name, value.isEmpty() ? JsonNull.INSTANCE : value));
    return api.send("PUT", PATH, Map.of("persistent", body));
  }

  /**
   * Whether the server has a setting that can't be changed through this API. The request changes
   * nothing, because it also names a setting that doesn't exist, which the server checks second.
   */
  public boolean isStatic(String name) {
    RestResponse response =
        api.send(
            "PUT",
            PATH,
            Map.of("transient", Map.of(name, "1"), "persistent", Map.of("upm.dry_run", "1")));
    if (!response.isRefused()) {
      response.require();
    }
    return refusesAsStatic(response, name);
  }

  public static boolean refusesAsStatic(RestResponse response, String name) {
    return response.isRefused()
        && response
            .error()
            .matches(".*" + Pattern.quote("[" + name + "]") + ", not (dynamically )?update?able.*");
  }

  /** Returns the values in force in a response of the settings API. */
  public static SortedMap<String, String> merge(JsonValue response) {
    var settings = new TreeMap<String, String>();
    List.of("defaults", "persistent", "transient")
        .forEach(kind -> settings.putAll(response.at(kind).flatten()));
    return settings;
  }
}
