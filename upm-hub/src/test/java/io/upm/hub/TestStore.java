package io.upm.hub;

import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import java.nio.file.Path;
import java.util.Map;

/** The store of a test. All hubs with the same folder share it. */
public final class TestStore {
  private final Path folder;

  private TestStore(Path folder) {
    this.folder = folder;
  }

  public static TestStore in(Path folder) {
    return new TestStore(folder);
  }

  /** Returns the hub's environment variables that select this store. */
  public Map<String, String> variables() {
    return Map.of("UPM_HUB_DATA", folder.toString());
  }

  /** Opens the store as one replica, without a hub around it. */
  public HubDatabase open(ChangeFeed feed) {
    return HubDatabase.open(folder, feed);
  }
}
