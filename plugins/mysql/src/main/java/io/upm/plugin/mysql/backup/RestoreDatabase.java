package io.upm.plugin.mysql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.MysqlRestoreRules;
import io.upm.plugin.mysql.backup.pitr.RestoredEvents;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.VerbatimSession;
import io.upm.plugin.mysql.client.WritableServer;
import io.upm.plugin.mysql.dump.DumpScope;
import io.upm.plugin.mysql.dump.LoadRules;
import io.upm.plugin.mysql.dump.SessionDefaults;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import io.upm.spi.instance.ProcessSpec;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup of one database into the running source, from where it replicates. It
 * overwrites nothing: the database must be absent or empty. To replace a database, restore it under
 * another name first.
 */
public final class RestoreDatabase implements AgentAction<RestoreDatabase.Parameters> {
  public static final String NAME = MysqlActions.RESTORE_DATABASE;

  private static final String CHARSET_NAME = "[a-z0-9_]{1,64}";

  /** Lists the objects that a restore would conflict with. */
  private static final String CONTENT =
      "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = ?"
          + " UNION ALL SELECT routine_name FROM information_schema.routines"
          + " WHERE routine_schema = ?"
          + " UNION ALL SELECT event_name FROM information_schema.events WHERE event_schema = ?";

  /**
   * The action's parameters.
   *
   * @param source the location of the backup
   * @param endpoint the URL of the object store
   * @param region the region of the bucket
   * @param targetDatabase the name of the restored database
   * @param trustOwners whether an old dump is loaded without a check
   */
  public record Parameters(
      @JsonPropertyDescription(
              "Location of the backup, as reported by logical-backup with the parameter"
                  + " database.")
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String source,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @FormField(advanced = true)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
          @Nullable String region,
      @JsonPropertyDescription(
              "Name of the database to restore into, which must be absent or empty."
                  + " Defaults to the original name.")
          @Nullable String targetDatabase,
      @JsonPropertyDescription(MysqlDumpLoad.TRUST_OWNERS) @FormField(advanced = true)
          @Nullable Boolean trustOwners) {
    public Parameters(
        String source,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String targetDatabase) {
      this(source, endpoint, region, targetDatabase, /* trustOwners= */ null);
    }
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, false, Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Restores the backup of one database into the running source. Overwrites nothing.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    var from =
        new SourceParameters(parameters.source(), parameters.endpoint(), parameters.region());
    FoundBackup source = FoundBackup.find(from, MysqlEngine.DESCRIPTOR, context);
    if (!ArchivedBackup.of(source).isPartial()) {
      throw source.refusal(
          "a %s with the parameter database of MySQL".formatted(LogicalBackup.NAME));
    }
    MysqlRestoreRules.checkNotOlder(source.manifest().version(), context.instance().version());
    Map<String, String> facts = source.manifest().position();
    String origin = facts.getOrDefault(DumpScope.DATABASE, "");
    String target = WantedEncoding.said(parameters.targetDatabase(), origin);
    if (!target.matches(Sql.DATABASE)) {
      throw Place.wrong("targetDatabase", target, Sql.DATABASE_WORDS);
    }
    if (!Boolean.TRUE.equals(parameters.trustOwners())) {
      FileWork.run("the dump can't be checked", () -> refuseTampering(source, context));
    }
    boolean created = WritableServer.use(context, server -> createIfAbsent(target, facts, server));
    String warnings;
    try {
      warnings = FileWork.get("the client can't be started", () -> load(source, target, context));
    } catch (PluginException e) {
      throw cleanUp(DatabaseRename.explain(e, origin, target), target, created, context);
    }
    List<String> disabledEvents =
        WritableServer.use(
            context,
            server -> {
              if (!target.equals(origin)) {
                return RestoredEvents.disable(target, server);
              }
              RestoredEvents.enable(target, DisabledEvents.fromPosition(facts), server);
              return List.of();
            });
    List<String> staleReferences =
        target.equals(origin)
            ? List.of()
            : WritableServer.use(
                context, server -> new DatabaseRename(origin, target, server).updateReferences());
    return new ActionResult(
        "backup %s is restored as database %s%s%s"
            .formatted(
                source.place(),
                target,
                resultNote(disabledEvents),
                resultNote(origin, staleReferences) + warnings),
        Map.of(DumpScope.DATABASE, target));
  }

