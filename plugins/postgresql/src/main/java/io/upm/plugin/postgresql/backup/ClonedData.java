package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.MaskScript;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.engine.PrivatePostgres;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ClonedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Cuts a clone's restored data off from other servers, and masks them. */
record ClonedData(Path data, Path staging, ActionContext context) {
  /**
   * A wrapper without options would connect to the clone itself, so those of libpq get a socket
   * that doesn't exist.
   */
  private static final List<String> ISOLATION =
      List.of(
          "UPDATE pg_user_mapping SET umoptions = NULL",
          "UPDATE pg_foreign_server s SET srvoptions = CASE WHEN fdwvalidator::regproc::text ~ '(postgres|dblink)_fdw_validator$'"
              + " THEN '{host=/a-clone-has-no-foreign-servers}'::text[] END FROM pg_foreign_data_wrapper w WHERE w.oid = srvfdw");

  private static final String DETACH_SUBSCRIPTIONS =
      "UPDATE pg_subscription SET subconninfo = 'host=/a-clone-has-no-publishers', subslotname = NULL";

  private static final String DATABASES =
      "COPY (SELECT encode(namesend(datname), 'hex') FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY datname) TO %s";

  /** Does nothing unless the instance is a clone. */
  void prepare(Optional<MaskScript> mask) throws IOException {
    if (!ClonedServer.isClone(context.instance())) {
      return;
    }
    Path listed = staging.resolve("databases");
    RestoredData.runSingleUser(
        data,
        PostgresLogin.MAINTENANCE,
        List.of(DETACH_SUBSCRIPTIONS, DATABASES.formatted(Quoted.literal(listed.toString()))),
        context);
    for (String database : RestoredData.readHexLines(listed)) {
      RestoredData.runSingleUser(data, database, ISOLATION, context);
    }
    if (mask.isPresent()) {
      try (var server = new PrivatePostgres(context.instance(), context.processes(), data)) {
        new PostgresMasking(server, data, staging, context).run(mask.get());
      }
    }
  }
}
