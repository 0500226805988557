package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerBeside;
import io.upm.plugin.mysql.event.IdleEvents;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;

/**
 * The server's own files as of one moment, in an object store. The server copies them to a place of
 * their own on its volume while it serves, since it writes each at any offset and can't stream
 * them; from there they are streamed. Whoever restores them has a server recover them to that
 * moment: here, that would take memory which the server that serves was promised.
 */
public final class PhysicalBackup extends BackupAction<BackupParameters> {
  static final String NAME = "physical-backup";
  static final String DATA = "data.tar";

  private static final String STAGING = ".backup-";

  /** Of a manifest's position: transactions that the server had when it was copied. */
  static final String GTIDS_AT_END = "gtidAtEnd";

  public PhysicalBackup(InstantSource clock) {
    super(MysqlEngine.DESCRIPTOR, NAME, BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Stores a copy of the server's files in an object store; of a server that replicates"
        + " only with encryption, as they hold the password for that.";
  }

  @Override
  public ActionResult run(BackupParameters wanted, ActionContext context) {
    var encoding = WantedEncoding.of(wanted.compression(), wanted.encryption(), context);
    CloneRules.checkEncrypted(
        wanted.encryption(), encoding.key().isPresent(), context.instance().mode());
    BlankReplica.refuse(context);
    return FileWork.get(
        "the copy can't be made",
        () -> {
          try (NewBackup backup = begin(wanted, context);
              StagingFolder staging =
                  StagingFolder.make(context.instance().layout().data(), STAGING)) {
            return backUp(backup, staging, context);
          }
        });
  }

  private ActionResult backUp(NewBackup backup, StagingFolder staging, ActionContext context)
      throws IOException {
    Path copy = staging.path().resolve("data");
    long bytes = ServerBeside.ask(context, LocalClone::bytes);
    GtidSet before = ServerBeside.ask(context, MysqlSession::executed);
    IdleEvents idle = IdleEvents.now(context);
    CloneRules.checkRoom(bytes, staging.free());
    // All is read twice: by the server, and on the way into the store.
    context.progress(new Progress(0, 2 * bytes, "copies"));
    LocalClone.run(
        copy,
        context,
        copied -> context.progress(new Progress(Math.min(copied, bytes), 2 * bytes, "copies")));
    // A table may have been made meanwhile that wasn't copied.
    ServerBeside.ask(context, LocalClone::bytes);
    Map<String, String> position =
        Map.of(
            LogicalBackup.GTID_SET,
            before.toString(),
            GTIDS_AT_END,
            ServerBeside.ask(context, MysqlSession::executed).toString());
    // Times in a manifest are whole seconds: not one in which it was still being copied.
    Instant ended = clock().instant().plusSeconds(1);
    backup.pack(
        DATA,
        copy,
        packed ->
            context.progress(
                new Progress(bytes + packed, bytes + Math.max(bytes, packed), "stores")));
    backup.publish(idle.with(position), ended);
    return backup.result(position);
  }
}
