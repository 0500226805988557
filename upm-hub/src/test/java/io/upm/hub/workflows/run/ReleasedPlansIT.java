package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An approval covers the digest of a plan's text. If an upgrade changed that text, open tickets
 * would lose their approvals. The expected file is what this test gets from the hub of 0.2.0, so
 * never regenerate it.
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

  @Test
  void plansHaveTheSameTextAsInThePreviousRelease(@TempDir Path folder) throws Exception {
    try (RecordedCluster cluster = RecordedCluster.open();
        var hub = new RunHarness(cluster, folder)) {
      String orders = "{'cluster':'local','project':'shop','name':'orders',%s}";
      String plans =
          Stream.concat(
                  CHANGES
                      .lines()
                      .map(line ->
                          RunHarness.request(
                              WorkflowCatalog.CHANGE,
                              "{'method':'%s','path':'/clusters/local/projects/shop/%s','body':%s}"
                                  .formatted((Object[]) line.split(" ", 3)),
                              RunHarness.ADMIN)),
                  Stream.of(
                      RunHarness.request(
                          "delete-database",
                          orders.formatted("'deleteVolumes':true"),
                          RunHarness.ADMIN)))
              // A run keeps its own copy of the workflow, and each test has new UIDs.
              .map(request ->
                  hub.runs
                          .plan(request)
                          .text()
                          .replaceFirst(", sha256 .*", "")
                          .replaceAll("\\p{XDigit}{8}-[-\\p{XDigit}]{27}", "UID")
                      + "\n")
              .collect(Collectors.joining("\n"));
      assertThat(Path.of("src/test/resources/released-plans.txt")).hasContent(plans);
    }
  }
}
