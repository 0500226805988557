package io.upm.example.etcd;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * The action {@code restore-backup}. For {@code spec.restoreFrom}, UPM runs it on each unit of the
 * new set. All units derive the same member list and cluster id, so they form one cluster.
 */
record EtcdRestore(InstantSource clock) implements AgentAction<RestoreParameters> {
  private static final String NAME = "restore-backup";

  @Override
  public ActionDescriptor<RestoreParameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, RestoreParameters.class, true, ActionDescriptor.Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Replaces the data with a backup. Restore the same backup on every unit to get a new cluster.";
  }

  @Override
  public boolean restores() {
    return true;
  }

  @Override
  public void precheck(RestoreParameters parameters, ActionContext context) {
    EtcdFiles.of(context.instance()).exchange().checkOverwrite(parameters.overwrite());
    FoundBackup.find(parameters.from(), EtcdPlugin.DESCRIPTOR, context);
  }

  @Override
  public ActionResult run(RestoreParameters parameters, ActionContext context) {
    EtcdFiles files = EtcdFiles.of(context.instance());
    DataExchange exchange = files.exchange();
    ActionResult result =
        exchange
            .resume(NAME, parameters.overwrite())
            .orElseGet(() -> restore(parameters, exchange, context));
    files.writeClusterId(EtcdSnapshots.RESTORED);
    return result;
  }

  private ActionResult restore(
      RestoreParameters parameters, DataExchange exchange, ActionContext context) {
    FoundBackup backup = FoundBackup.find(parameters.from(), EtcdPlugin.DESCRIPTOR, context);
    // The volume holds the download and the new data directory at the same time.
    return exchange.replace(
        DataExchange.REPLACED,
        2 * backup.bytes(),
        clock,
        (newData, staging) -> {
          Path file = staging.resolve(EtcdBackup.SNAPSHOT);
          backup.getFile(
              EtcdBackup.SNAPSHOT,
              file,
              bytes -> context.progress(new Progress(bytes, backup.bytes(), "downloading")));
          new EtcdTools(context).restore(file, newData, backup.place().toString());
          return new ActionResult(
              "backup %s is restored".formatted(backup.place()), backup.manifest().position());
        });
  }
}
