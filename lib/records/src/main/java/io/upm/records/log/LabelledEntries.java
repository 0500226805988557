package io.upm.records.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks PostgreSQL's entries, which have a label such as {@code ERROR:} after a configurable
 * prefix. A user's function can raise any text, with unquoted values. So only messages that begin
 * like one of the server's own are shown. Not thread-safe.
 */
final class LabelledEntries {
  static final Pattern LABEL =
      Pattern.compile(
          "\\b(DEBUG|INFO|NOTICE|WARNING|ERROR|LOG|FATAL|PANIC|DETAIL|HINT|CONTEXT|QUERY|STATEMENT|LOCATION):  ");

  /** Precedes a message with {@code log_error_verbosity = verbose}. */
  private static final Pattern SQL_STATE =
      Pattern.compile("[0-9A-Z]{2}\\d\\w\\w: |\\d\\d[A-Z]\\d\\d: ");

  /** Messages that have names, numbers of the server, and values only in quotes. */
  private static final Pattern KNOWN_MESSAGE =
      anyOf(
          """
          starting \\w+ \\d.+, compiled by |listening on (?:IPv|Unix)|database system (?:is|was|shutdown)|shutting down$|aborting (?:any active transactions|startup)
          received (?:SIGHUP|promote request|replication command|\\w+ shutdown request)|(?:checkpoint|restartpoint) (?:starting|complete):|checkpoints are occurring
          entering standby mode|redo (?:starts at|done at|in progress|is not required)|consistent recovery state|recovery (?:restart point|stopping|has paused|still waiting|finished waiting)
          archive (?:recovery complete|command )|(?:starting|completed) (?:backup|archive|point-in-time) recovery|last completed transaction was|pausing at the end of recovery
          (?:started|restarted) (?:streaming WAL|WAL streaming)|waiting for WAL|replication terminated by primary|(?:selected new|new target|requested|highest) timeline|fetching timeline history
          restored log file "|archiving write-ahead log file|invalid (?:record length|magic number|resource manager|page in block|checkpoint record|primary checkpoint|memory alloc)
          unexpected (?:pageaddr|timeline ID|EOF on)|record with incorrect prev-link|incorrect resource manager|page verification failed|requested (?:WAL segment|starting point)
          [\\w "]{1,60} [(]PID \\d+[)] (?:was terminated|exited)|terminating (?:any other active|connection|walsender|walreceiver|background worker|logical replication|process \\d)
          all server processes terminated|abnormal database system shutdown|shutting down due to|issuing SIGKILL|syncing data directory|configuration file "|parameter "
          base backup |starting standby mode|recovery (?:required|complete)|WAL (?:file|ends before|was generated)|hot standby is not|out of logical replication|all replication slots are
          oldest xmin is far|cutoff for (?:removing|freezing)|database is not accepting|autovacuum worker took|using stale statistics|number of requested standby|too many connections for|no pg_hba|setting an MD5
          standby "|invalidating obsolete replication slot|(?:starting|exported) logical decoding|logical (?:decoding found|replication \\w+)|conflict detected on relation|recovered replication state
          connection (?:received|authorized|authenticated|ready|to client lost)|replication connection authorized|disconnection: session time|(?:incomplete|invalid length of) startup packet|SSL error
          duration: [\\d.]+ ms$|process \\d+ (?:still waiting for|acquired|avoided deadlock|detected deadlock)|deadlock detected$|temporary file: path|automatic (?:aggressive )?(?:vacuum|analyze) |skipping (?:vacuum of|analyze of|")
          canceling (?:statement due|autovacuum|authentication|wait for|the wait for)|out of (?:shared )?memory$|stack depth limit|temporary file size exceeds|database "[^"]+" (?:has a collation|must be vacuumed)
          could not (?:open|read|write|extend|fsync|stat|access|remove|rename|create|truncate|load|resize|map|bind|fork) (?:to |from |blocks? [\\d.]+ (?:in|of) |status of )?(?:\\w+ ){0,2}(?:file|directory|library|segment|socket|process|transaction \\d|address|unique index|relation with OID)
          could not (?:(?:receive|send) data|accept SSL|connect to the (?:primary|publisher)|start WAL streaming|serialize access|obtain lock on|determine data type of|identify an? \\w+ operator|translate host name)
          duplicate key value violates|conflicting key value violates|null value in column "|new row (?:for relation "|violates row-level)|(?:insert or update|update or delete) on table "|no partition of relation "
          (?:relation|column|constraint|index|table|view|sequence|schema|database|role|type|trigger|extension|tablespace|policy|cursor|portal|savepoint|publication|subscription|(?:replication|prepared|materialized) \\w+|column reference) "
          (?:column [\\w.]+|(?:function|procedure) [\\w.]+[(][\\w ,\\[\\]]*[)]) (?:does not exist|is not unique)|operator (?:does not exist|is not unique): |missing FROM-clause entry|invalid reference to FROM-clause
          permission denied (?:for (?:table|schema|database|sequence|function|view|relation)|to (?:create|alter|drop|set|grant|terminate))|must be (?:owner of|superuser|able to SET ROLE)|unrecognized (?:configuration parameter|role option) "
          syntax error at |unterminated (?:quoted|dollar-quoted|/\\* comment|CSV)|trailing junk after|invalid value for parameter "|malformed (?:array|record|range) literal|(?:missing data for|extra data after last expected) column
          value too long for type|(?:smallint|integer|bigint|timestamp|interval) out of range|numeric field overflow$|division by zero$|date/time field value out of range: "|value "|index row (?:size|requires)|nextval: reached
          current transaction is aborted|there is (?:no|already a) transaction in progress|there is no (?:unique|parameter [$])|cannot execute [A-Z ]+ (?:in a read-only|during recovery)|[A-Z ]+ (?:cannot run inside|can only be used in) (?:a )?transaction
          cannot (?:drop \\w+ [\\w."]+ because other|cast type|truncate a table|insert multiple commands|change return type)|more than one row returned|query (?:returned (?:no rows|more than one row)|has no destination)|cached plan must not
          INSERT has more |ON CONFLICT DO UPDATE |bind message supplies|argument of [A-Z]+ must be type|[A-Z]+ types [\\w ]+ cannot be matched|aggregate functions are not allowed
          """);

