package io.upm.plugin.mysql.dump;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DumpRepairTest {
  private static final String DATES =
      "/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;\n";
  private static final String PROGRAMS =
      """
      DELIMITER ;;
      /*!50003 CREATE*/ /*!50017 DEFINER=`a`@`%`*/ /*!50003 TRIGGER g BEFORE INSERT ON t FOR EACH ROW DO 1; */;;
      DELIMITER ;
      DELIMITER ;;
      CREATE DEFINER=`a`@`%` PROCEDURE `p`()
      DO 2 -- comment ;;
      DELIMITER ;
      /*!50003 SET sql_mode              = @saved_sql_mode */ ;
      /*!50106 CREATE*/ /*!50106 EVENT e ON SCHEDULE EVERY 1 DAY DO DO 3; */ ;;
      """;

  @Test
  void repairsTheProgramsThatMysqldumpHasWritten() throws IOException {
    assertThat(repair("-- MySQL dump\n" + DATES + PROGRAMS).replaceAll(";;\\w{12}", "RANDOM"))
        .contains("ALLOW_INVALID_DATES", "*/ TRIGGER g", "DO 1;\nRANDOM\n", "comment\nRANDOM\n", "*/ EVENT e", "DO 3;\n;;\n");
  }

  @Test
  void keepsSuchTextInADumpWithCheckedPrograms() throws IOException {
    assertThat(repair(DumpRepair.CHECKED_PROGRAMS + "\n" + DATES + PROGRAMS)).contains("ALLOW_INVALID_DATES").endsWith(PROGRAMS);
  }

  private static String repair(String dump) throws IOException {
    Process sed = new ProcessBuilder("sed", DumpRepair.importScript()).redirectErrorStream(true).start();
    try (OutputStream input = sed.getOutputStream()) {
      input.write(dump.getBytes(StandardCharsets.UTF_8));
    }
    return new String(sed.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
