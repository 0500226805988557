package io.upm.plugin.elasticsearch.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.JsonValue;
import org.junit.jupiter.api.Test;

class AllocationExplanationTest {
  private static String explain(String decider, String explanation) {
    return AllocationExplanation.describe(
        JsonValue.parse(
            """
            {index: logs, shard: 0, primary: true,
             unassigned_info: {reason: ALLOCATION_FAILED, details: "failed\\n\\tat a.B\\nCaused by: NoSuchFileException: blob 7\\n\\tat c.D"},
             node_allocation_decisions: [{deciders: [
               {decider: restore_in_progress, decision: NO, explanation: failed}, {decider: %s, decision: NO, explanation: "%s"}]}]}
            """
                .formatted(decider, explanation)));
  }

  @Test
  void quotesTheRootCauseWithoutAStackTrace() {
    assertThat(explain("max_retry", "gave up\\n\\tat a.B"))
        .contains("primary shard 0 of index logs", "(NoSuchFileException: blob 7)")
        .hasLineCount(1);
  }

  @Test
  void namesTheRuleThatFailedARestore() {
    assertThat(explain("filter", "no node matches a-*")).endsWith("no node matches a-*");
  }
}
