package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.account.AdminPassword;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Instance;
import java.util.Map;

/**
 * Prepares an empty volume for {@code spec.restoreFrom}. Only a running cluster can restore a
 * snapshot, so this action saves a {@link PendingRestore}.
 */
public final class RestoreCluster implements AgentAction<RestoreSelection> {
  @Override
  public ActionDescriptor<RestoreSelection> descriptor() {
    return new ActionDescriptor<>(
        "restore", RestoreSelection.class, false, ActionDescriptor.Engine.STOPPED, false);
  }

  @Override
  public String description() {
    return "Makes a new cluster restore a backup before its units become ready.";
  }

  @Override
  public boolean restores() {
    return true;
  }

  @Override
  public void precheck(RestoreSelection selection, ActionContext context) {
    Instance instance = context.instance();
    if (VolumeState.read(instance).filter(volume -> !volume.isEmpty()).isPresent()) {
      throw PluginException.user(
          "The unit is part of a cluster. Use the action restore-indices, or restore into a new UnitSet.");
    }
    String cluster = ElasticsearchEngine.clusterName(instance);
    if (!cluster.equals(instance.identity().set())) {
      throw PluginException.user(
          "This UnitSet joins the cluster of UnitSet %s. Set spec.restoreFrom only there."
              .formatted(cluster));
    }
  }

  @Override
  public ActionResult run(RestoreSelection selection, ActionContext context) {
    precheck(selection, context);
    StoredSnapshot snapshot = selection.findSnapshot(context);
    new PendingRestore(new NodeFiles(context.instance())).save(snapshot, selection);
    new AdminPassword(context.accounts()).initialize(context.instance());
    VolumeState.createIfMissing(context.instance());
    return new ActionResult(
        "Snapshot %s is restored when the cluster has formed.".formatted(snapshot.name()),
        Map.of());
  }
}
