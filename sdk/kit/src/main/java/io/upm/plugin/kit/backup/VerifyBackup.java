package io.upm.plugin.kit.backup;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.engine.EngineDescriptor;
import java.util.Map;

/**
 * The action {@code verify}, which reads a whole backup and checks that it is intact and can be
 * decrypted.
 */
public final class VerifyBackup implements AgentAction<SourceParameters> {
  private final EngineDescriptor engine;

  /** Creates the action for an engine's backups. */
  public VerifyBackup(EngineDescriptor engine) {
    this.engine = engine;
  }

  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return new ActionDescriptor<>("verify", SourceParameters.class, false, Engine.ANY, true);
  }

  @Override
  public String description() {
    return "Reads a whole backup and checks that it is intact.";
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    FoundBackup backup = FoundBackup.find(parameters, engine, context);
    long total = backup.bytes();
    backup.check(bytes -> context.progress(new Progress(bytes, total, "verifying")));
    return new ActionResult(
        "backup %s is intact".formatted(backup.place()),
        Map.of(BackupDescriptor.BYTES, String.valueOf(total)));
  }
}
