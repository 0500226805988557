package io.upm.plugin.mysql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.GtidSet;
import org.junit.jupiter.api.Test;

class StuckCommitsTest {
  private static final String OWN = "3db09349-0634-11f2-b322-9aab85f1d5ee";
  private static final String OTHER = "41d86238-0634-11f2-bdd8-16d3774a891b";

  @Test
  void findsOwnedGtidsWhoseUuidDirectlyFollowsAThreadId() {
    String owned = OWN + ":106#191:107#192" + OWN + ":batch_1:1#193" + OTHER + ":4#7";

    assertThat(StuckCommits.parseOwned(owned, OWN))
        .isEqualTo(GtidSet.parse(OWN + ":106-107:batch_1:1"));
    assertThat(StuckCommits.parseOwned("", OWN)).isEqualTo(GtidSet.EMPTY);
  }
}
