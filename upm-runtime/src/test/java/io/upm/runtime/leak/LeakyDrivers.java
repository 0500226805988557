package io.upm.runtime.leak;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/**
 * The leaks of a plugin that bundles a real JDBC driver in its {@code lib} and doesn't clean up.
 */
public final class LeakyDrivers {
  private LeakyDrivers() {}

  static void mysql() throws ClassNotFoundException {
    Class.forName("com.mysql.cj.jdbc.Driver");
  }

  /** Deregistering is not enough, because the driver has its own thread. */
  static void mysqlDeregistered() throws Exception {
    mysql();
    deregister();
  }

  static void postgresql() throws ClassNotFoundException {
    Class.forName("org.postgresql.Driver");
  }

  static void mariadb() throws ClassNotFoundException {
    Class.forName("org.mariadb.jdbc.Driver");
  }

  /**
   * Runs in the plugin, because DriverManager lists only the drivers of the caller's class loader.
   */
  private static void deregister() throws SQLException {
    for (Driver driver : own()) {
      DriverManager.deregisterDriver(driver);
    }
  }

  private static List<Driver> own() {
    ClassLoader loader = LeakyDrivers.class.getClassLoader();
    return DriverManager.drivers()
        .filter(driver -> driver.getClass().getClassLoader() == loader)
        .toList();
  }

  /** Each method cleans up the leak of the outer method with the same name. */
  static final class Undo {
    private Undo() {}

    static void mysql() throws Exception {
      deregister();
      mysqlDeregistered();
    }

    static void mysqlDeregistered() throws Exception {
      Class.forName("com.mysql.cj.jdbc.AbandonedConnectionCleanupThread")
          .getMethod("uncheckedShutdown")
          .invoke(null);
    }

    static void postgresql() throws SQLException {
      deregister();
    }

    static void mariadb() throws SQLException {
      deregister();
    }
  }
}
