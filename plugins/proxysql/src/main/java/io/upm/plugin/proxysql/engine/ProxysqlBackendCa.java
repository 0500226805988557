package io.upm.plugin.proxysql.engine;

import io.upm.plugin.kit.proxy.BackendCaFile;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;

/** Makes ProxySQL verify MySQL with the {@link BackendCaFile}, unless the user has chosen a CA. */
final class ProxysqlBackendCa {
  private static final String FILE = "mysql-ssl_p2s_ca";
  private static final String DIRECTORY = "mysql-ssl_p2s_capath";

  private ProxysqlBackendCa() {}

  /** Returns the variables to set, given the current ones. */
  static Map<String, String> changes(Instance instance, Map<String, String> variables) {
    var stored = new BackendCaFile(instance);
    String current = variables.getOrDefault(FILE, "");
    String desired =
        stored
            .path()
            .filter(_ -> variables.getOrDefault(DIRECTORY, "").isEmpty())
            .map(Path::toString)
            .orElse("");
    boolean chosenByUser = !current.isEmpty() && !stored.isNamedBy(current);
    return chosenByUser || current.equals(desired) ? Map.of() : Map.of(FILE, desired);
  }

  static void load(Instance instance, WireSession admin) throws SQLException {
    Map<String, String> changes =
        changes(
            instance,
            admin.pairs(
                "SELECT * FROM GLOBAL_VARIABLES WHERE variable_name IN ('%s', '%s')"
                    .formatted(FILE, DIRECTORY)));
    if (!changes.isEmpty()) {
      ProxysqlVariables.load(admin, changes);
    }
  }
}
