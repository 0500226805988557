package io.upm.records.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these logs, the text between « and » must be hidden, and all other text must stay. */
class LogLiteralsTest {
  private static final String SESSION = "2026-11-22 20:15:04.120 UTC [512] shop@shop ";

  @Test
  void postgresErrorsKeepTheirCauseAndNames() {
    assertMasked(
        SESSION,
        """
        @ERROR:  duplicate key value violates unique constraint "cards_pkey"
        @DETAIL:  Key (number)=«(4711) already exists.»
        @STATEMENT:  INSERT INTO "Cards" (number) VALUES («'47' || '11')»
        @ERROR:  invalid input syntax for type integer: «"a"4711"» at character 8
        @ERROR:  22P02: invalid input value for enum mood: «"4711"»
        @ERROR:  syntax error at or near «"Brien"» at character 27
        @STATEMENT:  SELECT * FROM t WHERE a = «'O'Brien secret
        \tsecond line'»
        @ERROR:  value «"99999999999"» is out of range for type integer at character 32
        @ERROR:  null value in column "b" of relation "t" violates not-null constraint
        @DETAIL:  Failing row contains «(4711, null).»
        @CONTEXT:  COPY t, line 1, column a: «"4711"»
        @ERROR:  relation "missing" does not exist at character 13
        @STATEMENT:  SELECT a1, b FROM missing
        \tWHERE a = $1 AND b = «$x$4711$x$»
        @ERROR:  invalid input syntax for type json
        @DETAIL:  Token «"secret" is invalid.»
        @CONTEXT:  JSON data, line 1: «{"a": secret...»
        @FATAL:  password authentication failed for user "shop"
        @PANIC:  could not write to file "pg_wal/xlogtemp.71": No space left on device
        @LOG:  server process (PID 77) was terminated by signal 9: Killed
        @DETAIL:  Failed process was running: SELECT «4711»
        postgres: could not access the directory: No such file or directory
        """);
  }

  @Test
  void aFailedMysqlEventKeepsItsCause() {
    assertMasked(
        "2026-11-22T20:15:04.120000Z 9 [ERROR] [MY-010045] [Server] Event Scheduler: [app@%][shop.purge] ",
        """
        @Table 'shop.gone' doesn't exist
        @Duplicate entry «'4711' for key 'cards.PRIMARY'»
        @Data too long for column 'number' at row 1
        @Lock wait timeout exceeded; try restarting transaction
        @PROCEDURE shop.clean does not exist
        @«Table 4711 is taken»
        """);
  }

  @Test
  void postgresMessagesWithoutAValueAreShown() {
    assertMasked(
        SESSION,
        """
        @WARNING:  "archive_mode" enabled, yet archiving is not configured
        @DETAIL:  "archive_command" is not set.
        @WARNING:  archive_mode enabled, yet archiving is not configured
        @WARNING:  specified neither "primary_conninfo" nor "restore_command"
        @ERROR:  LIMIT must not be negative
        @ERROR:  2201X: OFFSET must not be negative
        @ERROR:  subquery must return only one column at character 8
        @ERROR:  «LIMIT must not be negative for card 4711»
        """);
    assertThat(mask(SESSION + "ERROR:  case not found\n\tcard 4711")).doesNotContain("4711");
  }

  @Test
  void elasticsearchKeepsWhyAHandshakeFailed() {
    assertMasked(
        "[2026-11-22T20:15:04,120]",
        """
        @[WARN][TcpTransport] [a-0] exception caught on transport layer, closing connection
        io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: (certificate_required) Empty client certificate chain
        Caused by: javax.net.ssl.SSLHandshakeException: Received fatal alert: bad_certificate
        Caused by: sun.security.validator.ValidatorException: PKIX path validation failed: no trust anchor
        io.netty.handler.codec.DecoderException: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: «474554202f»
        """);
  }

  @Test
  void postgresStatementsEndAtTheirFirstValue() {
    assertMasked(
        SESSION,
        """
        @STATEMENT:  ALTER ROLE app «PASWORD secret»
        @STATEMENT:  create user "app" «password "secret"»
        @STATEMENT:  SET app.tenant = «acme»
        @STATEMENT:  UPDATE t SET a = b WHERE c = «E'\\'4711'»
        @LOG:  duration: 1502.1 ms  statement: SELECT pg_sleep(«1.5)»
        @LOG:  duration: 2.1 ms  execute S_1: SELECT a FROM t WHERE id = $1
        @DETAIL:  Parameters: «$1 = '4711'»
        @LOG:  duration: 2.1 ms  plan:
        @LOG:  AUDIT: SESSION,1,1,DDL,CREATE TABLE,TABLE,public.t,CREATE TABLE t (a int DEFAULT «4711),<not logged>»
        @CONTEXT:  «unnamed portal parameter $1 = '4711'»
        """);
    assertThat(mask(SESSION + "STATEMENT:  /* user 4711 */ SELECT a -- for 4711"))
        .isEqualTo(SESSION + "STATEMENT:  /* <redacted> */ SELECT a /* <redacted> */");
  }

