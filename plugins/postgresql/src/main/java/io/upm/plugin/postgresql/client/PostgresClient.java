package io.upm.plugin.postgresql.client;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * Builds the commands of all client programs that log in to a user's database. They get the search
 * path of a {@link PostgresSession}, whatever the database's owner has set.
 */
public final class PostgresClient {
  private final Instance instance;
  private final String user;
  private final Path passfile;
  private final String options;
  private final String host;

  private PostgresClient(Instance instance, String user, Path passfile, String options) {
    this(instance, PostgresLayout.of(instance).sockets().toString(), user, passfile, options);
  }

  private PostgresClient(
      Instance instance, String host, String user, Path passfile, String options) {
    this.host = host;
    this.instance = instance;
    this.user = user;
    this.passfile = passfile;
    this.options = options;
  }

  /** Logs in as the superuser. Triggers don't fire, because their functions may belong to users. */
  public static PostgresClient superuser(ActionContext context) {
    Instance instance = context.instance();
    return new PostgresClient(
        instance,
        instance.user(PostgresEngine.ADMIN),
        Passfile.write(instance, context.accounts()),
        " -c session_replication_role=replica -c temp_file_limit=-1"
            + (PostgresEngine.majorVersion(instance) >= 17
                ? " -c event_triggers=off -c transaction_timeout=0"
                : ""));
  }

  /** Logs in to the server of another Pod of the set, which may have another major version. */
  public static PostgresClient atPeer(Instance instance, Accounts accounts, PostgresLogin login) {
    return new PostgresClient(
        instance, login.host(), login.user(), Passfile.write(instance, accounts), "");
  }

  /** Logs in as a role whose password is in that file. */
  public static PostgresClient of(Instance instance, String user, Path passfile) {
    return new PostgresClient(instance, user, passfile, "");
  }

  /** Returns the same login, for which triggers fire. */
  public PostgresClient withTriggers() {
    return of(instance, user, passfile);
  }

  /**
   * Returns a psql that prints only values, and stops at the first error without quoting any data.
   */
  public ProcessSpec psql(String database, String... furtherArguments) {
    var arguments =
        new ArrayList<>(
            List.of(
                "--no-psqlrc",
                "--quiet",
                "--no-align",
                "--tuples-only",
                "--set=ON_ERROR_STOP=1",
                "--set=VERBOSITY=terse"));
    arguments.addAll(List.of(furtherArguments));
    return spec("psql", database, arguments);
  }

  /**
   * Passes names in environment variables, which take them literally. An argument might be parsed
   * as a connection string.
   */
  public ProcessSpec spec(String program, String database, List<String> arguments) {
    ProcessSpec spec = PostgresPrograms.of(instance).spec(program, arguments);
    var environment = new HashMap<>(spec.environment());
    environment.put("PGHOST", host);
    environment.put("PGPORT", String.valueOf(PostgresEngine.port(instance)));
    environment.put("PGUSER", user);
    environment.put("PGDATABASE", database);
    environment.put("PGPASSFILE", passfile.toString());
    environment.put("PGOPTIONS", PostgresSession.OPTIONS + " -c role=none" + options);
    return new ProcessSpec(spec.command(), environment, spec.directory());
  }
}
