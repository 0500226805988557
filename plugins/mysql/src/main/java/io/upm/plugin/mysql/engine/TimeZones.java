package io.upm.plugin.mysql.engine;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;

/**
 * Generates the rows of MySQL's time zone tables, without which it has no named zones (<a
 * href="https://dev.mysql.com/doc/refman/8.4/en/time-zone-support.html">manual, 7.1.15</a>).
 *
 * <p>The rules come from the agent's JVM. Not every image has zoneinfo files, and the output of
 * {@code mysql_tzinfo_to_sql} is larger than a {@code ProcessRunner} keeps.
 */
public final class TimeZones {
  /** MySQL converts no earlier times (manual, 14.7, CONVERT_TZ). */
  private static final Instant BEGINNING = Instant.EPOCH;

  /** The same horizon as in the zoneinfo files of operating systems. */
  private static final int LAST_YEAR = 2037;

  /**
   * During initialization, a statement must be shorter than 20,000 characters (sql_bootstrap.h).
   */
  private static final int MAX_STATEMENT_LENGTH = 15_000;

  private static final List<String> TABLES =
      List.of("time_zone", "time_zone_name", "time_zone_transition", "time_zone_transition_type");

  private final Rows zones = new Rows("time_zone (Time_zone_id, Use_leap_seconds)");
  private final Rows names = new Rows("time_zone_name (Name, Time_zone_id)");
  private final Rows transitions =
      new Rows("time_zone_transition (Time_zone_id, Transition_time, Transition_type_id)");
  private final Rows types =
      new Rows("time_zone_transition_type (Time_zone_id, Transition_type_id, Offset, Is_DST)");

  private TimeZones() {
    var ids = new LinkedHashMap<ZoneRules, Integer>();
    for (String name : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
      ZoneRules rules = ZoneId.of(name).getRules();
      if (!ids.containsKey(rules)) {
        int id = ids.size() + 1;
        ids.put(rules, id);
        zones.add("(" + id + ",'N')");
        addTransitions(id, rules);
      }
      names.add("('" + name + "'," + ids.get(rules) + ")");
    }
  }

  /** The UTC offset and daylight saving flag after a transition. */
  private record TransitionType(int offset, boolean summer) {}

  /** Type 0 is the offset at the epoch, whatever the season was. */
  private void addTransitions(int id, ZoneRules rules) {
    var clocks = new LinkedHashMap<TransitionType, Integer>();
    clocks.put(new TransitionType(rules.getOffset(BEGINNING).getTotalSeconds(), false), 0);
    ZoneOffsetTransition next = rules.nextTransition(BEGINNING);
    while (next != null && next.getDateTimeBefore().getYear() <= LAST_YEAR) {
      Instant at = next.getInstant();
      var transitionType =
          new TransitionType(next.getOffsetAfter().getTotalSeconds(), rules.isDaylightSavings(at));
      clocks.putIfAbsent(transitionType, clocks.size());
      transitions.add(
          "(" + id + "," + at.getEpochSecond() + "," + clocks.get(transitionType) + ")");
      next = rules.nextTransition(at);
    }
    clocks.forEach((transitionType, type) ->
        types.add(
            "("
                + id
                + ","
                + type
                + ","
                + transitionType.offset()
                + ","
                + (transitionType.summer() ? 1 : 0)
                + ")"));
  }

  private List<String> all() {
    var all = new ArrayList<String>();
    all.add("START TRANSACTION");
    for (Rows rows : List.of(zones, names, transitions, types)) {
      all.addAll(rows.statements());
    }
    all.add("COMMIT");
    return all;
  }

  /** Returns statements that fill empty tables. */
  public static List<String> insertStatements() {
    return new TimeZones().all();
  }

  /**
   * Returns statements that replace the tables' content. They use TRUNCATE, which replicates as a
   * statement, because replicas may have different rows.
   */
  public static List<String> reloadStatements() {
    var all = new ArrayList<String>();
    TABLES.forEach(table -> all.add("TRUNCATE TABLE mysql." + table));
    all.addAll(insertStatements());
    return all;
  }

  /** Joins statements into a script, one per line. */
  public static String script(List<String> statements) {
    return String.join(";\n", statements) + ";\n";
  }

  /** Appends the insert statements to the initialization script of a new server. */
  static byte[] appendTo(byte[] script) {
    var all = new ByteArrayOutputStream();
    all.writeBytes(script);
    all.writeBytes(script(insertStatements()).getBytes(StandardCharsets.US_ASCII));
    return all.toByteArray();
  }

  /** The rows of one table, in as few statements as possible. */
  private static final class Rows {
    private final String table;
    private final List<StringBuilder> statements = new ArrayList<>();

    Rows(String table) {
      this.table = table;
    }

    void add(String row) {
      if (statements.isEmpty()
          || statements.getLast().length() + row.length() >= MAX_STATEMENT_LENGTH) {
        statements.add(
            new StringBuilder("INSERT INTO mysql.").append(table).append(" VALUES ").append(row));
      } else {
        statements.getLast().append(',').append(row);
      }
    }

    List<String> statements() {
      return statements.stream().map(StringBuilder::toString).toList();
    }
  }
}
