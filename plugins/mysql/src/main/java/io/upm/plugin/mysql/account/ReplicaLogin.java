package io.upm.plugin.mysql.account;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * Updates the password that a replica stores for its source. It can only be read locally, so the
 * agent changes it. This class never decides whether or from where a server replicates.
 */
final class ReplicaLogin {
  private static final String CHANNEL =
      "SELECT host, port, user_name, user_password, ssl_ca FROM mysql.slave_master_info"
          + " WHERE channel_name = ''";

  private static final String GROUP_PASSWORD =
      "SELECT user_password FROM mysql.slave_master_info WHERE channel_name = 'group_replication_recovery' AND user_name = ?";
  private static final String RECEIVER = "SHOW REPLICA STATUS FOR CHANNEL ''";

  private final MysqlSession session;

  ReplicaLogin(MysqlSession session) {
    this.session = session;
  }

  /**
   * Switches the channel to the desired password, once the source accepts it.
   *
   * @return what the change is waiting for; empty if it is done or the server doesn't replicate
   */
  Optional<String> updatePassword(Accounts accounts, Instance instance) throws SQLException {
    String user = instance.user(MysqlEngine.REPLICATION);
    Optional<Password> desired = accounts.password(user);
    updateGroupPassword(accounts, instance);
    Optional<Map<String, String>> channel = session.row(CHANNEL);
    if (desired.isEmpty()
        || channel.isEmpty()
        || !channel.get().getOrDefault("user_name", "").equals(user)
        || channel.get().getOrDefault("user_password", "").equals(desired.get().reveal())) {
      return Optional.empty();
    }
    String host = channel.get().getOrDefault("host", "");
    int port = Integer.parseInt(channel.get().getOrDefault("port", "0"));
    ReportedCas cas =
        channel.get().getOrDefault("ssl_ca", "").endsWith(PeerVerification.CA_FILE_SUFFIX)
            ? PeerVerification.peerCas(instance)
            : ReportedCas.NONE;
    if (!MysqlLivePasswords.acceptsLogin(new MysqlLogin(host, port, user, desired.get(), cas))) {
      return Optional.of(
          "the source %s does not accept the new password of \"%s\" yet".formatted(host, user));
    }
    changeSourcePassword(desired.get());
    return Optional.empty();
  }

  /** A group's member, even the primary, logs in to the others whenever it reconnects. */
  void updateGroupPassword(Accounts accounts, Instance instance) throws SQLException {
    String user = instance.user(MysqlEngine.REPLICATION);
    Optional<Password> desired = accounts.password(user);
    if (desired.isPresent()
        && instance.mode().equals(MysqlEngine.GROUP_REPLICATION)
        && session.rows(GROUP_PASSWORD, user).stream()
            .anyMatch(row -> !row.containsValue(desired.get().reveal()))) {
      session.run(
          "CHANGE REPLICATION SOURCE TO SOURCE_PASSWORD = ? FOR CHANNEL 'group_replication_recovery'",
          desired.get().reveal());
    }
  }

  /**
   * Restarts the receiver only if it was running. The relay log is kept, and the applier continues.
   */
  private void changeSourcePassword(Password desired) throws SQLException {
    boolean running =
        session
            .row(RECEIVER)
            .filter(row -> !row.getOrDefault("replica_io_running", "No").equals("No"))
            .isPresent();
    session.run("STOP REPLICA IO_THREAD FOR CHANNEL ''");
    try {
      session.run(
          "CHANGE REPLICATION SOURCE TO SOURCE_PASSWORD = ? FOR CHANNEL ''", desired.reveal());
    } finally {
      if (running) {
        session.run("START REPLICA IO_THREAD FOR CHANNEL ''");
      }
    }
  }
}
