package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;

class OutageCountsTest {
  private final OutageCounts counts = new OutageCounts();

  @Test
  void eachFailoverAndEachLossOfTheQuorumCountsOnce() {
    observe("a", 3);
    observe("a", 2);
    assertThat(counts.totals()).isEqualTo(new OutageCounts.Totals(0, 0, 0, 0));

    observe("a", 1);
    observe("", 1);
    observe("b", 2);
    assertThat(counts.totals()).isEqualTo(new OutageCounts.Totals(1, 1, 0, 0));
  }

  @Test
  void downIsFalseOnlyBetweenWrites() {
    String down = "UnitSet orders in namespace shop is down: not Ready\n";
    counts.onStatusText(down, 5);
    counts.onStatusText(down, 5);
    counts.onStatusText(down, 9);
    assertThat(counts.totals().falseDowns()).isZero();

    counts.onStatusText("UnitSet orders in namespace shop is serving: Ready\n", 12);
    assertThat(counts.totals().falseDowns()).isOne();
  }

  private void observe(String primary, int readyMembers) {
    var status = JsonNodeFactory.instance.objectNode().put("source", primary);
    for (int member = 0; member < 3; member++) {
      status.withObject("/topology/unit" + member).put("ready", member < readyMembers);
    }
    counts.onTopologyStatus(status);
  }
}
