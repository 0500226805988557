package io.upm.plugin.mysql.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.provision.ApplyUser.Grant;
import io.upm.plugin.mysql.provision.ApplyUser.Parameters;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class GrantChangeTest {
  @Property(tries = 1000)
  void itsChangesMakeThePresentTheWanted(
      @ForAll("privileges") Map<String, Set<String>> present,
      @ForAll("privileges") Map<String, Set<String>> wanted) {
    var after = new TreeMap<String, Set<String>>();
    present.forEach((place, some) -> after.put(place, new TreeSet<>(some)));
    for (GrantChange change : GrantChange.between(present, wanted)) {
      assertThat(Collections.disjoint(change.granted(), change.revoked())).isTrue();
      Set<String> at = after.computeIfAbsent(change.pattern(), place -> new TreeSet<>());
      assertThat(at.containsAll(change.revoked())).isTrue();
      assertThat(Collections.disjoint(at, change.granted())).isTrue();
      at.addAll(change.granted());
      at.removeAll(change.revoked());
    }

    assertThat(without(after)).isEqualTo(without(wanted));
    assertThat(GrantChange.between(after, wanted)).isEmpty();
  }

  @Property(tries = 200)
  void whatIsAsItShouldBeIsLeftAlone(@ForAll("privileges") Map<String, Set<String>> present) {
    assertThat(GrantChange.between(present, present)).isEmpty();
  }

  @Test
  void readsWhatTheServerReports() {
    assertThat(
            GrantChange.parseCurrent(
                List.of(
                    row("app", "SELECT", "NO"),
                    row("app", "INSERT", "NO"),
                    row("shop\\_eu", "USAGE", "YES"),
                    row("bad", "SELECT` ON *.* TO x", "NO"))))
        .isEqualTo(
            Map.of(
                "app", Set.of("SELECT", "INSERT"),
                "shop\\_eu", Set.of("GRANT OPTION"),
                "bad", Set.of()));
  }

  @Test
  void anUnderscoreIsNoWildcardAndAllIsEachByItself() {
    Parameters wanted =
        new Parameters(
            "app",
            "%",
            "app",
            List.of(
                new Grant("shop_eu", List.of(Privilege.SELECT)),
                new Grant("shop_eu", List.of(Privilege.CREATE_VIEW)),
                new Grant("all", List.of(Privilege.ALL, Privilege.SELECT))),
            null,
            null);

    assertThat(wanted.privileges(false, false).get("shop\\_eu"))
        .containsExactly("CREATE VIEW", "SELECT");
    assertThat(wanted.privileges(true, false).get("shop_eu"))
        .containsExactly("CREATE VIEW", "SELECT");
    assertThat(wanted.privileges(false, false).get("all"))
        .hasSize(Privilege.values().length - 1)
        .doesNotContain("ALL", "GRANT OPTION");
  }

  @Test
  void databasesAreInLowerCaseWhereTheServerKeepsThemSo() {
    Parameters wanted =
        new Parameters(
            "app", "%", "app", List.of(new Grant("Shop", List.of(Privilege.SELECT))), null, null);

    assertThat(wanted.privileges(false, true)).containsOnlyKeys("shop");
    assertThat(wanted.privileges(false, false)).containsOnlyKeys("Shop");
  }

  @Test
  void aPrefixMatchesNoSystemDatabase() {
    for (String name : List.of("m*", "MySQL*", "mysql_*", "s*", "perf*", "upm*", "upm_import_a*")) {
      assertThatThrownBy(() -> new GrantedDatabases(name).pattern(/* literal= */ false))
          .hasMessageContainingAll(name, "matches no system database");
    }
    assertThat(List.of("*", "a*b", "a**", "a%", "mysql"))
        .noneMatch(name -> name.matches(GrantedDatabases.RULE));
    var allowed = new GrantedDatabases("system_*");
    assertThat(allowed.declared()).matches(GrantedDatabases.RULE);
    assertThat(allowed.pattern(/* literal= */ false)).isEqualTo("system\\_%");
    assertThatThrownBy(() -> allowed.pattern(/* literal= */ true))
        .hasMessageContaining("partial_revokes");
  }

  @Test
  void usersComeFromAddressesAsNamesAreNotLookedUp() {
    for (String host :
        List.of(
            "%",
            "10.1.%",
            "10.1.0.0/255.255.0.0",
            "198.51.100.0/24",
            "2001:db8::1",
            "fd00:%",
            "::ffff:10.1.2.3",
            "localhost")) {
      assertThat(host).matches(UserRules.ADDRESS);
    }
    for (String host :
        List.of("", "web-0.web.apps.svc", "%.example.com", "cafe", "web", "FD00::1")) {
      assertThat(host).doesNotMatch(UserRules.ADDRESS);
    }
  }

  @Test
  void namesThatCouldBeMoreThanNamesAreNone() {
    for (String name : List.of("app", "shop_eu", "a-b", "1", "$x", "x".repeat(64), "mysqlx")) {
      assertThat(name).matches(Sql.DATABASE);
    }
    for (String name :
        List.of(
            "",
            "mysql",
            "MySQL",
            "sys",
            "Information_Schema",
            "a`b",
            "a.b",
            "a%",
            "a\\b",
            "x".repeat(65),
            "-a",
            "ä")) {
      assertThat(name).doesNotMatch(Sql.DATABASE);
    }
    assertThat("app.reader").matches(UserRules.USER);
    for (String name : List.of("mysql.sys", "MYSQL.session", "a'b", "a@b", "x".repeat(33), "")) {
      assertThat(name).doesNotMatch(UserRules.USER);
    }
    for (String host : List.of("%", "10.1.0.0/255.255.0.0", "fd00::%", "a-b.example.com")) {
      assertThat(host).matches(UserRules.HOST);
    }
    assertThat("a'b").doesNotMatch(UserRules.HOST);
  }

  @Provide
  Arbitrary<Map<String, Set<String>>> privileges() {
    return Arbitraries.maps(
            Arbitraries.of("app", "shop\\_eu", "shop_eu", "a%"),
            Arbitraries.of("SELECT", "INSERT", "CREATE VIEW", GrantChange.GRANT_OPTION)
                .set()
                .ofMaxSize(4))
        .ofMaxSize(4);
  }

  private static Map<String, Set<String>> without(Map<String, Set<String>> all) {
    var some = new TreeMap<>(all);
    some.values().removeIf(Set::isEmpty);
    return some;
  }

  private static Map<String, String> row(String place, String privilege, String handsOn) {
    return Map.of("place", place, "privilege", privilege, "hands_on", handsOn);
  }
}
