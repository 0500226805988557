package io.upm.operations.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.advice.ProblemFinder.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each hint of {@code upm status}, for units with and without a UnitSet. */
class HintSelectorTest {
  /** Each row has a failing condition with its reason and message, and the expected hint. */
  private static final String TABLE =
      """
      Valid               | InvalidSpec        | spec.x is wrong    | kubectl -n shop edit unitset orders
      Valid               | PluginMissing      |                    | upm plugin install --help
      PluginAvailable     | NotInstalled       |                    | upm plugin list
      Ready               | InvalidSpec        |                    | edit unitset orders
      Ready               | Failed             | exceeded quota: q, | kubectl -n shop edit resourcequota q
      Ready               | Failed             | something else     | edit unitset orders
      Ready               | Stopped            |                    | upm start unit/orders-1 -n shop
      Ready               | NoPod              |                    | Wait a moment
      Ready               | NodeNotReady       |                    | kubectl get nodes
      Ready               | AgentNotConnected  |                    | Wait a moment
      Ready               | DataLost           |                    | kubectl -n shop get backups
      Ready               | Restoring          |                    | Wait a moment
      Ready               | EngineNotReady     |                    | Wait a moment
      Ready               | PodNotReady        |                    | Wait a moment
      Ready               | UnitsNotReady      |                    | Wait a moment
      Ready               | TopologyNotReady   |                    | Wait a moment
      Ready               | TopologyForming    |                    | Wait a moment
      Ready               | Invalid            |                    | edit unitset orders
      EngineRunning       | DataLost           |                    | get backups
      EngineRunning       | Crashed            | it ended           | upm logs orders-1 -n shop
      EngineRunning       | Starting           |                    | Wait a moment
      EngineRunning       | Blocked            |                    | upm logs orders-1 -n shop
      Ready               | Hibernating        |                    | Wait a moment
      EngineRunning       | Stopped            |                    | upm start unit/orders-1
      AgentConnected      | PodNotRunning      | ErrImagePull: x:9  | spec.version
      AgentConnected      | PodNotRunning      | 0/3 nodes are available: 3 Insufficient memory. | Add a node, or lower the requests
      AgentConnected      | PodNotRunning      | 1 node(s) had untolerated taint {a: b} | remove the taint
      AgentConnected      | PodNotRunning      | 1 node(s) had untolerated taint {a: b}, 2 node(s) didn't match pod anti-affinity rules | let units share a node
      AgentConnected      | PodNotRunning      | CrashLoopBackOff; it ended with exit code 137, OOMKilled | spec.resources.limits.memory
      AgentConnected      | PodNotRunning      | 1 node(s) didn't match Pod's node affinity/selector | spec.nodeAffinityPreset
      AgentConnected      | PodNotRunning      | 1 node(s) didn't match pod anti-affinity rules | let units share a node
      AgentConnected      | PodNotRunning      | CreateContainerConfigError: secret "s" not found | Create secret s, or refer to another one: kubectl -n shop edit unitset orders
      AgentConnected      | PodNotRunning      | couldn't find key k in Secret shop/s | kubectl -n shop edit secret s
      AgentConnected      | PodNotRunning      | references non-existent secret key: k | Add the missing key
      AgentConnected      | PodNotRunning      | CrashLoopBackOff   | describe pod orders-1
      AgentConnected      | Silent             |                    | describe pod orders-1
      AgentConnected      | NoPod              |                    | Wait a moment
      AgentConnected      | Connecting         |                    | Wait a moment
      AgentCurrent        | ChangesWithPod     |                    | upm restart unit/orders-1
      AgentCurrent        | Refused            |                    | Don't restart the unit
      AgentCurrent        | Changing           |                    | Wait a moment
      ConfigApplied       | Refused            |                    | Fix spec.parameters: kubectl -n shop edit unitset orders
      ConfigApplied       | RestartNeeded      |                    | upm restart unitset/orders -n shop
      ConfigApplied       | Drifted            |                    | edit unitset orders
      ConfigApplied       | HandingOver        |                    | Wait a moment
      CredentialsApplied  | Refused            |                    | kubectl -n shop edit secret passwords
      CredentialsApplied  | Changing           |                    | Wait a moment
      Updated             | Failed             | maximum memory usage per Container is 1Gi, but limit is 2Gi | describe limitrange
      Updated             | Failed             | violates PodSecurity "restricted:latest" | kubectl edit namespace shop
      Updated             | Failed             | no PriorityClass with name high was found | spec.priorityClassName
      Updated             | Failed             | error looking up service account shop/b: serviceaccount "b" not found | kubectl -n shop create serviceaccount b
      Updated             | OlderTemplate      |                    | upm restart unit/orders-1
      Updated             | Resizing           |                    | Wait a moment
      Updated             | Creating           |                    | Wait a moment
      Updated             | Replacing          |                    | Wait a moment
      Updated             | Waiting            |                    | Wait a moment
      VolumesSized        | Full               |                    | Raise the size in spec.storages: kubectl -n shop edit unitset orders
      VolumesSized        | NotExpandable      |                    | allowVolumeExpansion
      VolumesSized        | Growing            |                    | Wait a moment
      VolumesKept         | BeingDeleted       | no claim is known to be deleted | Wait a moment
      Degraded            | InvalidSpec        |                    | edit unitset orders
      Degraded            | Failed             | exceeded quota: q, | edit resourcequota q
      Degraded            | UnitNotReady       | InvalidImageName   | spec.imagePullSecrets
      Degraded            | UnitNotReady       | nobody knows       | caused this, revert it
      Degraded            | ScaleInRefused     |                    | --to orders-1-0
      Degraded            | CertManagerMissing |                    | Install cert-manager
      Degraded            | PluginFault        |                    | upm plugin rollback --help
      ResourceReady       | SyncResourceFailed | exceeded quota: q, | edit resourcequota q
      LastBackupSucceeded | Failed             |                    | get backups
      ResourceReady       | SyncResourceFailed |                    | Wait a moment
      """;

