package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.config.Parameter;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Changes variables of a running server: all of them, or none. */
public final class VariableChanges {
  private static final int UNKNOWN_TIME_ZONE = 1298;
  private static final String ALL_FORMER = "all variables have their former values";

  /** Data that an earlier UPM made have none; replicas get them from their source. */
  private static final String WITHOUT_TIME_ZONES =
      "; load-time-zones, called on the unit that takes writes, gives all servers of the set the"
          + " time zones that there are";

  /** Limits for which UPM's own connections count, although it logs in as an administrator. */
  private static final Set<String> CONNECTION_LIMITS =
      Set.of("max_connections", "max_user_connections");

  /** Probes, metrics, the runtime and replicas keep theirs open, and a change needs one more. */
  private static final int MIN_CONNECTIONS = 10;

  private final MysqlSession session;
  private final List<VariableChange> done = new ArrayList<>();

  /** Told of each change that is about to be made. */
  @FunctionalInterface
  public interface Progress {
    void next(VariableChange change, int done);
  }

  public VariableChanges(MysqlSession session) {
    this.session = session;
  }

  /**
   * Makes them in their order, and reads back what came of it.
   *
   * @return by name, the values that the server has now
   * @throws PluginException of kind USER when it refuses one and has the former values of all; of
   *     kind TRANSIENT when it isn't known which it has
   */
  public Map<String, String> carryOut(List<VariableChange> changes, Progress progress) {
    changes.forEach(VariableChanges::refuseLockout);
    for (VariableChange change : changes) {
      progress.next(change, done.size());
      done.add(change);
      attempt(change);
    }
    var values = new LinkedHashMap<String, String>();
    for (VariableChange change : changes) {
      values.put(change.name(), settled(change));
    }
    return values;
  }

  /**
   * Returns the options that raise connection limits at a start, if UPM could not log in to revert
   * them.
   */
  public static List<String> minimumConnections(OptionFile file) {
    return CONNECTION_LIMITS.stream()
        .sorted()
        .filter(name -> connectionLimit(file.options().getOrDefault(name, "0")) < MIN_CONNECTIONS)
        .map(name -> "--" + name + "=" + MIN_CONNECTIONS)
        .toList();
  }

  /** UPM could not log in to revert such a change. Raising a low limit is always allowed. */
  private static void refuseLockout(VariableChange change) {
    String after = change.after();
    if (!CONNECTION_LIMITS.contains(change.name()) || after == null) {
      return;
    }
    long limit = connectionLimit(after);
    if (limit < MIN_CONNECTIONS && limit < connectionLimit(change.before())) {
      throw PluginException.user(
          "%s could not become \"%s\": UPM and replication need at least %d connections; %s"
              .formatted(change.name(), after, MIN_CONNECTIONS, ALL_FORMER));
    }
  }

  private static long connectionLimit(String value) {
    return Parameter.bytes(value)
        .map(BigDecimal::longValue)
        .filter(limit -> limit > 0)
        .orElse(Long.MAX_VALUE);
  }

  private void attempt(VariableChange change) {
    try {
      change.apply(session);
    } catch (SQLException e) {
      throw refused(change, e);
    }
  }

  /**
   * What the server made of it: it cuts a value to a bound that another variable is for it, which
   * may be a later one of the list.
   */
  private String settled(VariableChange change) {
    try {
      String now = change.read(session);
      if (change.isDone(now)) {
        return now;
      }
      change.apply(session);
      return change.read(session);
    } catch (SQLException e) {
      throw refused(change, e);
    }
  }

  private PluginException refused(VariableChange change, SQLException why) {
    List<String> left = revert();
    String sentence =
        "%s could not become \"%s\": %s; "
            .formatted(
                change.name(),
                change.after() == null ? "the default" : change.after(),
                MysqlFailure.sentence(why));
    if (!left.isEmpty()) {
      return PluginException.retryable(
          sentence + "not known to have its former value: " + String.join(", ", left), why);
    }
    return why.getErrorCode() == UNKNOWN_TIME_ZONE
        ? PluginException.retryable(sentence + ALL_FORMER + WITHOUT_TIME_ZONES, why)
        : PluginException.user(sentence + ALL_FORMER, why);
  }

  /**
   * Takes back what was done, the last first. Then looks whether all have their former values: one
   * that was refused never had another, and one may have changed with the next.
   *
   * @return what is not known to have it
   */
  private List<String> revert() {
    for (VariableChange change : done.reversed()) {
      try {
        change.revert(session);
      } catch (SQLException e) {
        // What it has now is asked below.
      }
    }
    var left = new ArrayList<String>();
    for (VariableChange change : done) {
      try {
        if (!change.isUndone(change.read(session))) {
          change.revert(session);
        }
      } catch (SQLException e) {
        left.add(change.name() + " (" + MysqlFailure.sentence(e) + ")");
      }
    }
    return left;
  }
}
