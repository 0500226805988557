package io.upm.plugin.mysql.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.account.SuperuserPlan.Account;
import io.upm.plugin.mysql.config.AllowedNetwork;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SuperuserPlanTest {
  private static final List<AllowedNetwork> OFFICE =
      List.of(AllowedNetwork.parse("10.1.0.0/16").orElseThrow());

  @Test
  void withoutALimitNothingChangesNotEvenAUsersOwnLock() {
    var locked =
        new Account(
            "root",
            "%",
            /* locked= */ true,
            /* marked= */ false,
            "sha2",
            "00",
            /* rotating= */ false);

    assertThat(
            new SuperuserPlan("root", List.of(AllowedNetwork.ALL), List.of(locked), Set.of())
                .statements())
        .isEmpty();
  }

  @Test
  void theAgentHasItsAccountBeforeTheGeneralOneIsLocked() {
    assertThat(
            new SuperuserPlan("root", OFFICE, List.of(anywhere(/* rotating= */ false)), Set.of())
                .statements())
        .filteredOn(sql -> sql.startsWith("RENAME") || sql.startsWith("ALTER"))
        .map(sql -> sql.replaceFirst("RENAME .* TO |ALTER USER IF EXISTS ", ""))
        .containsExactly(
            "`root`@`127.0.0.1`",
            "`root`@`10.1.0.0/16`",
            "`upm.reader`@`%`",
            "`root`@`%` ACCOUNT LOCK");
  }

  @Test
  void noAccountIsCreatedDuringAPasswordRotation() {
    assertThat(
            new SuperuserPlan("root", OFFICE, List.of(anywhere(/* rotating= */ true)), Set.of())
                .blocker())
        .isPresent();
  }

  @Test
  void aRemovedNetworksAccountIsDroppedUnlessItIsADefiner() {
    List<Account> existing =
        List.of(anywhere(/* rotating= */ false), marked("10.0.0.0/8"), marked("192.168.0.0/16"));
    var plan = new SuperuserPlan("root", OFFICE, existing, Set.of("root@10.0.0.0/8"));

    assertThat(plan.statements())
        .contains(
            "ALTER USER IF EXISTS `root`@`10.0.0.0/8` ACCOUNT LOCK",
            "DROP USER IF EXISTS `root`@`192.168.0.0/16`")
        .doesNotContain("DROP USER IF EXISTS `root`@`10.0.0.0/8`");
    assertThat(plan.hiddenNetwork()).isPresent();
    assertThat(
            new SuperuserPlan("root", OFFICE, existing, Set.of("root@192.168.0.0/16"))
                .hiddenNetwork())
        .isEmpty();
  }

  private static Account anywhere(boolean rotating) {
    return new Account(
        "root", "%", /* locked= */ false, /* marked= */ false, "sha2", "00", rotating);
  }

  private static Account marked(String host) {
    return new Account(
        "root", host, /* locked= */ false, /* marked= */ true, "sha2", "00", /* rotating= */ false);
  }
}
