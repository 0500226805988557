package io.upm.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE DATABASE shop;\nCREATE USER app\n\tPASSWORD\n'hunter2';",
        "CREATE USER app IDENTIFIED\nWITH sha256_password\nBY \"hunter2\";",
        "\\set pw 'hunter2'\nCREATE USER app PASSWORD :'pw';",
        "SELECT 1;\nSET @pw := 'hunter2';",
        "CREATE SUBSCRIPTION s CONNECTION 'host=a password=hunter2' PUBLICATION p;",
        "host all all all ldap ldapbindpasswd=a;hunter2 ldapbasedn=dc=a",
        "host all all all ldap ldapbindpasswd=\"a hunter2\"",
        "host all all all ldap \"ldapbindpasswd=a hunter2\"",
        "host all all all radius radiussecrets=a, hunter2",
        "host all all all radius radiussecrets=\"\"\"a\"\",\"\"b hunter2\"\"\""
      })
  void masksAParameterAlsoInJsonAndInAConfigurationFile(String value) {
    String setting = value.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n");

    assertThat(List.of(value, TextNode.valueOf(value).toString(), "a = '%s'".formatted(setting)))
        .map(redaction::text)
        .noneMatch(text -> text.contains("hunter2"));
  }

  @Test
  void keepsReferencesToASecret() {
    assertThat(
            List.of(
                "CREATE USER app PASSWORD '${secret:app}';",
                "CREATE SUBSCRIPTION s CONNECTION 'host=a password=${secret:app-password}';",
                "host all all all ldap ldapbindpasswd=${secret:ldap} ldapbasedn=dc=a"))
        .allSatisfy(text -> assertThat(redaction.text(text)).isEqualTo(text));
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
