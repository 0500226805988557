package io.upm.plugin.mysql.dump;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientReadingTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 'it\\'s', 'it''s', \"C:\\\\Code\", `a\\` -- it's",
        "SELECT 1 /* it's \\C */ # it's\n, 1--1 --",
        "SELECT /*+ INDEX(`t` `i`) */ 1",
        "SELECT '/*!50000 x */', '\nDELIMITER ;;\n'",
        "(\ndelimiter CHAR(1),\ndelimiter2 TEXT\n) DO 1",
        "SELECT '$2y$10$', 'App\\\\Controller'",
        "SELECT '--\u00e5--', 'C:\\\\Code' -- ends with $$",
        "AS $$ return /\\d'/ $$"
      })
  void acceptsOrdinaryText(String text) {
    assertThat(ClientReading.isFaithful(text, "", "utf8mb4")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT \"a\\\"",
        "DO 1 --\1 \\C gbk",
        "DO /*+ ' */ '\\C gbk'",
        "DO 1 /*!90000 ; DO 2 */",
        "DO 1 # \0",
        "SELECT 1\ndelimiter; BEGIN\nx: LOOP",
        "SELECT 1\ndelimiter -- a\n, 2",
        "AS $$ ' $$ \\C gbk '",
        "DO 1 /*\n/*!50001 SET character_set_client = gbk */;\n"
      })
  void refusesWhatTheClientOrTheFilterWouldChange(String text) {
    assertThat(ClientReading.isFaithful(text, "ANSI_QUOTES", "utf8mb4")).isFalse();
  }
}
