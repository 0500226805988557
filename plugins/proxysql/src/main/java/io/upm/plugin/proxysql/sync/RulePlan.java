package io.upm.plugin.proxysql.sync;

import io.upm.plugin.proxysql.client.AdminSql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans UPM's query rules. They have negative IDs and never end the matching, so rules that users
 * add run later and win. Pure.
 *
 * @param splitUsers the users whose default hostgroup is the primary's
 */
record RulePlan(ProxysqlSyncSpec spec, List<String> splitUsers) {
  /** Groups have bounded repetitions, because each one takes stack in ProxySQL. */
  private static final String START = "^\\s*(?:/\\*[^*!]*\\*/\\s*){0,4}";

  private static final String SINGLE_STATEMENT = "\\b[^;]*;?\\s*$";

  /**
   * The keywords and the common built-in functions that precede a parenthesis, and write nothing.
   */
  private static final String HARMLESS =
      "SELECT|DISTINCT|FROM|JOIN|ON|USING|WHERE|AND|OR|NOT|IN|EXISTS|ANY|ALL|AS|BY|HAVING|UNION|OVER|WHEN|THEN|ELSE"
          + "|COUNT|SUM|MIN|MAX|AVG|GROUP_CONCAT|CAST|COALESCE|IF|IFNULL|NULLIF|CONCAT|LOWER|UPPER|LENGTH|ROUND|NOW|DATE";

  /** Any other call may be of a stored function, as is each with a qualified or quoted name. */
  private static final String CALL =
      "(?:(?<![\\w$])(?!(?:%s)\\s*\\()[\\w$]+|[.`\"]\\s*\\w*|[^ -~\\s]\\w*|\\*/)\\s*\\("
          .formatted(HARMLESS);

  /** Statements that are harmless to repeat on another server. */
  static final String REPEATABLE =
      START + "(?:SELECT|SHOW)(?![^;]*" + CALL + ")" + SINGLE_STATEMENT;

  /** Drivers read system variables when they connect, which would pin each session to a server. */
  static final String SYSTEM_VARIABLES = START + "SELECT\\s+(?:@@[^@;]*){1,50};?\\s*$";

  static final String REPLICA_READ =
      START
          + "SELECT(?![^;]*\\b(?:FOR\\s+(?:UPDATE|SHARE)|LOCK\\s+IN|INTO|SQL_CALC_FOUND_ROWS|(?:\\w+_LOCKS?|LAST_INSERT_ID|FOUND_ROWS|ROW_COUNT)(?=\\s*\\())\\b)"
          + SINGLE_STATEMENT;

  static final String BEGIN = START + "(?:BEGIN|START\\s+TRANSACTION)" + SINGLE_STATEMENT;

  /**
   * ProxySQL answers the bare SELECT itself, but not its prepared form, and a rule can't tell them
   * apart.
   */
  static final String NEEDS_INSERT_ID =
      "LAST_INSERT_ID\\s*\\(\\s*\\)|@@(?:SESSION\\.)?(?:IDENTITY|LAST_INSERT_ID)";

  /** Each retry may meet another dead connection from the pool. */
  private static final int BEGIN_RETRIES = 100;

  /** A read may be what has crashed the server. */
  private static final int READ_RETRIES = 3;

  boolean isCurrent(Map<String, String> comments) {
    var wanted = new HashMap<String, String>();
    rows()
        .forEach(row ->
            wanted.put(String.valueOf(row.get("rule_id")), String.valueOf(row.get("comment"))));
    return wanted.equals(comments);
  }

  List<String> statements(Map<String, String> comments) {
    return isCurrent(comments)
        ? List.of()
        : Stream.concat(
                Stream.of("DELETE FROM mysql_query_rules WHERE comment LIKE 'upm:%'"),
                rows().stream().map(RulePlan::insert))
            .toList();
  }

  private static String insert(Map<String, Object> row) {
    return "INSERT INTO mysql_query_rules (%s) VALUES (%s)"
        .formatted(
            String.join(", ", row.keySet()),
            row.values().stream()
                .map(value -> value instanceof String text ? AdminSql.text(text) : value.toString())
                .collect(Collectors.joining(", ")));
  }

  private List<Map<String, Object>> rows() {
    var rules = new ArrayList<Map<String, Object>>();
    rules.add(Map.of("match_pattern", REPEATABLE, "retries", READ_RETRIES));
    rules.add(Map.of("match_pattern", BEGIN, "retries", BEGIN_RETRIES));
    rules.add(Map.of("match_pattern", SYSTEM_VARIABLES, "multiplex", 2));
    if (spec.routing().readWriteSplit()) {
      splitUsers.forEach(user ->
          rules.add(
              Map.of(
                  "username",
                  user,
                  "match_pattern",
                  REPLICA_READ,
                  "match_digest",
                  "^[^@]*$",
                  "destination_hostgroup",
                  spec.routing().readerHostgroup())));
    }
    spec.queryRules().forEach(rule -> rules.add(columns(rule)));
    rules.add(
        Map.of(
            "match_pattern",
            NEEDS_INSERT_ID,
            "active",
            0,
            "error_msg",
            "LAST_INSERT_ID() is unavailable during a switchover. Use the ID that the INSERT returned."));
    for (int at = 0; at < rules.size(); at++) {
      var row = new TreeMap<>(rules.get(at));
      row.putIfAbsent("active", 1);
      row.put("rule_id", AdminSql.DRAIN_RULE + at + 1 - rules.size());
      row.put("comment", "upm:" + UserTable.digest(row));
      rules.set(at, row);
    }
    return rules;
  }

  private static Map<String, Object> columns(ProxysqlSyncSpec.QueryRule rule) {
    var columns = new HashMap<String, Object>();
    Map.<String, Optional<?>>of(
            "username",
            rule.username(),
            "schemaname",
            rule.schemaname(),
            "match_digest",
            rule.matchDigest(),
            "match_pattern",
            rule.matchPattern(),
            "replace_pattern",
            rule.replacePattern(),
            "destination_hostgroup",
            rule.destinationHostgroup(),
            "cache_ttl",
            rule.cacheTtl(),
            "timeout",
            rule.timeout(),
            "retries",
            rule.retries(),
            "error_msg",
            rule.errorMsg())
        .forEach((column, value) -> value.ifPresent(given -> columns.put(column, given)));
    return columns;
  }
}
