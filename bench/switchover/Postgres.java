import io.upm.plugin.postgresql.replication.LastWal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;

/** PostgreSQL behind one PgBouncer. */
final class Postgres extends Database {
  private final String proxy = addressOf("orders-proxy-0");
  private final Client.Login application =
      new Client.Login(
          Client.Engine.PGBOUNCER, "app" + System.nanoTime(), UUID.randomUUID().toString());
  private final Client.Login console =
      new Client.Login(
          Client.Engine.PGBOUNCER_CONSOLE,
          "pgbouncer_admin",
          secret("orders-proxy-secret", "pgbouncer_admin"));

  Postgres(String namespace) throws Exception {
    super(namespace, Client.Engine.POSTGRESQL, "postgresreplication", "primary", "standby");
  }

  @Override
  void createTables() throws Exception {
    query(
        primary(),
        """
        DROP TABLE IF EXISTS numbered, wide, locked;
        CREATE TABLE numbered (id bigint PRIMARY KEY); CREATE TABLE locked ();
        CREATE TABLE wide (n int, filler char(500)) WITH (fillfactor = 10, autovacuum_enabled = off);
        CREATE ROLE %s LOGIN PASSWORD '%s'; GRANT ALL ON numbered TO %1$s;
        CREATE EXTENSION IF NOT EXISTS pg_buffercache
        """
            .formatted(application.user(), application.password()));
  }

  /** Each row has a page of its own, so little WAL dirties many buffers. */
  @Override
  int dirtyBuffers(int primary) throws Exception {
    query(primary, "CHECKPOINT");
    query(primary, "INSERT INTO wide SELECT n, '' FROM generate_series(1, 64000) n");
    String megabytes = "SELECT count(*) * 8192 / 1000000 FROM pg_buffercache WHERE isdirty";
    return Integer.parseInt(query(primary, megabytes).getFirst());
  }

  @Override
  void cleanBuffers(int primary) throws Exception {
    query(primary, "TRUNCATE wide");
  }

  /** A lock keeps it running until the session ends. */
  @Override
  String startDump(Connection session, int unit) throws Exception {
    run(session, "BEGIN", "LOCK TABLE locked");
    String backup = createBackup("postgresql", "postgres", unit);
    String waiting = "SELECT pid FROM pg_locks WHERE NOT granted";
    await("the dump", 100, () -> !Client.query(session, waiting).isEmpty());
    return backup;
  }

  @Override
  Optional<Client> clientOfProxy() {
    return Optional.of(new Client(application, List.of(proxy), 60));
  }

  @Override
  Floor prepareFloor(int from, int to, int other) throws Exception {
    return new PostgresFloor(from, to, other);
  }

  /** The agents would restart the old primary and resume the pooler, so both are frozen. */
  private final class PostgresFloor implements Floor {
    private final int from;
    private final int to;
    private final ProcessHandle postmaster;
    private final List<ProcessHandle> agents;
    private final Connection pooler = console.connect(proxy, 30);
    private final Connection successor;
    private final Connection follower;
    private final Process shell = new ProcessBuilder("sh").start();

    /** All that can be written beforehand is, so that only the reloads remain. */
    PostgresFloor(int from, int to, int other) throws Exception {
      this.from = from;
      this.to = to;
      postmaster = upm.postmaster(hosts.get(from));
      agents = List.of(agentOf(hosts.get(from)), agentOf(proxy));
      successor = connect(to);
      follower = connect(other);
      String conninfo = Client.query(follower, "SHOW primary_conninfo").getFirst();
      run(
          follower,
          "ALTER SYSTEM SET primary_conninfo = $$%s$$".formatted(retarget(conninfo)));
      run(
          successor,
          "ALTER SYSTEM SET primary_conninfo = ''",
          "ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (upm_orders_%d,upm_orders_%d)'"
              .formatted(Math.min(from, other), Math.max(from, other)));
      query(
          from,
          "SELECT pg_switch_wal()"
              + " WHERE (pg_walfile_name_offset(pg_current_wal_lsn())).file_offset > 2000000");
      query(from, "CHECKPOINT");
      signal("STOP", agents);
      Path ini = Path.of("/proc/" + agents.getLast().pid() + "/root", configurationFile());
      Files.writeString(ini, retarget(Files.readString(ini)));
    }

    @Override
    public void switchOver() throws Exception {
      run(pooler, "PAUSE");
      signal("INT", List.of(postmaster));
      run(pooler, "RELOAD");
      var redirection = new FutureTask<>(() -> reloadAfterLastWal(follower));
      Thread.startVirtualThread(redirection);
      reloadAfterLastWal(successor);
      // pg_promote(true) polls only every 100 ms.
      run(successor, "SELECT pg_promote(false)");
      awaitTrue(successor, "SELECT NOT pg_is_in_recovery()");
      run(pooler, "RESUME");
      redirection.get();
    }

    @Override
    public void close() throws Exception {
      try (pooler;
          successor;
          follower) {
        String status = "--patch={\"status\": {\"source\": \"orders-%d\"}}".formatted(to);
        upm.kubectl("patch", topology, "--subresource=status", "--type=merge", status);
        prefer(to);
      } finally {
        signal("CONT", agents);
        shell.outputWriter().close();
      }
      // The agent takes the shutdown for a crash. An action ends its growing backoff.
      String restart = "type: postgresql, action: restart-as-standby, stopEngine: true";
      String call = create("GrpcCall", restart + ", targetUnit: orders-" + from);
      upm.kubectl("wait", call, "--for=jsonpath={.status.phase}=Succeeded");
    }

    private List<String> reloadAfterLastWal(Connection standby) throws Exception {
      awaitTrue(standby, LastWal.IS_RECEIVED);
      return Client.query(standby, "SELECT pg_reload_conf()");
    }

    private void awaitTrue(Connection session, String sql) throws Exception {
      await(sql, 2, () -> Client.query(session, sql).contains("t"));
    }

    private String retarget(String text) {
      return text.replace("host=orders-" + from, "host=orders-" + to);
    }

    private String configurationFile() throws Exception {
      try (var statement = pooler.createStatement();
          var rows = statement.executeQuery("SHOW CONFIG")) {
        do {
          rows.next();
        } while (!rows.getString(1).equals("conffile"));
        return rows.getString(2);
      }
    }

    private ProcessHandle agentOf(String host) throws Exception {
      return upm.processesOf(host)
          .filter(process -> Cluster.Upm.read(process, "comm").strip().equals("java"))
          .findAny()
          .orElseThrow();
    }

    /** The shell runs already, so no process has to start while clients wait. */
    private void signal(String name, List<ProcessHandle> processes) throws Exception {
      for (ProcessHandle process : processes) {
        shell.outputWriter().append("kill -%s %d; echo\n".formatted(name, process.pid())).flush();
        shell.inputReader().readLine();
      }
    }
  }
}
