package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a test restore from sending the original's notifications, and from deleting old indices.
 */
public final class TestRestoreJobs {
  private static final String ILM_INTERVAL = "indices.lifecycle.poll_interval";
  private static final String NEVER = "365d";

  private static final Map<String, Object> DYNAMIC_SETTINGS =
      Map.of(
          ILM_INTERVAL,
          NEVER,
          "data_streams.lifecycle.poll_interval",
          NEVER,
          "plugins.scheduled_jobs.enabled",
          false,
          "plugins.index_state_management.enabled",
          false);

  private TestRestoreJobs() {}

  /** Returns the settings for the server's file. It refuses those of a module that it lacks. */
  public static Map<String, Object> startSettings(String set, Path home) {
    var settings = new TreeMap<String, Object>();
    if (isTestRestore(set) && Files.isDirectory(home.resolve("modules/x-pack-watcher"))) {
      settings.put("xpack.watcher.enabled", false);
    }
    if (isTestRestore(set) && Files.isDirectory(home.resolve("modules/x-pack-ilm"))) {
      settings.put(ILM_INTERVAL, NEVER);
    }
    return settings;
  }

  /** Only a transient setting overrides a persistent one that the restore brings. */
  static void stopBeforeRestore(String set, RestApi api) {
    if (!isTestRestore(set)) {
      return;
    }
    DYNAMIC_SETTINGS.forEach((name, value) -> {
      RestResponse response =
          api.send("PUT", "/_cluster/settings", Map.of("transient", Map.of(name, value)));
      // A server that doesn't know the setting has no such jobs.
      if (!response.isRefused()) {
        response.requireSuccess();
      }
    });
  }

  private static boolean isTestRestore(String set) {
    return set.matches("trial-.+-[0-9a-f]{8}");
  }
}
