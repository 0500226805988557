package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current hub starts with each release's volume, and with its backup. */
class ReleasedStoreTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(ReleasedStore.ALL)
  void theVolumeHasItsUsersAndAuditLog(ReleasedStore store) throws IOException {
    store.copyTo(folder);

    assertUsersAndAuditLog();
  }

  @ParameterizedTest
  @MethodSource(ReleasedStore.ALL)
  void theBackupHasItsUsersAndAuditLog(ReleasedStore store)
      throws IOException, InterruptedException {
    HubBackupTest.restore(TestStore.useSqlite(folder), store.backup(), 0);

    assertUsersAndAuditLog();
  }

  private void assertUsersAndAuditLog() {
    try (var hub = new HubFixture(folder)) {
      HubTestClient second = hub.anonymous.signIn("second", ReleasedStore.PASSWORD);

      assertThat(second.get("/users").each("name")).containsExactly("admin", "second");
      assertThat(second.get("/audit").each("action"))
          .contains("user.create", "approval-rule.save", "ticket.create");
      assertThat(second.get("/audit/verify").ok().path("intact").asBoolean()).isTrue();
    }
  }
}
