package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.recovery.SectionFile;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.backup.ClientOptions;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.dump.LoadRules;
import io.upm.plugin.mysql.dump.SessionDefaults;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Moves a recovery's dump to and from the object store. No row passes through the agent. */
final class RecoveryTransfer implements AutoCloseable {
  /**
   * The rows move in two streams, so that one uses the CPU while the other waits for its commit.
   */
  static final List<Integer> PARTS = List.of(0, 1);

  private static final String SCHEMA = "schema.txt";
  private static final String ROWS = "rows-%d.sql";
  private static final String FILE_FAILURE = "the recovery's temporary files can't be used";

  private final ActionContext context;
  private final StagingFolder folder;
  private final Map<String, Writer> writers = new HashMap<>();
  private @Nullable SectionFile schema;

  RecoveryTransfer(ActionContext context) {
    this.context = context;
    this.folder =
        FileWork.get(
            FILE_FAILURE, () -> StagingFolder.make(context.instance().layout().run(), "recovery-"));
  }

  ExportedSchema.Encoder schemaEncoder() {
    return new ExportedSchema.Encoder(line -> append(SCHEMA, line));
  }

  /** Adds to the client's script that prints a part's rows. */
  void addToScript(int part, String text) {
    append(ROWS.formatted(part), text);
  }

  private void append(String name, String text) {
    Writer writer =
        writers.computeIfAbsent(
            name, _ -> FileWork.get(FILE_FAILURE, () -> Files.newBufferedWriter(file(name))));
    FileWork.run(FILE_FAILURE, () -> writer.write(text));
  }

  private void closeWriters() throws IOException {
    for (Writer writer : writers.values()) {
      writer.close();
    }
  }

  /** The result can be read until this transfer is closed. */
  ExportedSchema getSchema(FoundBackup dump) {
    dump.getFile(SCHEMA, file(SCHEMA), _ -> {});
    schema = SectionFile.open(file(SCHEMA));
    return ExportedSchema.decode(schema);
  }

  /** Stores the schema, and what each part's script prints. */
  void put(long estimate, NewBackup dump) {
    FileWork.run(FILE_FAILURE, this::closeWriters);
    dump.putFile(SCHEMA, file(SCHEMA), _ -> {});
    List<String> client = client("--batch", "--raw", "--quick", "--skip-column-names");
    transferParts(
        "dumping",
        estimate,
        (progress, part) -> {
          Path script = file(ROWS.formatted(part));

          var command =
              new ArrayList<>(List.of("bash", "-c", "exec \"$@\" <\"$0\"", script.toString()));
          command.addAll(client);
          dump.put(
              ROWS.formatted(part),
              new Feed(new ProcessSpec(command, Map.of(), folder.path()), new byte[0], estimate),
              progress);
        });
  }

  /** Each INSERT has about 500 kB and commits by itself, so no replica gets a large transaction. */
  void loadRows(FoundBackup dump, StagingDatabase staging) {
    List<String> client = client("--database=" + staging.name());
    try (SessionDefaults packets = SessionDefaults.forLoad(context)) {
      transferParts(
          "loading",
          dump.bytes(),
          (progress, part) -> {
            var command = new ArrayList<>(client);
            command.add(
                "--init-command=%s, @locked = GET_LOCK('%s', 0)"
                    .formatted(LoadRules.initCommand(context.instance()), staging.rowsLock(part)));
            dump.get(
                ROWS.formatted(part),
                Feed.of(new ProcessSpec(command, Map.of(), folder.path())),
                progress);
          });
    }
  }

  /** Runs all parts at once, and reports the sum of their bytes. */
  private void transferParts(String activity, long total, ObjIntConsumer<LongConsumer> transfer) {
    var bytesByPart = new AtomicLongArray(PARTS.size());
    try (var transfers =
        new ParallelTransfers<>(
            PARTS.iterator(),
            PARTS.size(),
            part -> {
              transfer.accept(
                  bytes -> {
                    bytesByPart.set(part, bytes);
                    long done = PARTS.stream().mapToLong(bytesByPart::get).sum();
                    context.progress(
                        new ActionContext.Progress(done, Math.max(done, total), activity));
                  },
                  part);
              return part;
            })) {
      PARTS.forEach(_ -> transfers.next());
    }
  }

  private List<String> client(String... options) {
    Path login = file("client.cnf");
    FileWork.run(FILE_FAILURE, () -> OwnerOnly.write(login, ClientOptions.of(context)));
    var command = new ArrayList<>(List.of("mysql", "--defaults-file=" + login, "--skip-reconnect"));
    command.addAll(MysqlClients.CLIENT_OPTIONS);
    command.addAll(List.of(options));
    return command;
  }

  private Path file(String name) {
    return folder.path().resolve(name);
  }

  @Override
  public void close() {
    FileWork.run(
        FILE_FAILURE,
        () -> {
          try (folder;
              SectionFile _ = schema) {
            closeWriters();
          }
        });
  }
}