  @Test
  void postgresLockReportsKeepTheirProcesses() {
    assertMasked(
        SESSION,
        """
        @LOG:  process 71 still waiting for ShareLock on transaction 750 after 1000.1 ms
        @DETAIL:  Process holding the lock: 72. Wait queue: 71.
        @ERROR:  deadlock detected
        @DETAIL:  Process 71 waits for ShareLock on transaction 750; blocked by process 72.
        \tProcess 72 waits for ShareLock on transaction 751; blocked by process 71.
        \tProcess 71: UPDATE t SET a = «4711»
        \tProcess 72: DELETE FROM t WHERE a = «'4711'»
        @HINT:  See server log for query details.
        @CONTEXT:  while updating tuple (0,1) in relation "t"
        \tSQL statement "UPDATE t SET a = «4711"»
        \tPL/pgSQL function pay(integer) line 3 at SQL statement
        """);
  }

  @Test
  void whatAFunctionRaisesIsHidden() {
    assertMasked(
        "shop 10.0.0.1 ",
        """
        @ERROR:  «could not charge alice»
        @DETAIL:  «She has no credit.»
        @CONTEXT:  PL/pgSQL function inline_code_block line 1 at RAISE
        @LOG:  «customer 4711 has paid»
        @WARNING:  «FATAL:  4711»
        """);
  }

  @Test
  void mysqlErrorsKeepTheirPositionAndCode() {
    assertMasked(
        "2026-11-22T20:15:04.120000Z 9 ",
        """
        @[System] [MY-010931] [Server] mysqld: ready for connections. Version: '8.4.2'  socket: '/run/upm/mysql.sock'  port: 3306
        @[ERROR] [MY-000067] [Server] unknown variable 'foo=1'.
        @[ERROR] [MY-010584] [Repl] Replica I/O for channel '': Error connecting to source 'repl@a-0.a:3306'. Access denied for user 'repl'@'10.0.0.1' (using password: YES)
        @[ERROR] [MY-010584] [Repl] Replica SQL for channel '': Worker 1 failed executing transaction 'a-b:5' at source log binlog.000002, end_log_pos 9; Could not execute Write_rows event on table shop.t; Duplicate entry «'s 4711' for key 't.PRIMARY'», Error_code: MY-001062
        @[Warning] [MY-010908] [Server] Unsafe statement written to the binary log. Statement: delete from t limit «4711»
        @[System] [MY-011503] [Repl] Plugin group_replication reported: 'Group membership changed to a-0:3306 on view 1:2.'
        @[Note] [MY-012469] [InnoDB] *** (1) TRANSACTION:
        TRANSACTION 1810, ACTIVE 5 sec starting index read
        MySQL thread id 8, OS thread handle 1397, query id 25 localhost root updating
        /* <redacted> */ update t set a = «4711
         0: len 4; hex 80001267; asc    g;;»
        @[Note] [MY-012469] [InnoDB] Record lock, heap no 2 0: len 4; hex «80001267; asc 4711;;»
        2026-11-22T20:15:04Z UTC - mysqld got signal 11 ;
        Query (7f3a2c00): (select «4711)»
        """);
  }

  @Test
  void mysqlQueryLogsKeepTheirHeaders() {
    assertMasked(
        "2026-11-22T20:15:04.120000Z",
        """
        # Time: @
        # User@Host: shop[shop] @  [10.0.0.1]  Id:    12
        # Query_time: 1.500301  Lock_time: 0.000002 Rows_sent: 1  Rows_examined: 1
        use shop;
        SET insert_id=7,timestamp=1795378504;
        INSERT INTO `t` VALUES («"a
        2026-11-22 20:15:04 a stored log line");»
        @\t   12 Connect\tshop@10.0.0.1 on shop using SSL/TLS
        @\t   12 Query\tSELECT a FROM t WHERE b = «x'4711'»
        """);
  }

  @Test
  void proxiesShowNoValuesOfTheErrorsThatTheyPassOn() {
    assertMasked(
        "2026-11-22 20:15:04",
        """
        @ MySQL_Session.cpp:41:handler(): [WARNING] Error during query on (1,a,3306,9): 1062, Duplicate entry «'4711' for key 'PRIMARY'»
        @ MySQL_Session.cpp:41:handler(): [WARNING] Error during query on (1,a,3306,9): 1644, «no credit for alice»
        @ MySQL_Session.cpp:62:handler(): [WARNING] Unable to parse unknown SET query: set @a = «4711»
        @.120 UTC [7] WARNING C-0x55: shop/shop@10.0.0.1:5 pooler error: invalid value for parameter «"TimeZone": "4711"»
        @.120 UTC [7] WARNING TLS handshake error: certificate verify failed
        @ routing INFO [7f3a] [routing:rw] started: listening on 0.0.0.0:6446
        """);
  }