  private static void refuseTampering(FoundBackup source, ActionContext context)
      throws IOException {
    MysqlLogin login = MysqlLogin.administrator(context.instance(), context.accounts());
    try (StagingFolder staging = StagingFolder.make(context.instance().layout().run(), "load-")) {
      new MysqlDumpLoad(source, staging.path())
          .refuseTampering(() -> VerbatimSession.open(login, "mysql"), context);
    }
  }

  private static String resultNote(List<String> disabledEvents) {
    return disabledEvents.isEmpty()
        ? ""
        : "; its events are disabled, because those of the original may be running: "
            + String.join(", ", disabledEvents);
  }

  private static String resultNote(String origin, List<String> staleReferences) {
    return staleReferences.isEmpty()
        ? ""
        : "; these objects still refer to database %s: %s"
            .formatted(origin, String.join(", ", staleReferences));
  }

  /** Creates the database unless it exists and is empty. Returns whether it was created. */
  private static boolean createIfAbsent(
      String target, Map<String, String> facts, MysqlSession server) throws SQLException {
    List<Map<String, String>> content = server.rows(CONTENT, target, target, target);
    if (!content.isEmpty()) {
      throw Place.wrong(
          "targetDatabase",
          target,
          ("the name of a database that is absent or empty; this one has %d tables,"
                      + " routines and")
                  .formatted(content.size())
              + " events");
    }
    boolean exists =
        !server
            .rows(
                "SELECT 1 AS found FROM information_schema.schemata WHERE schema_name = ?", target)
            .isEmpty();
    if (!exists) {
      server.run(
          "CREATE DATABASE %s CHARACTER SET %s COLLATE %s"
              .formatted(
                  Sql.quoted(target),
                  charsetOption(facts, DumpScope.CHARACTER_SET),
                  charsetOption(facts, DumpScope.COLLATION)));
    }
    return !exists;
  }

  private static String charsetOption(Map<String, String> facts, String name) {
    String value = facts.getOrDefault(name, "");
    if (!value.matches(CHARSET_NAME)) {
      throw PluginException.user(
          "spec.parameters.source: the manifest has the invalid %s \"%s\"".formatted(name, value));
    }
    return value;
  }

  /** Returns the warnings for the result. */
  private static String load(FoundBackup source, String target, ActionContext context)
      throws IOException {
    Path run = context.instance().layout().run();
    // Standard input carries the dump, so the options need a file. Its name is fixed, so that the
    // next attempt replaces what a killed agent left.
    Path options = run.resolve("restore-database.cnf");
    OwnerOnly.write(options, ClientOptions.of(context));
    var client = new ArrayList<>(List.of("mysql", "--defaults-file=" + options));
    client.addAll(MysqlClients.CLIENT_OPTIONS);
    client.addAll(
        List.of(
            "--init-command=" + LoadRules.initCommand(context.instance()), "--database=" + target));
    try (SessionDefaults defaults = SessionDefaults.forLoad(context);
        StagingFolder staging = StagingFolder.make(run, "load-")) {
      var load = new MysqlDumpLoad(source, staging.path());
      load.run(
          new ProcessSpec(client, Map.of(), run),
          () ->
              VerbatimSession.open(
                  MysqlLogin.administrator(context.instance(), context.accounts()), target),
          bytes -> context.progress(new ActionContext.Progress(bytes, source.bytes(), "loading")));
      return load.describeWarnings();
    } finally {
      Files.delete(options);
    }
  }

  /**
   * Drops a partly loaded database if this action created it. An existing one belongs to the user.
   */
  private static PluginException cleanUp(
      PluginException failure, String target, boolean created, ActionContext context) {
    if (!created) {
      return PluginException.user(
          "%s; database %s is partly loaded: drop it before the next attempt"
              .formatted(failure.getMessage(), target),
          failure);
    }
    try {
      WritableServer.use(
          context,
          server -> {
            server.run("DROP DATABASE IF EXISTS " + Sql.quoted(target));
            return true;
          });
    } catch (PluginException dropFailure) {
      failure.addSuppressed(dropFailure);
    }
    return failure;
  }
}
