package io.upm.plugin.mysql.backup;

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
record Chain(Archived full, List<Archived> links) {
  Chain {
    links = List.copyOf(links);
  }

  /**
   * Builds the chain. A backup continues it if its base is already reached and it contains
   * everything reached so far. That excludes backups of a diverged history, such as those from
   * before a restore to an earlier point.
   *
   * @param candidates the backups, in the order in which to try them
   */
  static Chain of(Archived full, List<Archived> candidates) {
    var left = new ArrayList<>(candidates);
    left.removeIf(one -> !one.isLink());
    var links = new ArrayList<Archived>();
    GtidSet reached = full.gtids();
    for (int at = 0; at < left.size(); ) {
      Archived next = left.get(at);
      if (reached.contains(next.base()) && next.gtids().contains(reached)) {
        links.add(next);
        reached = next.gtids();
        left.remove(at);
        // A backup that was skipped may fit now.
        at = 0;
      } else {
        at++;
      }
    }
    return new Chain(full, links);
  }

  /** Returns the last backup of the chain. */
  Archived tip() {
    return links.isEmpty() ? full : links.getLast();
  }

  /**
   * Returns the backups needed for a target, or empty if it can't be reached.
   *
   * @param until the recovery target
   */
  Optional<Route> to(Until until) {
    return switch (until) {
      case Until.Time(var time) -> {
        if (time.isBefore(full.until())) {
          yield Optional.empty();
        }
        for (int at = 0; at < links.size(); at++) {
          if (links.get(at).last().filter(time::isBefore).isPresent()) {
            yield Optional.of(cut(at));
          }
        }
        yield time.isAfter(tip().until())
            ? Optional.empty()
            : Optional.of(new Route(full, links, Optional.empty()));
      }
      case Until.Transaction(var gtid) -> {
        if (full.most().contains(gtid)) {
          yield Optional.empty();
        }
        for (int at = 0; at < links.size(); at++) {
          if (links.get(at).gtids().contains(gtid)) {
            yield Optional.of(cut(at));
          }
        }
        yield Optional.empty();
      }
    };
  }

  private Route cut(int at) {
    return new Route(full, links.subList(0, at), Optional.of(links.get(at)));
  }

  /**
   * Describes the reachable targets, as the allowed values in an error message.
   *
   * @param later the full backups after this one
   */
  String points(List<Archived> later) {
    var points = new StringBuilder("a time from %s to %s".formatted(full.until(), tip().until()));
    GtidSet own = tip().gtids().minus(full.most());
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
  record Route(Archived full, List<Archived> whole, Optional<Archived> cut) {
    Route {
      whole = List.copyOf(whole);
    }

    /** Returns all binary log backups. */
    List<Archived> links() {
      var all = new ArrayList<>(whole);
      cut.ifPresent(all::add);
      return all;
    }

    /** Returns the GTID set after the completely replayed backups. */
    GtidSet beforeCut() {
      return (whole.isEmpty() ? full : whole.getLast()).gtids();
    }
  }
}
