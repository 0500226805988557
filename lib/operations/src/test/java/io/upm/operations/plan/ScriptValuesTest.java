package io.upm.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptValuesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO logins VALUES ('admin', 'hunter2');",
        "-- the user's login\ninsert into logins values (\"hunter2\")",
        "INSERT INTO logins VALUES ('a;b', 'it''s\nhunter2');",
        "INSERT INTO logins VALUES ('it\\'s', 'hunter2');",
        "INSERT INTO logins VALUES ($x$hunter2$x$);",
        "UPDATE logins SET hash = crypt('hunter2', gen_salt('bf'));",
        "ALTER DATABASE shop SET app.signing_key = 'hunter2';",
        "DO $$ BEGIN NULL; key := 'hunter2'; END $$;",
        "COPY logins FROM stdin WITH (FORMAT csv);\nadmin,hunter2\n\\.\n",
      })
  void hidesTheStringsThatAScriptStores(String script) {
    ObjectNode set = JsonNodeFactory.instance.objectNode();
    set.putObject("spec").putObject("parameters").put("init_sql", script);

    assertThat(
            List.of(
                Redaction.inParameters(set).toString(),
                new Redaction(List.of()).object(set).toString(),
                FieldChanges.between(JsonNodeFactory.instance.objectNode(), set).toString()))
        .allSatisfy(shown -> assertThat(shown).contains(Redaction.MASK).doesNotContain("hunter2"));
  }

  @Test
  void keepsNamesCodeAndReferences() {
    String script =
        """
        INSERT INTO "Logins" VALUES (1, %s, '${secret:app}');
        GRANT SELECT ON shop.* TO 'app'@'%%';
        DO $$ BEGIN DROP TABLE old; END $$;
        CREATE DATABASE "Shop";
        """;

    assertThat(Redaction.inValue(script.formatted("'x'")))
        .isEqualTo(script.formatted(Redaction.MASK));
    assertThat(Redaction.inValue("\"$user\", 'public'")).isEqualTo("\"$user\", 'public'");
  }
}
