package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.hub.recorded.DirectApiServer;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedStandbys;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An approval covers the digest of a plan's text. If an upgrade changed that text, open tickets
 * would lose their approvals. The expected files are what this test gets from the hubs of 0.2.0 and
 * 0.3.0, so never regenerate them.
 */
class ReleasedPlansIT {
  private static final String CHANGES =
      """
      POST unitsets {'name':'blog','engine':'postgresql','mode':'rpl_sync','cpu':'2','database':'My_Blog','parameters':{'work_mem':'8MB'}}
      POST unitsets {'name':'cache','engine':'redis'}
      POST unitsets/orders/backups {'verify':true}
      POST unitsets/orders/backups {'keep':true}
      POST restores {'name':'copy','from':'orders'}
      DELETE unitsets/orders {}
      PUT unitsets/orders/backup-schedules {'store':'s3','keepFor':'1h'}
      POST unitsets/orders/operations {'operation':'stop'}
      POST unitsets/orders/operations {'operation':'hibernate'}
      POST unitsets/orders/operations {'operation':'restart'}
      POST unitsets/orders/operations {'operation':'switchover','parameters':{'to':'orders-2'}}
      POST unitsets/orders/operations {'operation':'scale','parameters':{'units':2}}
      POST unitsets/orders/operations {'operation':'upgrade','parameters':{'version':'17.11'}}
      POST unitsets/archive/operations {'operation':'start'}
      """;

  private static final String CHANGES_OF_0_3 =
      """
      POST restores {'name':'copy','from':'orders','copyDeclared':true,'continueBackups':true,'memory':'2Gi','units':2}
      POST restores {'name':'ledger','from':'ledger','continueBackups':true}
      PATCH unitsets/orders {'spec':{'units':2,'persistentVolumeClaimRetentionPolicy':{'whenScaled':'Delete'}}}
      PATCH unitsets/orders/parameters {'parameters':{'work_mem':'9MB'}}
      POST unitsets/orders/operations {'operation':'pause'}
      POST unitsets/orders/operations {'operation':'restart','parameters':{'unit':'orders-2'}}
      POST unitsets/orders/operations {'operation':'resize','parameters':{'memory':'2Gi'}}
      POST unitsets/orders/operations {'operation':'fence','parameters':{'unit':'orders-2'}}
      POST unitsets/orders/operations {'operation':'rebuild','parameters':{'unit':'orders-2'}}
      """;

  private static final String MOVES =
      """
      POST moves {'method':'standby','sourceCluster':'local','sourceProject':'shop','name':'orders'}
      POST moves {'sourceCluster':'local','sourceProject':'shop','name':'orders','backup':'orders-before-migration','testName':'test'}
      """;

  private static final String SHOP = "/apis/upm.syntropycloud.io/%s/namespaces/shop/%s";

  @Test
  void plansHaveTheSameTextAsInPreviousReleases(@TempDir Path folder) throws Exception {
    try (RecordedCluster cluster = RecordedCluster.open()) {
      var standbys = new RecordedStandbys(cluster.server());
      standbys.upgradeEngine("postgresql");
      try (var hub = new RunHarness(cluster, folder)) {
        assertPinned(
            "released-plans.txt",
            changes(hub, "shop", CHANGES),
            workflow(hub, "delete-database", "'deleteVolumes':true"));

        addBackupOfDeletedSet(cluster.server());
        standbys.addStore();
        cluster
            .server()
            .patch(
                SHOP.formatted("v1alpha2", "unitsets/orders"),
                "{'spec':{'deletionProtection':true,'finalBackup':true,'networkPolicy':{},'minReadySeconds':5}}"
                    .replace('\'', '"'))
            .orThrow();
        String changes = changes(hub, "shop", CHANGES_OF_0_3);
        String moves = changes(hub, "sandbox", MOVES);
        standbys.addStandby();
        assertPinned(
            "released-plans-0.3.0.txt",
            changes,
            moves,
            workflow(
                hub,
                "switch-over-to-standby",
                "'targetCluster':'local','targetProject':'sandbox'"));
        assertApprovalCoversRecordedRetention(cluster.server(), hub);
      }
    }
  }

  private static void assertApprovalCoversRecordedRetention(
      DirectApiServer server, RunHarness hub) {
    String path = SHOP.formatted("v1alpha1", "backups/ledger");
    ObjectNode backup = server.get(path).orThrow().deepCopy();
    backup
        .withObject("/metadata/annotations")
        .put(
            Names.ANNOTATION_DEFINITION,
            "{'name':'ledger','spec':{},'notKept':[]}".replace('\'', '"'));
    server.put(path, backup).orThrow();
    assertThat(
            changes(
                hub,
                "shop",
                "POST restores {'name':'ledger','from':'ledger','continueBackups':true}"))
        .containsPattern("spec.backup.keepFor: .*90d");
  }

  private static void assertPinned(String file, String... plans) {
    assertThat(Path.of("src/test/resources", file)).hasContent(String.join("\n", plans));
  }

  /** 0.3.0 took this backup, and the upgraded runtime has recorded its retention. */
  private static void addBackupOfDeletedSet(DirectApiServer server) {
    String path = SHOP.formatted("v1alpha1", "backups/");
    ObjectNode backup = server.get(path + "orders-before-migration").orThrow().deepCopy();
    backup.withObjectProperty("spec").put("unitSet", "ledger");
    backup.withObjectProperty("status").remove("call");
    backup
        .putObject("metadata")
        .put("name", "ledger")
        .putObject("labels")
        .put(Names.LABEL_BACKUP_SCHEDULE, Names.backupSchedule("ledger"));
    backup
        .withObject("/metadata/annotations")
        .put("upm.io/keep-for", "90d")
        .put(
            Names.ANNOTATION_DEFINITION,
            "{'name':'ledger','spec':{'storageSize':'3Gi','units':3,'topology':{'mode':'rpl_sync'}}}"
                .replace('\'', '"'));
    server.apply(path + "ledger", backup.toString());
    server.patch(path + "ledger/status", backup.retain("status").toString()).orThrow();
  }

  private static String changes(RunHarness hub, String project, String lines) {
    return lines
        .lines()
        .map(line -> line.split(" ", 3))
        .map(words ->
            "{'method':'%s','path':'/clusters/local/projects/%s/%s','body':%s}"
                .formatted(words[0], project, words[1], words[2]))
        .map(parameters -> planText(hub, WorkflowCatalog.CHANGE, parameters))
        .collect(Collectors.joining("\n"));
  }

  private static String workflow(RunHarness hub, String name, String parameters) {
    return planText(
        hub, name, "{'cluster':'local','project':'shop','name':'orders',%s}".formatted(parameters));
  }

  /** A run keeps its own copy of the workflow, and each test has new UIDs. */
  private static String planText(RunHarness hub, String workflow, String parameters) {
    return hub.runs
            .plan(RunHarness.request(workflow, parameters, RunHarness.ADMIN))
            .text()
            .replaceFirst(", sha256 .*", "")
            .replaceAll("\\p{XDigit}{8}-[-\\p{XDigit}]{27}", "UID")
        + "\n";
  }
}
