package io.upm.plugin.mysql.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        .contains(
            "ALLOW_INVALID_DATES",
            "*/ TRIGGER g",
            "DO 1;\nRANDOM\n",
            "comment\nRANDOM\n",
            "*/ EVENT e",
            "DO 3;\n;;\n");
  }

  @Test
  void keepsSuchTextInADumpWithCheckedPrograms() throws IOException {
    assertThat(repair(DumpRepair.CHECKED_PROGRAMS + "\n" + DATES + PROGRAMS))
        .contains("ALLOW_INVALID_DATES")
        .endsWith(PROGRAMS);
  }

  @Test
  void notesOnlyUncheckedPrograms(@TempDir Path folder) throws IOException {
    Path unchecked = folder.resolve("unchecked");
    List<String> sed =
        DumpRepair.into(new ProcessSpec(List.of("mysql"), Map.of(), folder), unchecked)
            .program()
            .command();

    filter(sed, DumpRepair.CHECKED_PROGRAMS + "\n" + PROGRAMS);
    assertThat(unchecked).isEmptyFile();
    filter(sed, DATES);
    assertThat(unchecked).isEmptyFile();
    filter(sed, DATES + DumpRepair.CHECKED_PROGRAMS + "\n" + PROGRAMS);
    assertThat(unchecked).isNotEmptyFile();
  }

  private static String repair(String dump) throws IOException {
    return filter(List.of("sed", DumpRepair.importScript(List.of())), dump);
  }

  private static String filter(List<String> command, String dump) throws IOException {
    Process sed = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream input = sed.getOutputStream()) {
      input.write(dump.getBytes(StandardCharsets.UTF_8));
    }
    return new String(sed.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
