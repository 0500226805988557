package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.client.GtidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A full backup and the binary log backups that continue it without a gap.
 *
 * @param full the full backup
 * @param links the binary log backups, each continuing the previous one
 */
record BackupChain(ArchivedBackup full, List<ArchivedBackup> links) {
  BackupChain {
    links = List.copyOf(links);
  }

  /**
   * Builds the chain. A backup continues it if its base is already reached and it contains
   * everything reached so far. That excludes backups of a diverged history, such as those from
   * before a restore to an earlier point.
   *
   * @param candidates the backups, in the order in which to try them
   */
  static BackupChain of(ArchivedBackup full, List<ArchivedBackup> candidates) {
    var remaining = new ArrayList<>(candidates);
    remaining.removeIf(one -> !one.isBinlogBackup());
    var links = new ArrayList<ArchivedBackup>();
    GtidSet reached = full.gtids();
    for (int index = 0; index < remaining.size(); ) {
      ArchivedBackup next = remaining.get(index);
      if (reached.contains(next.baseGtids()) && next.gtids().contains(reached)) {
        links.add(next);
        reached = next.gtids();
        remaining.remove(index);
        // A backup that was skipped may fit now.
        index = 0;
      } else {
        index++;
      }
    }
    return new BackupChain(full, links);
  }

  /** Returns the last backup of the chain. */
  ArchivedBackup tip() {
    return links.isEmpty() ? full : links.getLast();
  }

  /**
   * Returns the backups needed for a target, or empty if it can't be reached.
   *
   * @param until the recovery target
   */
  Optional<Route> routeTo(BinlogRecoveryTarget until) {
    return switch (until) {
      case BinlogRecoveryTarget.Time(var time) -> {
        if (time.isBefore(full.until())) {
          yield Optional.empty();
        }
        for (int index = 0; index < links.size(); index++) {
          if (links.get(index).lastCommit().filter(time::isBefore).isPresent()) {
            yield Optional.of(routeEndingAt(index));
          }
        }
        yield time.isAfter(tip().until())
            ? Optional.empty()
            : Optional.of(new Route(full, links, Optional.empty()));
      }
      case BinlogRecoveryTarget.Transaction(var gtid, _) -> {
        if (full.maxGtids().contains(gtid)) {
          yield Optional.empty();
        }
        for (int index = 0; index < links.size(); index++) {
          if (links.get(index).gtids().contains(gtid)) {
            yield Optional.of(routeEndingAt(index));
          }
        }
        yield Optional.empty();
      }
    };
  }

  private Route routeEndingAt(int index) {
    return new Route(full, links.subList(0, index), Optional.of(links.get(index)));
  }

  /**
   * Describes the reachable targets, as the allowed values in an error message.
   *
   * @param later the full backups after this one
   */
  String describeRecoveryWindow(List<ArchivedBackup> later) {
    var points = new StringBuilder("a time from %s to %s".formatted(full.until(), tip().until()));
    GtidSet own = tip().gtids().minus(full.maxGtids());
    if (!own.isEmpty()) {
      points.append(", or a transaction of ").append(own);
    }
    later.stream()
        .filter(one -> one.until().isAfter(tip().until()))
        .findFirst()
        .ifPresent(one ->
            points.append(
                "; or, with the backup %s, a time from %s on".formatted(one.place(), one.until())));
    return points.toString();
  }

  /**
   * The backups to restore, in order.
   *
   * @param full the full backup
   * @param whole the binary log backups that are replayed completely
   * @param cut the last one, which may be replayed only in part
   */
  record Route(ArchivedBackup full, List<ArchivedBackup> whole, Optional<ArchivedBackup> cut) {
    Route {
      whole = List.copyOf(whole);
    }

    /** Returns all binary log backups. */
    List<ArchivedBackup> links() {
      var all = new ArrayList<>(whole);
      cut.ifPresent(all::add);
      return all;
    }
  }
}
