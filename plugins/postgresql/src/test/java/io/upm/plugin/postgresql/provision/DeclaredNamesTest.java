package io.upm.plugin.postgresql.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeclaredNamesTest {
  @Test
  void readsListsAsPeopleWriteThem() {
    assertThat(
            DeclaredNames.parseList("f", " sales,Two Words , \"a,\"\"b\"\" \",,uuid-ossp,sales,\n"))
        .containsExactly("sales", "Two Words", "a,\"b\" ", "uuid-ossp");
    assertThat(DeclaredNames.parseList("f", "")).isEmpty();
    assertThatThrownBy(() -> DeclaredNames.parseList("options.schemas", "a, \"b"))
        .hasMessageStartingWith(
            "spec.options.schemas: \"a, \"b\" is not allowed: comma-separated names");
  }

  @Test
  void countsBytesAndNotLetters() {
    assertThat(DeclaredNames.requireFits("name", "ü".repeat(31) + "a")).hasSize(32);
    assertThatThrownBy(() -> DeclaredNames.requireFits("name", "ü".repeat(32)))
        .hasMessageEndingWith("at most 63 bytes in UTF-8");
  }

  @Test
  void leavesTheServersOwnNamesAlone() {
    assertThat(List.of("pg_monitor", "public", "none", "upm:ALL:shop", ""))
        .noneMatch(name -> name.matches(DeclaredNames.ROLE));
    assertThat(List.of("PUBLIC", "publicity", "a-b", "none\n"))
        .allMatch(name -> name.matches(DeclaredNames.ROLE));
    assertThat(List.of("postgres", "template0", "template1"))
        .noneMatch(name -> name.matches(DeclaredNames.DATABASE));
  }

  @Test
  void longNamesThatBeginAlikeHaveCarriersOfTheirOwn() {
    assertThat(
            Stream.of("a", "b")
                .map(end -> GrantRoles.of(DatabasePrivilege.REFERENCES, "x".repeat(62) + end)))
        .doesNotHaveDuplicates()
        .allMatch(DeclaredNames::fits);
  }
}
