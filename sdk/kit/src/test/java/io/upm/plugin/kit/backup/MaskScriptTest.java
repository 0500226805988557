package io.upm.plugin.kit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaskScriptTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          relation "customer" does not exist                   | relation "customer" does not exist
          invalid input syntax for type integer: "ann@shop.eu" | invalid input syntax for type integer: <redacted>
          Duplicate entry 'O'Brien' for key 'customer.email'   | Duplicate entry <redacted>
          column "email" rejects "ann@shop.eu                  | column "email" rejects <redacted>
          invalid value: ""ann" smith"                         | invalid value: <redacted>
          could not extend "base/5/1": No space left on device | The volume became full
          """)
  void errorQuotesOnlyWhatTheScriptHas(String error, String shown) {
    assertThat(new MaskScript("UPDATE Customer SET email = id").failure(error))
        .hasMessageContaining(shown)
        .message()
        .doesNotContain("ann", "Brien", "'O");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-- UPDATE users SET email = NULL;", "\uFEFF/* later\n*/ ;\r\n# todo\n"})
  void scriptWithOnlyCommentsIsRefused(String comments) {
    assertThatThrownBy(() -> MaskScript.parse(comments)).hasMessageContaining("only comments");
    assertThat(MaskScript.parse(comments + "\nTRUNCATE users").text())
        .endsWith("users")
        .doesNotContain("\uFEFF");
  }
}
