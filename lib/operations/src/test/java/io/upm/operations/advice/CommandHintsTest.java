package io.upm.operations.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.advice.ProblemFinder.Subject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandHintsTest {
  private static final Subject TOPOLOGY = new Subject("Replication", "shop", "orders");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '#',
      value = {
        "begin anew: upm start unit/a-0 --accept-data-loss | begin anew: upm start unit/a-0 --accept-data-loss -n shop",
        "some need it: upm restart unit/a-0, or its UnitSet | some need it: upm restart unit/a-0 -n shop, or its UnitSet",
        "to begin: upm promote --to a-1 --accept-data-loss | to begin: upm promote orders --to a-1 --accept-data-loss -n shop",
        "upm promote NAME --to a, or spec.promotion {to: a} | upm promote orders --to a -n shop, or spec.promotion {to: a}",
        "if it stays so: kubectl describe pvc a-0-data. | if it stays so: kubectl -n shop describe pvc a-0-data.",
        "have another one: kubectl delete pod a-0; or wait | have another one: kubectl -n shop delete pod a-0; or wait",
        "kubectl patch pv v --patch '{\"spec\": {\"a\": \"b\"}}'; x | kubectl patch pv v --patch '{\"spec\": {\"a\": \"b\"}}'; x",
        "\"upm plugin list\" lists them, upm logs a -n shop | \"upm plugin list\" lists them, upm logs a -n shop",
        "run: upm stop a && upm start a | run: upm stop a -n shop && upm start a -n shop",
        "Run \"upm stop a\", or wait | Run \"upm stop a -n shop\", or wait",
        "the API server of upm can't be reached | the API server of upm can't be reached",
      })
  void sayWhereAndWhat(String sentence, String typed) {
    assertThat(CommandHints.complete(TOPOLOGY, sentence)).isEqualTo(typed);
  }

  @Test
  void kindsThatOtherOperatorsDefineAreQualified() {
    assertThat(Hint.BACKUPS.render(TOPOLOGY)).endsWith("get backups.upm.syntropycloud.io");
    assertThat(Hint.PARAMETERS.render(new Subject("Database", "shop", "app")))
        .endsWith("edit database.upm.syntropycloud.io app");
  }
}
