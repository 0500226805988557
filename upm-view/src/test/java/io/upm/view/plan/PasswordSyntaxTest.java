package io.upm.view.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PasswordSyntaxTest {
  private final Redaction redaction = new Redaction(List.of());

  @Test
  void masksPasswordsInTheSyntaxOfEachEngine() {
    assertThat(
            List.of(
                "ALTER ROLE a PASSWORD 'it''s hunter2'",
                "alter role a password E'\\' hunter2'",
                "ALTER ROLE a PASSWORD $x$hunter2$x$",
                "ALTER ROLE a PASSWORD 'a''hunter2",
                "CREATE USER a IDENTIFIED WITH sha256_password BY 'hunter2'",
                "ALTER USER a IDENTIFIED BY 'x' REPLACE 'hunter2'",
                "SET PASSWORD FOR 'a'@'%' = 'hunter2'",
                "acl setuser a on >hunter2",
                "AUTH a hunter2",
                "config set requirepass hunter2",
                "addauth digest a:hunter2",
                "SCRAM-SHA-512=[password=hunter2]",
                "{\"password\":\"a\\\"hunter2\"}",
                "curl -u elastic:hunter2 https://example.com"))
        .map(redaction::text)
        .noneMatch(text -> text.contains("hunter2"));
  }

  @Test
  void keepsMessagesAboutPasswords() {
    assertThat(
            List.of(
                "password authentication failed for user \"shop\"",
                "Access denied (using password: YES)",
                "AUTH failed for a",
                "the key 'password' is missing"))
        .allMatch(text -> redaction.text(text).equals(text));
  }

  @Test
  void masksMistypedStatementsInLogs() {
    assertThat(
            List.of(
                "ERROR: syntax error at or near \"hunter2\"",
                "STATEMENT: ALTER ROLE a PASSWORD hunter2",
                "STATEMENT: ALTER ROLE a PASWORD 'hunter2'",
                "\t'hunter2'"))
        .map(redaction::logLine)
        .noneMatch(line -> line.contains("hunter2"));
  }
}
