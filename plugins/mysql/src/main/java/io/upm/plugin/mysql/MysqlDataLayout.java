package io.upm.plugin.mysql;

import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.List;

/**
 * The paths of one server's files. Its data, binary logs and relay logs are on the data volume, so
 * that the data directory can be replaced by a single rename.
 *
 * @param server the data directory
 * @param binaryLogs the directory of the binary logs
 * @param relayLogs the directory of the relay logs
 * @param temporary the directory for temporary files
 * @param logs the directory of the log files; the error log goes to standard error instead
 * @param socket the socket of the classic protocol
 * @param socketX the socket of the X protocol
 * @param pidFile the PID file
 * @param options the option file
 */
public record MysqlDataLayout(
    Path server,
    Path binaryLogs,
    Path relayLogs,
    Path temporary,
    Path logs,
    Path socket,
    Path socketX,
    Path pidFile,
    Path options) {

  public static MysqlDataLayout of(Instance instance) {
    Path data = instance.layout().data();
    Path run = instance.layout().run();
    return new MysqlDataLayout(
        data.resolve("data"),
        data.resolve("binlog"),
        data.resolve("relaylog"),
        data.resolve("tmp"),
        instance.layout().volumeOrData(MysqlEngine.LOG),
        run.resolve("mysqld.sock"),
        run.resolve("mysqlx.sock"),
        run.resolve("mysqld.pid"),
        instance.layout().config().resolve(OPTIONS));
  }

  /** The name of the option file in the configuration directory. */
  public static final String OPTIONS = "my.cnf";

  /** Returns the swap that replaces the data directory, together with its binary and relay logs. */
  public DataExchange exchange() {
    return new DataExchange(server, List.of(binaryLogs, relayLogs));
  }

  public Path slowLog() {
    return logs.resolve("slow.log");
  }

  public Path generalLog() {
    return logs.resolve("general.log");
  }
}