  @Test
  void redisCrashReportsKeepTheCommandButNoArguments() {
    assertMasked(
        "47:M 29 Dec 2026 02:18:40.827 ",
        """
        @* MASTER MODE enabled (user request from 'id=6 addr=10.0.0.2:36 name= cmd=replicaof')
        @# Can't open the append-only file: Permission denied
        @# == CRITICAL == This replica is sending an error to its master: «'ERR 4711' after processing the command 'eval'»
        @# Redis 8.8.0 crashed by signal: 11, si_code: 1
        ------ REGISTERS ------
        RAX:«0000000000004711 RBX:0000000000000000
        RCX:0000000000004711»
        @# (00007ffd2c0) -> «0000000000004711»
        ------ CURRENT CLIENT INFO ------
        argc: '3'
        argv[0]: '"set"'
        argv[1]: «'"4711"'»
        @# key «'4711' found in DB containing the following object:»
        *** FATAL CONFIG FILE ERROR (Redis 8.8.0) ***
        >>> 'maxmemory much'
        >>> 'masterauth «a secret'»
        """);
  }

  @Test
  void javaServersKeepTheirExceptionsAndStackFrames() {
    assertMasked(
        "2026-12-29T02:17:21,220 ",
        """
        @INFO  LogManager - Created log for partition clicks-0 with properties {cleanup.policy="compact"}
        \tssl.key.password = [hidden]
        @ERROR KafkaApis - Unexpected error handling request AlterConfigsRequestData(«resources=[4711])»
        java.io.IOException: No space left on device
        \tat java.base/sun.nio.ch.FileDispatcherImpl.write0(Native Method)
        @ERROR PrepRequestProcessor - Dumping request buffer for request type create: «0x4711»
        @INFO  Slf4jAuditLogger - user=admin operation=setAcl znode=/a acl=«digest:a:4711:cdrwa»
        """);
  }

  @Test
  void elasticsearchKeepsFieldsButNoDocuments() {
    assertMasked(
        "[2026-11-22T20:15:04,120]",
        """
        @[INFO][AllocationService] [a-0] current.health="GREEN" reason="shards started [[orders][0]]"
        @[WARN][query] [a-0] [orders][0] took[2ms], source«[{"term":4711}]»
        @[WARN][index] [a-0] [orders/x] took[2ms], id«[4711], routing[], source[{}]»
        @[WARN][index] [a-0] elasticsearch.slowlog.id=«"4711" elasticsearch.slowlog.source="{\\"a\\":4711}"» elasticsearch.slowlog.took="3.7ms"
        @[WARN][query] [a-0] elasticsearch.slowlog.message="[orders][0]" elasticsearch.slowlog.source=«"{\\"a\\":4711}"»
        @[INFO][TransportService] [a-0] bound_addresses {[::]:9300}
        @[DEBUG][TransportShardBulkAction] [a-0] failed to execute bulk item (index) index «{[orders][4711], source[{}]}»
        @[WARN][suppressed] [a-0] path: /orders/_doc«/4711, params: {id=4711}», status: 500
        org.elasticsearch.index.mapper.DocumentParsingException: [1:15] failed to parse field [age] of type [long] in document with id «'4711'. Preview of field's value: 'a
        second line'»
        \tat org.elasticsearch.index.mapper.FieldMapper.parse(FieldMapper.java:236) ~[elasticsearch-9.5.3.jar:?]
        Caused by: java.lang.IllegalArgumentException: For input string: «"4711"»
        \t... 12 more
        Caused by: java.nio.file.FileSystemException: /data/indices/0: No space left on device
        """);
  }

  @Test
  void linesOfAnUnknownFormatAreUnchanged() {
    assertMasked("", "{\"level\":\"info\",\"msg\":\"it's up\"}\nError: 'x' is unknown\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a.", "'", "\"a\" ", " ", "user ", "/* ", "SET ", "Exception", "["})
  @Timeout(30)
  void longLinesOverflowNoStack(String part) {
    for (String header :
        List.of(
            SESSION + "STATEMENT:  ",
            SESSION + "FATAL:  ",
            SESSION + "ERROR:  ",
            "2026-11-22 20:15:04 ",
            "[2026-11-22T20:15:04,120][WARN] ",
            "[2026-11-22T20:15:04,120][WARN] Exception: ")) {
      assertThat(mask(header + part.repeat(16_384 / part.length()))).startsWith(header);
    }
  }

  /** An at sign at the start or end of a line stands for the prefix. */
  private static void assertMasked(String prefix, String template) {
    String log = template.replaceAll("(?m)^@|@$", prefix).stripTrailing();
    assertThat(mask(log.replaceAll("[«»]", "")))
        .isEqualTo(log.replaceAll("«[^»]*»", LogLiterals.MASK));
  }

  private static String mask(String log) {
    var literals = new LogLiterals();
    return log.lines()
        .flatMap(line -> literals.mask(line).stream())
        .collect(Collectors.joining("\n"));
  }
}