  /** Whole messages without a value. They are shown as they are, including their quotes. */
  private static final Pattern CONSTANT_MESSAGE =
      anyOf(
          """
          "?archive_mode"? enabled, yet archiving is not configured|"?archive_command"? is not set[.]|specified neither "?primary_conninfo"? nor "?restore_command"?
          (?:LIMIT|OFFSET) must not be negative|negative substring length not allowed|cannot take (?:square root of a negative number|logarithm of (?:zero|a negative number))|value out of range: (?:over|under)flow
          multiple (?:ORDER BY|LIMIT|OFFSET|WITH) clauses not allowed|each (?:UNION|INTERSECT|EXCEPT) query must have the same number of columns|VALUES lists must all be the same length
          subquery (?:must return only one column|has too (?:many|few) columns|in FROM must have an alias)|SELECT [*] with no tables specified is not valid|for SELECT DISTINCT, ORDER BY expressions must appear in select list
          SELECT DISTINCT ON expressions must match initial ORDER BY expressions|(?:aggregate|window) function calls cannot be nested|(?:window|set-returning) functions are not allowed in (?:WHERE|HAVING|GROUP BY|CASE)
          FOR (?:UPDATE|SHARE) (?:is not allowed with (?:aggregate functions|window functions|DISTINCT clause|GROUP BY clause)|cannot be applied to the nullable side of an outer join)|MERGE command cannot affect row a second time
          no schema has been selected to create in|no (?:function body|language) specified|cannot (?:drop the currently open database|alter type of a column used by a view or rule|determine type of empty array)
          cannot extract elements from (?:a scalar|an object)|cannot get array length of a (?:scalar|non-array)|unsupported Unicode escape sequence|argument list must have even number of elements
          invalid transaction termination|control reached end of (?:function|trigger procedure) without RETURN|structure of query does not match function result type|case not found
          SET TRANSACTION ISOLATION LEVEL must be called before any query|cannot set transaction read-write mode during recovery|cannot use serializable mode in a hot standby|prepared transactions are disabled
          recovery is (?:not )?in progress|cannot access temporary or unlogged relations during recovery|tuple concurrently (?:updated|deleted)|lastval is not yet defined in this session|SSL configuration was not reloaded
          """);

  private static final Pattern POSITION = Pattern.compile(" at character \\d{1,9}$");

  /** Messages that continue with a value, which may lack quotes. */
  private static final Pattern BEFORE_VALUE =
      anyOf(
          """
          invalid input (?:syntax|value) for (?:type|enum) [\\w ."]+(?:: |$)|invalid byte sequence for encoding "\\w+": |invalid regular expression: |duration: [\\d.]+ ms  plan:
          """);

