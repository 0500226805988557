package io.upm.hub.tickets;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.ReleasedStore;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.workflows.run.RunPlan;
import io.upm.hub.workflows.run.RunState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the rule and the open ticket that each release has stored. */
class ReleasedTicketTest {
  @ParameterizedTest
  @MethodSource(ReleasedStore.ALL)
  void theTicketStillAwaitsApprovalOfItsPlan(ReleasedStore store, @TempDir Path folder)
      throws IOException {
    try (HubDatabase database = store.openIn(folder)) {
      List<ApprovalRule> rules = database.read(RuleTable::all);
      Ticket ticket = database.read(handle -> TicketTable.find(handle, 1)).orElseThrow().ticket();
      RunPlan plan = database.read(handle -> TicketTable.planOf(handle, 1)).plan();
      List<TicketEvent> events = database.read(handle -> TicketTable.eventsOf(handle, 1));

      assertThat(rules).extracting(ApprovalRule::name).containsExactly("everything");
      assertThat(rules.getFirst().approvals()).isEqualTo(1);
      assertThat(ticket.request().requester().name()).isEqualTo("admin");
      assertThat(ticket.request().reason()).isEqualTo("More reads");
      assertThat(ticket.status().state()).isIn(RunState.REQUESTED, RunState.AWAITING_APPROVAL);
      assertThat(ticket.decisions().approvals()).isEmpty();
      assertThat(ticket.scope().requirements()).hasSize(1);
      assertThat(ticket.scope().digest()).isEqualTo(store.ticketDigest()).isEqualTo(plan.digest());
      assertThat(plan.changes()).extracting(RunPlan.Change::object).containsExactly("postgresql");
      assertThat(events).isNotEmpty();
    }
  }
}
