package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.io.File;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/**
 * Purges the oldest binary logs before they fill the volume. A log must be archived, and every
 * other unit must have applied it. Only a nearly full volume doesn't wait for an unreachable unit,
 * which is then re-cloned.
 */
record BinlogPurge(Instance instance, Accounts accounts) {
  /** The server opens every file to list them. */
  private static final int MAX_FILES = 5000;

  private static final int MAX_LOGS_PERCENT = 20;
  private static final int MIN_FREE_PERCENT = 15;
  private static final int CRITICAL_FREE_PERCENT = 10;
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(3);

  void run(ServerLogs logs, Supplier<GtidSet> archived) throws SQLException {
    File volume = MysqlDataLayout.of(instance).binaryLogs().toFile();
    SequencedMap<String, Long> sizes = logs.sizes();
    int excess =
        countExcess(List.copyOf(sizes.values()), volume.getTotalSpace(), volume.getUsableSpace());
    if (excess == 0) {
      return;
    }
    var copies = new ArrayList<>(List.of(archived.get()));
    boolean isCritical =
        volume.getUsableSpace() < volume.getTotalSpace() / 100 * CRITICAL_FREE_PERCENT;
    for (Peer peer : instance.peers()) {
      if (MysqlEngine.sharesData(instance.mode())
          && !peer.unit().equals(instance.identity().unit())) {
        executedBy(peer)
            .or(() -> isCritical ? Optional.empty() : Optional.of(GtidSet.EMPTY))
            .ifPresent(copies::add);
      }
    }
    Optional<String> firstKept = Optional.empty();
    for (String name : List.copyOf(sizes.keySet()).subList(1, excess + 1)) {
      GtidSet earlier = logs.previous(name);
      if (!copies.stream().allMatch(copy -> copy.contains(earlier))) {
        break;
      }
      firstKept = Optional.of(name);
    }
    if (firstKept.isPresent()) {
      logs.purgeBefore(firstKept.get());
    }
  }

  /**
   * Returns how many of the oldest files should go. The last one is being written. Has no side
   * effects.
   */
  static int countExcess(List<Long> sizes, long volumeBytes, long freeBytes) {
    long total = sizes.stream().mapToLong(Long::longValue).sum();
    long excessBytes =
        Math.max(
            total - volumeBytes / 100 * MAX_LOGS_PERCENT,
            volumeBytes / 100 * MIN_FREE_PERCENT - freeBytes);
    int count = 0;
    while (count < sizes.size() - 1 && (excessBytes > 0 || sizes.size() - count > MAX_FILES)) {
      excessBytes -= sizes.get(count++);
    }
    return count;
  }

  private Optional<GtidSet> executedBy(Peer peer) {
    try (MysqlSession session =
        SuperuserAccounts.openForReading(
            MysqlLogin.at(peer, MysqlEngine.ADMIN, instance, accounts), PEER_TIMEOUT)) {
      return Optional.of(session.executed());
    } catch (SQLException unreachable) {
      return Optional.empty();
    }
  }
}