  private static final Pattern BEFORE_STATEMENT =
      anyOf(
          """
          (?:duration: [\\d.]+ ms  )?(?:statement|(?:execute(?: fetch from)?|parse|bind) [\\w<>/]+): |AUDIT: \\w+,\\d+,\\d+,(?:[\\w .]*,){4}"?
          """);

  /** The lines of a deadlock report and of a call stack, which follow statements with values. */
  private static final Pattern BEFORE_INNER_STATEMENT =
      anyOf("Process \\d+: |SQL (?:statement|expression) \"");

  private static final Pattern KNOWN_CONTEXT =
      anyOf(
          """
          PL/pgSQL function [\\w.]+(?:[(][\\w ,.\\[\\]]*[)])? line \\d+ at [\\w ]+$|SQL function "\\w+" statement \\d+$|parallel worker$
          while [\\w ]+(?: [(]\\d+,\\d+[)])? (?:in|of) relation "[\\w.]+"$|automatic \\w+ of table "[\\w.]+"$|WAL redo at .+|processing remote data for replication origin .+
          """);

  private static final Pattern CONTEXT_BEFORE_VALUE =
      anyOf("COPY \\w+, line \\d+(?:, column \\w+)?(?:: |$)|JSON data, line \\d+: ");

  /** A detail or hint is shown only if the server wrote its message. */
  private boolean isServerMessage;

  private static Pattern anyOf(String lines) {
    return Pattern.compile(String.join("|", lines.lines().toList()));
  }

  /**
   * @param start the index after the label
   */
  MaskedText maskEntry(String line, String label, int start) {
    return switch (label) {
      case "STATEMENT", "QUERY" -> StatementSyntax.STANDARD.mask(line, start);
      case "CONTEXT" -> maskContext(line, start);
      case "LOCATION" -> new MaskedText(line, MessageSyntax.LABELLED);
      case "DETAIL", "HINT" ->
          isConstant(line, start)
              ? cutUnlessAtEnd(line, line.length())
              : (isServerMessage ? MessageSyntax.LABELLED : TextSyntax.HIDDEN).mask(line, start);
      // Functions can't raise these levels.
      case "FATAL", "PANIC" -> {
        isServerMessage = true;
        yield MessageSyntax.LABELLED.mask(line, start);
      }
      default -> maskMessage(line, start);
    };
  }

  /** Masks a further line of an entry, which the server begins with a tab. */
  MaskedText maskContinuation(String line, TextSyntax syntax) {
    return endOf(BEFORE_INNER_STATEMENT, line, 1) >= 0 || endOf(KNOWN_CONTEXT, line, 1) >= 0
        ? maskContext(line, 1)
        : syntax.mask(line, 0);
  }

  private MaskedText maskMessage(String line, int afterLabel) {
    int start = Math.max(afterLabel, endOf(SQL_STATE, line, afterLabel));
    isServerMessage = true;
    if (isConstant(line, start)) {
      return cutUnlessAtEnd(line, line.length());
    }
    int end = endOf(BEFORE_STATEMENT, line, start);
    if (end >= 0) {
      return StatementSyntax.STANDARD.mask(line, end);
    }
    end = endOf(BEFORE_VALUE, line, start);
    if (end >= 0) {
      return cutUnlessAtEnd(line, end);
    }
    isServerMessage = endOf(KNOWN_MESSAGE, line, start) >= 0;
    return isServerMessage
        ? MessageSyntax.LABELLED.mask(line, start)
        : MaskedText.cutAt(line, afterLabel);
  }

  private static boolean isConstant(String line, int start) {
    int end = endOf(CONSTANT_MESSAGE, line, start);
    return end == line.length() || (end >= 0 && endOf(POSITION, line, end) >= 0);
  }

  private static MaskedText maskContext(String line, int start) {
    int end = endOf(BEFORE_INNER_STATEMENT, line, start);
    if (end >= 0) {
      return StatementSyntax.STANDARD.mask(line, end);
    }
    end = Math.max(endOf(KNOWN_CONTEXT, line, start), endOf(CONTEXT_BEFORE_VALUE, line, start));
    return cutUnlessAtEnd(line, Math.max(start, end));
  }

  private static MaskedText cutUnlessAtEnd(String line, int index) {
    return index == line.length()
        ? new MaskedText(line, TextSyntax.HIDDEN)
        : MaskedText.cutAt(line, index);
  }

  /** Returns the end of a match that begins at {@code start}, or -1. */
  private static int endOf(Pattern pattern, String line, int start) {
    Matcher match = pattern.matcher(line).region(start, line.length());
    return match.lookingAt() ? match.end() : -1;
  }
}
