package io.upm.operations.plan;

import com.fasterxml.jackson.annotation.JsonValue;

/** One way in which a change can do harm. */
public record Risk(Kind kind, String message) {
  /** What approval rules select by. */
  public enum Kind {
    INTERRUPTS_CLIENTS("interruptsClients"),
    LOSES_DATA("losesData"),
    REDUCES_RECOVERY("reducesRecovery"),
    WIDENS_ACCESS("widensAccess");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    @JsonValue
    public String text() {
      return text;
    }
  }
}
