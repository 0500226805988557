package io.upm.hub;

import io.upm.hub.api.ChangeFeed;
import io.upm.hub.store.HubDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The store of a test. All hubs with the same folder share it. It is a SQLite file, or with {@code
 * -Dupm.hub.store=mysql} a database on a real MySQL.
 */
public final class TestStore {
  private static final Map<Path, TestStore> BY_FOLDER = new ConcurrentHashMap<>();

  private static final class Shared {
    static final TestMysql SERVER = new TestMysql();
  }

  private final Path folder;
  private final Map<String, String> variables;

  private TestStore(Path folder, Map<String, String> variables) {
    this.folder = folder;
    this.variables = variables;
  }

  public static TestStore in(Path folder) {
    return BY_FOLDER.computeIfAbsent(
        folder,
        _ -> "mysql".equals(System.getProperty("upm.hub.store")) ? mysql(folder) : sqlite(folder));
  }

  /** Makes the hubs in this folder use SQLite, whatever the other tests use. */
  static TestStore useSqlite(Path folder) {
    return use(sqlite(folder));
  }

  /** Makes the hubs in this folder use a new database on MySQL. A SQLite file stays as it is. */
  static TestStore useMysql(Path folder) {
    return use(mysql(folder));
  }

  static TestStore use(Path folder, ReplicatedMysql servers) {
    return use(new TestStore(folder, servers.createStore(folder)));
  }

  private static TestStore use(TestStore store) {
    BY_FOLDER.put(store.folder, store);
    return store;
  }

  private static TestStore sqlite(Path folder) {
    return new TestStore(folder, Map.of("UPM_HUB_DATA", folder.toString()));
  }

  private static TestStore mysql(Path folder) {
    return new TestStore(folder, Shared.SERVER.createStore(folder));
  }

  public boolean isMysql() {
    return variables.containsKey("UPM_HUB_MYSQL_HOST");
  }

  /** Returns the hub's environment variables that select this store. */
  public Map<String, String> variables() {
    return variables;
  }

  HubSettings settings() {
    return HubSettings.from(variables);
  }

  /** Opens the store as one replica, without a hub around it. */
  public HubDatabase open(ChangeFeed feed) {
    return HubDatabase.open(settings().store(), feed, Optional::empty);
  }

  /** Connects behind the hub's back. */
  public Connection connect() throws SQLException {
    return isMysql()
        ? Shared.SERVER.connect(settings().store().mysql().orElseThrow().database())
        : DriverManager.getConnection("jdbc:sqlite:" + folder.resolve(HubDatabase.FILE_NAME));
  }
}
