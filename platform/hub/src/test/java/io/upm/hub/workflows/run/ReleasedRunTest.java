package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.ReleasedStore;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.StoreKeys;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the run of each release's open ticket, whose parameters are encrypted. */
class ReleasedRunTest {
  @ParameterizedTest
  @MethodSource(ReleasedStore.ALL)
  void theRunHasItsWorkflowPlanAndRequest(ReleasedStore store, @TempDir Path folder)
      throws IOException {
    try (HubDatabase database = store.openIn(folder)) {
      RunTable.Row row = database.read(handle -> RunTable.find(handle, 1)).orElseThrow();
      Run.Data data = RunTable.fromJson(database.secrets().open(row.sealed()), Run.Data.class);
      Run run = RunStore.toRun(row, data);

      assertThat(run.identity().requester()).isEqualTo("admin");
      assertThat(run.workflow().steps()).hasSameSizeAs(run.progress().steps());
      assertThat(StoreKeys.digest(run.plan().text())).isEqualTo(store.ticketDigest());
      assertThat(data.parameters().toString()).contains("\"units\":3");
    }
  }
}
