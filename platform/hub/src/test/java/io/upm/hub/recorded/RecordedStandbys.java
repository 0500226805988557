package io.upm.hub.recorded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.ConditionTypes;
import io.upm.api.StandbyReasons;
import io.upm.hub.api.HubJson;
import io.upm.spi.topology.StandbyProtocol;
import java.util.List;
import java.util.Map;

/**
 * Adds what the recording, which is older than standbys, lacks for one of shop/orders in sandbox.
 */
public record RecordedStandbys(DirectApiServer server) {
  public static final String SOURCE_FOLDER = "s3://backups/production/shop/orders/";
  public static final String STANDBY_FOLDER = "s3://backups/west/sandbox/orders/";

  private static final String API = "/apis/upm.syntropycloud.io/";

  /** Adds the store west, with the source's bucket. */
  public void addStore() {
    server.apply(
        API + "v1alpha1/namespaces/sandbox/backupstores/west",
        "{apiVersion: upm.syntropycloud.io/v1alpha1, kind: BackupStore, metadata: {name: west}, spec: {bucket: backups, prefix: west, encryption: none}}");
  }

  /** Gives an Engine the action by which the hub recognizes that it supports standbys. */
  public void upgradeEngine(String type) {
    String path = API + "v1alpha1/engines/" + type + "-0.2.0";
    ObjectNode engine = server.get(path).orThrow().deepCopy();
    ObjectNode action = engine.at("/spec/actions/0").deepCopy();
    engine.withArray("/spec/actions").add(action.put("name", StandbyProtocol.DEMOTE_ACTION));
    server.put(path, engine).orThrow();
  }

  /** Adds a standby that follows. */
  public void addStandby() {
    server.apply(
        setPath("sandbox"),
        """
        {apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, metadata: {name: orders},
         spec: {type: postgresql, units: 1, storageSize: 1Gi, topology: {mode: rpl_async}, backup: {store: west}, standbyOf: {source: "%s"}}}
        """
            .formatted(SOURCE_FOLDER));
    report("sandbox", StandbyReasons.FOLLOWING);
    report("shop", StandbyReasons.SOURCE);
  }

  /** Reports that orders in a project is ready, with this reason of its condition Standby. */
  public void report(String project, String reason) {
    boolean isStandby =
        !List.of(StandbyReasons.SOURCE, StandbyReasons.SWITCHOVER_PENDING, StandbyReasons.DETACHED)
            .contains(reason);
    ObjectNode patch = HubJson.object();
    ObjectNode status =
        patch
            .putObject("status")
            .put("state", isStandby ? "Standby" : "Ready")
            .put("primary", isStandby ? null : "orders-1");
    status.set(
        "observedGeneration", server.get(setPath(project)).orThrow().at("/metadata/generation"));
    Map.of(ConditionTypes.READY, true, ConditionTypes.STANDBY, isStandby)
        .forEach((type, holds) ->
            status
                .withArrayProperty("conditions")
                .addObject()
                .put("type", type)
                .put("status", holds ? "True" : "False")
                .put("reason", reason)
                .put("message", "It is " + reason)
                .put("lastTransitionTime", "2026-01-01T00:00:00Z"));
    server.patch(setPath(project) + "/status", patch.toString()).orThrow();
  }

  /** Reports the roles that the specs ask for. They change only once both specs agree. */
  public void reconcile() {
    if (hasStandbyOf("sandbox")) {
      report("sandbox", StandbyReasons.FOLLOWING);
      report(
          "shop", hasStandbyOf("shop") ? StandbyReasons.SWITCHOVER_PENDING : StandbyReasons.SOURCE);
    } else if (hasStandbyOf("shop")) {
      report("shop", StandbyReasons.FOLLOWING);
      report("sandbox", StandbyReasons.SOURCE);
    }
  }

  private boolean hasStandbyOf(String project) {
    return server.get(setPath(project)).body().path("spec").has("standbyOf");
  }

  private static String setPath(String project) {
    return API + "v1alpha2/namespaces/" + project + "/unitsets/orders";
  }
}
