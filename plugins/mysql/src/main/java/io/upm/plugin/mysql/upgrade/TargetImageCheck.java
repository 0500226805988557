package io.upm.plugin.mysql.upgrade;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.VersionPath;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.plugin.mysql.engine.DataDirectoryInitializer;
import io.upm.plugin.mysql.engine.ImageRehearsal;
import io.upm.plugin.mysql.engine.InstalledServer;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks an upgrade in the target image, while the unit's server still runs.
 *
 * <p>It starts a test server with the unit's configuration and empty data, because {@code
 * --validate-config} loads neither plugins nor storage engines. It then looks for everything that
 * the running server uses and the test server lacks.
 */
public final class TargetImageCheck implements ImageRehearsal {
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(10);

  /** The check's Pod has less memory and disk space than the unit. The last of two lines counts. */
  private static final String SMALL_SERVER =
      """

      [mysqld]
      innodb_dedicated_server = OFF
      innodb_buffer_pool_size = 32M
      innodb_buffer_pool_instances = 1
      innodb_log_buffer_size = 16M
      loose_innodb_redo_log_capacity = 16M
      key_buffer_size = 1M
      max_connections = 20
      performance_schema = OFF
      """;

  /** Versions before 8.0.30 size their redo log with these. */
  private static final String SMALL_OLD_REDO_LOG =
      "innodb_log_file_size = 8M\ninnodb_log_files_in_group = 2\n";

  private final AgentContext context;

  public TargetImageCheck(AgentContext context) {
    this.context = context;
  }

  @Override
  public void rehearse(Instance instance) {
    EngineVersion target = new InstalledServer(context.processes()).requireReleaseSeries(instance);
    List<String> found =
        FileWork.get(
            "the files of a test server can't be written",
            () -> {
              try (StagingFolder folder = StagingFolder.make(instance.layout().data(), ".check-");
                  PrivateServer test = startTestServer(instance, target, folder.path())) {
                return findObstacles(instance, target, test);
              }
            });
    Obstacles.requireNone(found, instance.version());
  }

  private PrivateServer startTestServer(Instance instance, EngineVersion target, Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve(MysqlDataLayout.OPTIONS),
        Files.readString(MysqlDataLayout.of(instance).options())
            + SMALL_SERVER
            + (target.before("8.0.30") ? SMALL_OLD_REDO_LOG : ""));
    Instance small = withConfigIn(folder, instance);
    Path data = folder.resolve("data");
    try {
      new DataDirectoryInitializer(context.processes(), MysqlDataLayout.of(small))
          .initialize(data, folder, new byte[0]);
      return PrivateServer.openAsConfigured(small, context.processes(), data, folder);
    } catch (PluginException e) {
      throw PluginException.user(
          "MySQL %s doesn't start with the unit's configuration. Check spec.parameters: %s"
              .formatted(target, e.getMessage()));
    }
  }

  private static Instance withConfigIn(Path directory, Instance instance) {
    Layout layout = instance.layout();
    return new Instance(
        instance.identity(),
        instance.version(),
        instance.mode(),
        instance.limits(),
        new Layout(layout.data(), directory, layout.run(), layout.volumes()),
        instance.settings(),
        instance.ports(),
        instance.peers());
  }

  private List<String> findObstacles(Instance instance, EngineVersion target, PrivateServer test) {
    var features = new TargetFeatures(test, context.processes(), target);
    var found = new ArrayList<>(features.findUnloadedPlugins(instance));
    try (MysqlSession live = openRunningServer(instance)) {
      live.within(QUERY_TIMEOUT);
      // A unit that returns to an earlier series doesn't keep its data.
      if (VersionPath.SERIES.compare(LiveDataCheck.runningVersion(live), target) <= 0) {
        found.addAll(features.findMissing(live));
        found.addAll(StoredProgramSyntax.findErrors(live, test));
      }
    } catch (SQLException e) {
      if (!isDown(e)) {
        throw PluginException.retryable(
            "%s can't be compared with MySQL %s: %s"
                .formatted(instance.identity().unit(), target, MysqlFailure.describe(e)),
            e);
      }
    }
    return found;
  }

  private MysqlSession openRunningServer(Instance instance) throws SQLException {
    Instance.Identity unit = instance.identity();
    var peer = new Peer(unit.unit(), unit.ordinal(), unit.host());
    return SuperuserAccounts.openForReading(
        MysqlLogin.at(peer, MysqlEngine.ADMIN, instance, context.accounts()), LOGIN_TIMEOUT);
  }

  /**
   * The change may be what repairs such a server. One that merely doesn't answer may be serving.
   */
  private static boolean isDown(SQLException failure) {
    return MysqlFailure.isRefused(failure)
        || NetworkFailure.causes(failure).anyMatch(UnknownHostException.class::isInstance);
  }
}
