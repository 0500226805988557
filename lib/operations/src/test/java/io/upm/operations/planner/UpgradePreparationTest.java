package io.upm.operations.planner;

import static io.upm.operations.HaltedSets.annotated;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Names;
import io.upm.operations.HaltedSets;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.Restart;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.UpgradeCheck;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradePreparationTest {
  private static final String REQUEST =
      "metadata: {annotations: {upm.io/check-upgrade: b, upm.io/check-upgrade-version: '9'}}";

  @Test
  void theResultOfAnEarlierCheckDoesNotCount() {
    assertThat(check(REQUEST, answer("a")).map(UpgradeCheck::state))
        .contains(UpgradeCheck.State.PENDING);
    assertThat(check(REQUEST, answer("b")).map(UpgradeCheck::state))
        .contains(UpgradeCheck.State.PASSED);
    assertThat(check(annotated(Names.ANNOTATION_CHECK_VERSION, "9"), answer("b"))).isEmpty();
  }

  @Test
  void onlyASetWithoutBackupsNeedsConsent() {
    String backups = "spec: {backup: {store: s3}}";
    String consent = annotated(Names.ANNOTATION_ALLOW_IRREVERSIBLE, "9");

    assertThat(check(REQUEST, answer("b")).map(UpgradeCheck::needsConsent)).contains(true);
    assertThat(check(REQUEST, answer("b"), backups).map(UpgradeCheck::needsConsent))
        .contains(false);
    assertThat(check(REQUEST, answer("b"), consent).map(UpgradeCheck::needsConsent))
        .contains(false);
  }

  @Test
  void aRestartWarnsIfCommitsWaitForIt() {
    Snapshot pair = HaltedSets.withOneSynchronousReplica(HaltedSets.with());

    assertThat(restartWarnings(pair, "orders"))
        .singleElement()
        .asString()
        .startsWith("Commits wait while orders-0 or orders-1 is down");
    assertThat(restartWarnings(pair, "orders-1"))
        .singleElement()
        .asString()
        .startsWith("Commits wait while orders-1 is down");
    assertThat(restartWarnings(HaltedSets.with(), "orders")).isEmpty();
  }

  private static List<String> restartWarnings(Snapshot snapshot, String name) {
    Target target = Target.of(snapshot, "shop", name, name.equals("orders"));
    return LifecyclePlanner.restart(target, Restart.of(target, /* force= */ false), Instant.EPOCH)
        .warnings();
  }

  private static String answer(String request) {
    return "status: {upgradeCheck: {request: %s, version: '9', phase: Passed, irreversible: true}}"
        .formatted(request);
  }

  private static Optional<UpgradeCheck> check(String... patches) {
    return UpgradeCheck.of(HaltedSets.with(patches).set().orElseThrow());
  }
}