  /** The classes that create the conditions which {@code upm status} shows. */
  private static final Set<String> MAKERS =
      Set.of(
          "unit/UnitConditions",
          "unit/VolumeSizeCondition",
          "unit/CredentialsCondition",
          "unit/TerminatingClaims",
          "unitset/SetConditions",
          "unitset/SetFault",
          "backup/ScheduleReport",
          "topology/TopologyConditions");

  private static final Pattern REASON =
      Pattern.compile("\\b(not|is)\\(\\s*(?:([\\w.]+),\\s*)?\"([A-Z]\\w+)\"");

  /** One line of the table. */
  record Row(String condition, String reason, String message, String advice) {}

  static Stream<Row> rows() {
    return TABLE
        .lines()
        .map(line -> line.split("\\|", -1))
        .map(cells -> Arrays.stream(cells).map(String::strip).toList())
        .map(cells -> new Row(cells.get(0), cells.get(1), cells.get(2), cells.get(3)));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void namesWhatTheUserCanChange(Row row) {
    var unit =
        new Subject("Unit", "shop", "orders-1", "unitset orders", "passwords", StatusFacts.NONE);

    assertThat(HintSelector.hintFor(unit, row.condition(), row.reason(), row.message()))
        .contains(row.advice())
        .as("a UnitSet puts that back")
        .doesNotContain("edit unit ")
        .as("nothing is left to be filled in")
        .doesNotContainPattern("[A-Z]{4}");
  }

  @Test
  void aProxyIsEditedThroughItsDatabase() {
    var facts = new StatusFacts(Optional.empty(), List.of(), "", "", Optional.of("orders"));
    var unit = new Subject("Unit", "shop", "orders-proxy-0", "unitset orders-proxy", "", facts);

    assertThat(Hint.PARAMETERS.render(unit))
        .isEqualTo("Fix spec.proxy.parameters: kubectl -n shop edit unitset orders");
    assertThat(Hint.RESTART_SET.render(unit)).contains("upm restart unitset/orders-proxy ");
  }

  @Test
  void knowsEachReasonThatIsGiven() throws IOException {
    Set<String> known = rows().map(Row::reason).collect(Collectors.toSet());
    for (String maker : MAKERS) {
      String source =
          Files.readString(
              Path.of("../../upm-runtime/src/main/java/io/upm/runtime/%s.java".formatted(maker)));
      assertThat(REASON.matcher(source).results().filter(HintSelectorTest::isTrouble))
          .as(maker)
          .allSatisfy(given -> assertThat(known).contains(given.group(3)));
    }
  }

  /**
   * Degraded is a problem when true, Progressing never is, and any other condition is when false.
   */
  private static boolean isTrouble(MatchResult given) {
    String condition = String.valueOf(given.group(2));
    return !condition.endsWith("PROGRESSING")
        && given.group(1).equals(condition.endsWith("DEGRADED") ? "is" : "not");
  }
}
