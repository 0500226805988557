package io.upm.plugin.mysql.provision;

import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Locale;

/** The databases of a grant: one name, or all names with a prefix, as in {@code test_shop_*}. */
record GrantedDatabases(String declared) {
  static final String RULE = Sql.DATABASE + "\\*?";
  static final String RULE_WORDS = Sql.DATABASE_WORDS + "; a final * matches any ending";

  /** The beginnings of the names of MySQL's, Router's and UPM's own databases. */
  private static final List<String> RESERVED =
      List.of(
          "mysql_innodb_cluster_",
          "sys",
          "information_schema",
          "performance_schema",
          "ndbinfo",
          "upm_import_");

  /** Whether these databases include all of the others. */
  boolean includes(GrantedDatabases other) {
    return isPrefix() ? other.declared.startsWith(prefix()) : equals(other);
  }

  /**
   * Returns the form that the server stores.
   *
   * @param literal whether the server has no patterns, because of partial revokes
   * @throws PluginException of kind USER if a prefix is not allowed
   */
  String pattern(boolean literal) {
    if (!isPrefix()) {
      return literal ? declared : GrantChange.pattern(declared);
    }
    if (literal) {
      throw notAllowed("a name without *, because the server has partial_revokes");
    }
    String start = prefix().toLowerCase(Locale.ROOT);
    if (RESERVED.stream()
        .anyMatch(
            name -> name.startsWith(start) || (name.endsWith("_") && start.startsWith(name)))) {
      throw notAllowed("a prefix that matches no system database");
    }
    return GrantChange.pattern(prefix()) + "%";
  }

  private boolean isPrefix() {
    return declared.endsWith("*");
  }

  private String prefix() {
    return declared.substring(0, declared.length() - 1);
  }

  private PluginException notAllowed(String allowed) {
    return PluginException.user(new Problem("spec.grants.database", declared, allowed).sentence());
  }
}
