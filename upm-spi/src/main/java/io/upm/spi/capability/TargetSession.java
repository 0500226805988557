package io.upm.spi.capability;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/**
 * The session to act on. It is named {@code ID@START}, where the second part tells it from later
 * sessions with the same id. A user may omit that part. Both have letters, digits and any of {@code
 * _ : . -}, and the second also {@code +}. The id is a user's text, so compare it with the engine's
 * ids before you send it.
 */
public record TargetSession(
    @JsonPropertyDescription("The session, as the first column of upm top shows it.")
        @NotNull
        @Pattern(
            regexp = "[\\w:.-]{1,128}(@[\\w:.+-]{1,64})?",
            message = "an id from the first column of upm top")
        String session) {
  /** Returns the first part. */
  public String id() {
    return session.split("@", 2)[0];
  }

  /** Whether the engine's current session with this id is the one that was meant. */
  public boolean startedAt(String start) {
    return session.equals(id()) || session.equals(id() + "@" + start);
  }
}
