package io.upm.runtime.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.upm.api.DatabaseUser;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.spi.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProvisionRulesTest {
  @Test
  void anOptionMayNotContradictTheOwner() {
    assertThat(check("owner: alice, options: {keeper: bob}"))
        .extracting(Problem::sentence)
        .containsExactly(
            "spec.options.keeper: \"bob\" is not allowed: omit it, because spec.owner sets it to \"alice\"");
  }

  @Test
  void anOptionMayRepeatOrReplaceTheOwner() {
    assertThat(check("owner: alice, options: {keeper: alice, ink: blue}")).isEmpty();
    assertThat(check("options: {keeper: bob}")).isEmpty();
  }

  @Test
  void aUserGetsNoSystemAccountAsARole() {
    DatabaseUser user = Declarations.user("options: {roles: 'staff, root'}");

    assertThat(ProvisionRules.check(user, new AcmeEngine().offers("1.0"), List.of("root")))
        .extracting(Problem::field, Problem::value)
        .containsExactly(tuple("spec.options.roles", "root"));
  }

  private static List<Problem> check(String spec) {
    return ProvisionRules.check(
        Declarations.database(spec), new AcmeEngine().offers("1.0"), List.of());
  }
}
