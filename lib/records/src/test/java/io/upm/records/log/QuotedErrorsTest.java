package io.upm.records.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotedErrorsTest {
  /** The text between « and » must be hidden, and all other text must stay. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "the load failed: ERROR 1062 (23000) at line 5: Duplicate entry «'it's 4711'» for key 't.PRIMARY'. Choose another backup.",
        "error 1064: the right syntax to use near «'IDENTIFIED BY 'secret''» at line 1",
        "ERROR: invalid input value for enum mood: «\"a\" 4711\"». Fix the type, or omit --table.",
        "DETAIL: Key (id)=«(4711)» already exists.",
        "DETAIL: Failing row contains «(4711, null).\nCONTEXT: COPY t, line 1: \"4711\"»",
        "syntax error at or near «\"a\" and the rest of a truncated val…»",
        "LINE 1: «ALTER ROLE \"app\" PASWORD 'secret'»",
        "ERR unknown command 'x', with args beginning with: «'secret'»",
        "spec.parameters.variables.a: «\"4711\"» is not allowed: use \"on\"; spec.parameters.variables.b.c: «\"x\" y\"» is not allowed: use bytes",
        "spec.parameters.variables: \"wrok_mem\" is not allowed: use a listed setting",
        "The role \"app\" can't be dropped. Run: upm status 'orders'"
      })
  void hidesValuesAndKeepsTheAdvice(String template) {
    String masked = QuotedErrors.mask(template.replaceAll("[«»]", ""));

    assertThat(masked).isEqualTo(template.replaceAll("«[^»]*»", LogLiterals.MASK));
    assertThat(QuotedErrors.mask(masked)).isEqualTo(masked);
  }
}
