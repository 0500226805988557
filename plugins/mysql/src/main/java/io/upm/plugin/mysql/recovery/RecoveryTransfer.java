package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.MysqlPrograms;
import io.upm.plugin.mysql.backup.ClientOptions;
import io.upm.plugin.mysql.dump.LoadRules;
import io.upm.plugin.mysql.dump.SessionDefaults;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Moves a recovery's dump to and from the object store. No row passes through the agent. */
final class RecoveryTransfer implements AutoCloseable {
  private static final String SCHEMA = "schema.txt";
  private static final String ROWS = "rows.sql";
  private static final String FILE_FAILURE = "the recovery's temporary files can't be used";

  private final ActionContext context;
  private final StagingFolder folder;

  RecoveryTransfer(ActionContext context) {
    this.context = context;
    this.folder =
        FileWork.get(
            FILE_FAILURE, () -> StagingFolder.make(context.instance().layout().run(), "recovery-"));
  }

  void putSchema(ExportedSchema schema, NewBackup dump) {
    FileWork.run(FILE_FAILURE, () -> Files.write(file(SCHEMA), schema.encode()));
    dump.putFile(SCHEMA, file(SCHEMA), _ -> {});
  }

  ExportedSchema getSchema(FoundBackup dump) {
    dump.getFile(SCHEMA, file(SCHEMA), _ -> {});
    return ExportedSchema.decode(
        FileWork.get(FILE_FAILURE, () -> Files.readAllLines(file(SCHEMA))));
  }

  /**
   * Stores what a client's script prints. The script is in a file, because it grows with the
   * schema.
   */
  void putRows(String script, long estimate, NewBackup dump) {
    FileWork.run(FILE_FAILURE, () -> Files.writeString(file(ROWS), script));
    var command =
        new ArrayList<>(List.of("bash", "-c", "exec \"$@\" <\"$0\"", file(ROWS).toString()));
    command.addAll(client("--batch", "--raw", "--quick", "--skip-column-names"));
    dump.put(
        ROWS,
        new Feed(new ProcessSpec(command, Map.of(), folder.path()), new byte[0], estimate),
        bytes ->
            context.progress(
                new ActionContext.Progress(bytes, Math.max(bytes, estimate), "dumping")));
  }

  /** Each INSERT has about 500 kB and commits by itself, so no replica gets a large transaction. */
  void loadRows(FoundBackup dump, StagingDatabase staging) {
    List<String> command =
        client(
            "--database=" + staging.name(),
            "--init-command=%s, @locked = GET_LOCK('%s', 0)"
                .formatted(LoadRules.initCommand(context.instance()), staging.rowsLock()));
    try (SessionDefaults packets = SessionDefaults.forLoad(context)) {
      dump.get(
          ROWS,
          Feed.of(new ProcessSpec(command, Map.of(), folder.path())),
          bytes -> context.progress(new ActionContext.Progress(bytes, dump.bytes(), "loading")));
    }
  }

  private List<String> client(String... options) {
    Path login = file("client.cnf");
    FileWork.run(FILE_FAILURE, () -> OwnerOnly.write(login, ClientOptions.of(context)));
    var command = new ArrayList<>(List.of("mysql", "--defaults-file=" + login, "--skip-reconnect"));
    command.addAll(MysqlPrograms.CLIENT_OPTIONS);
    command.addAll(List.of(options));
    return command;
  }

  private Path file(String name) {
    return folder.path().resolve(name);
  }

  @Override
  public void close() {
    FileWork.run(FILE_FAILURE, folder::close);
  }
}
