package io.upm.plugin.mysql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.MaskScript;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaskErrorsTest {
  private static final MaskErrors ERRORS =
      new MaskErrors(new MaskScript("UPDATE people SET a = mail"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          1146 | Table 'shop.people' doesn't exist                 | Table 'shop.people' does not exist
          1054 | Unknown column 'mail' in 'field list'             | Unknown column 'mail' in the field list
          1054 | Unknown column 'secret' in 'field list'           | Unknown column <redacted>
          1062 | Duplicate entry 'a' secret' for key 'people.mail' | Duplicate entry <redacted>
          1526 | Table has no partition for value 4711             | Table has no partition for value <redacted>
          1644 | secret                                            | SIGNAL has raised it
          """)
  void showsTheLineAndNoValue(int code, String message, String shown) {
    String output =
        "mysql: [Warning] A warning\nERROR %d (HY000) at line 3: %s\n".formatted(code, message);

    assertThat(ERRORS.ofScript(MaskErrors.ClientError.in(output).orElseThrow()))
        .hasMessage("The masking script failed: line 3: error %d: %s".formatted(code, shown));
  }
}
