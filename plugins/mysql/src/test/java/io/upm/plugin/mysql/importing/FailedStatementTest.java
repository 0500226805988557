package io.upm.plugin.mysql.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.dump.SourcePosition;
import io.upm.plugin.mysql.importing.FailedStatement.Remedy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages have the form that MySQL 8.4 gives them. */
class FailedStatementTest {
  private static final ImportedDatabases IMPORTED = new ImportedDatabases(List.of("shop"));
  private static final String NO_DEFINER =
      "Access denied; you need (at least one of) the SUPER or SET_ANY_DEFINER privilege(s) for this operation";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          CREATE DEFINER=`root`@`%` PROCEDURE `shop`.`p`() DO 1 | root@%
          CREATE DEFINER="a""b"@"%" PROCEDURE p() DO 1 | a"b@%
          CREATE DEFINER=root@localhost trigger t BEFORE INSERT ON o FOR EACH ROW DO 1 | root@localhost
          CREATE DEFINER=`a``@``b`` EVENT `@`%` PROCEDURE `p`() DO 1 | a`@`b` EVENT @%
          ALTER ALGORITHM=UNDEFINED DEFINER=`root`@`%` SQL SECURITY DEFINER VIEW `v` AS SELECT 1 | root@%
          CREATE OR REPLACE ALGORITHM=MERGE DEFINER=`root`@`%` SQL SECURITY INVOKER VIEW `v` AS SELECT 1 |
          CREATE DEFINER=`root`@`%` EVENT shop.e ON SCHEDULE EVERY 1 DAY DO DO 1 |
          ALTER EVENT shop.idle DO DO 1 |
          """)
  void admitsADefinitionAndNamesTheAccountThatClientsCouldUse(
      String query, @Nullable String definer) {
    FailedStatement failed = failure(1227, NO_DEFINER, query);

    assertThat(failed.remedy(IMPORTED)).isEqualTo(Remedy.ADMIT);
    assertThat(failed.needsSuper()).isTrue();
    assertThat(failed.definer()).isEqualTo(Optional.ofNullable(definer));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          SKIP | 1044 | Access denied for user 'u'@'localhost' to database 'other' | CREATE DEFINER=`root`@`%` PROCEDURE `other`.`p`()
          SKIP | 1370 | alter routine command denied to user 'u'@'localhost' for routine 'other.p' | DROP PROCEDURE other.p
          SKIP | 1305 | PROCEDURE other.p does not exist | DROP PROCEDURE other.p
          SKIP | 1227 | Access denied; you need (at least one of) the RELOAD or FLUSH_PRIVILEGES privilege(s) for this operation | FLUSH PRIVILEGES
          ADMIT | 1370 | alter routine command denied to user 'u'@'localhost' for routine 'shop.p' | DROP PROCEDURE p
          ADMIT | 1227 | Access denied; you need (at least one of) the SUPER privilege(s) for this operation | CREATE SPATIAL REFERENCE SYSTEM 5000
          NONE | 1305 | PROCEDURE shop.p does not exist | DROP PROCEDURE p
          NONE | 1370 | execute command denied to user 'u'@'localhost' for routine 'shop.f' | insert into orders values (f())
          NONE | 1227 | Access denied; you need (at least one of) the FILE privilege(s) for this operation | /* tool */ CREATE TABLE t (n INT) DATA DIRECTORY '/d'
          NONE | 1049 | Unknown database 'other' | RENAME TABLE shop.t TO other.t, shop.new TO shop.t
          NONE | 1049 | Unknown database 'other' | CREATE ALGORITHM=MERGE DEFINER=`a`@`%` SQL SECURITY INVOKER VIEW `v` AS TABLE other.t
          """)
  void skipsOnlyWhatIsNotImported(Remedy remedy, int error, String reason, String query) {
    assertThat(failure(error, reason, query).remedy(IMPORTED)).isEqualTo(remedy);
  }

  @Test
  void doesNotGuessWhereTheStatementStarts() {
    assertThat(
            failure(
                    1227,
                    NO_DEFINER,
                    "ALTER EVENT '. Query: 'CREATE DEFINER=`root`@`%` PROCEDURE `p`()")
                .remedy(IMPORTED))
        .isEqualTo(Remedy.NONE);
  }

  @Test
  void recognizesAStatementInAnotherWorkerButNotAtAnotherPosition() {
    FailedStatement first = failure(1227, NO_DEFINER, "ALTER EVENT e DO DO 1");

    assertThat(first.end()).contains(new SourcePosition("binlog.000004", 4538));
    assertThat(first.isSameAs(changed(first, "Worker 1(.*):107", "Worker 3$1:108"))).isTrue();
    assertThat(first.isSameAs(changed(first, "Worker.*4538; ", ""))).isTrue();
    assertThat(first.isSameAs(changed(first, "4538", "4000"))).isFalse();
    assertThat(first.isSameAs(changed(first, "EVENT e", "EVENT f"))).isFalse();
  }

  private static FailedStatement changed(
      FailedStatement failed, String pattern, String replacement) {
    return new FailedStatement(
        failed.error(), failed.message().replaceFirst(pattern, replacement), failed.gtid());
  }

  private static FailedStatement failure(int error, String reason, String query) {
    String gtid = "2473acfe-071e-11f2-ae8b-ca7ea22cb165:107";
    return new FailedStatement(
        error,
        "Worker 1 failed executing transaction '%s' at source log binlog.000004, end_log_pos 4538; Error '%s' on query. Default database: ''. Query: '%s'"
            .formatted(gtid, reason, query),
        gtid);
  }
}
