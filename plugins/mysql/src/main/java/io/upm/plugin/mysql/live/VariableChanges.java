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

/** Changes variables of a running server, either all or none. */
public final class VariableChanges {
  private static final int UNKNOWN_TIME_ZONE = 1298;
  private static final String ALL_REVERTED = "all variables have their previous values";

  /** Older data directories have no time zones. Replicas get them from their source. */
  private static final String WITHOUT_TIME_ZONES =
      "; to load the time zones on all servers of the set, run load-time-zones on" + " the source";

  /** Limits for which UPM's own connections count, although it logs in as an administrator. */
  private static final Set<String> CONNECTION_LIMITS =
      Set.of("max_connections", "max_user_connections");

  /** Probes, metrics, the runtime and replicas keep theirs open, and a change needs one more. */
  private static final int MIN_CONNECTIONS = 10;

  private final MysqlSession session;
  private final List<VariableChange> done = new ArrayList<>();

  /** Is notified before each change. */
  @FunctionalInterface
  public interface Progress {
    void next(VariableChange change, int done);
  }

  public VariableChanges(MysqlSession session) {
    this.session = session;
  }

  /**
   * Applies the changes in order, and reads the results back.
   *
   * @return the values that the server has now, by name
   * @throws PluginException of kind USER if the server rejects one and all were reverted; of kind
   *     TRANSIENT if its values are unknown
   */
  public Map<String, String> applyAll(List<VariableChange> changes, Progress progress) {
    changes.forEach(VariableChanges::refuseLockout);
    for (VariableChange change : changes) {
      progress.next(change, done.size());
      done.add(change);
      attempt(change);
    }
    var values = new LinkedHashMap<String, String>();
    for (VariableChange change : changes) {
      values.put(change.name(), readBack(change));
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
          ("%s could not be set to \"%s\": UPM and replication need at least %d"
                  + " connections; %s")
              .formatted(change.name(), after, MIN_CONNECTIONS, ALL_REVERTED));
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
   * Reads the value back, and sets it again if it differs. The server caps some values by another
   * variable, which may come later in the list.
   */
  private String readBack(VariableChange change) {
    try {
      String now = change.read(session);
      if (change.isApplied(now)) {
        return now;
      }
      change.apply(session);
      return change.read(session);
    } catch (SQLException e) {
      throw refused(change, e);
    }
  }

  private PluginException refused(VariableChange change, SQLException cause) {
    List<String> notReverted = revert();
    String message =
        "%s could not be set to \"%s\": %s; "
            .formatted(
                change.name(),
                change.after() == null ? "the default" : change.after(),
                MysqlFailure.describe(cause));
    if (!notReverted.isEmpty()) {
      return PluginException.retryable(
          message + "these may not have their previous values: " + String.join(", ", notReverted),
          cause);
    }
    return cause.getErrorCode() == UNKNOWN_TIME_ZONE
        ? PluginException.retryable(message + ALL_REVERTED + WITHOUT_TIME_ZONES, cause)
        : PluginException.user(message + ALL_REVERTED, cause);
  }

  /**
   * Reverts the changes in reverse order, and then verifies each. A rejected change needs no
   * revert, and one revert may have changed another variable.
   *
   * @return the variables that may not have their previous values
   */
  private List<String> revert() {
    for (VariableChange change : done.reversed()) {
      try {
        change.revert(session);
      } catch (SQLException e) {
        // Its current value is checked below.
      }
    }
    var notReverted = new ArrayList<String>();
    for (VariableChange change : done) {
      try {
        if (!change.isReverted(change.read(session))) {
          change.revert(session);
        }
      } catch (SQLException e) {
        notReverted.add(change.name() + " (" + MysqlFailure.describe(e) + ")");
      }
    }
    return notReverted;
  }
}
