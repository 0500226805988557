package io.upm.plugin.postgresql.replication;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.postgresql.engine.HeldPrimaryStart;
import io.upm.plugin.postgresql.engine.StoppedPrimary;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives a {@linkplain HeldPrimaryStart held server} the role that its topology has chosen. */
public final class ReleaseStart implements AgentAction<ReleaseStart.Parameters> {
  public static final String NAME = "release-start";

  private final Supplier<HeldPrimaryStart> start;

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "End of the server's WAL, as its agent reports it. Nothing is done if the server has run since.")
          @NotBlank
          String position,
      @JsonPropertyDescription(
              "Until when the server may start as the primary, in seconds since 1970. If omitted, it starts as a standby.")
          @Pattern(regexp = "\\d{1,12}", message = "a number of seconds")
          @Nullable String primaryUntil) {}

  public ReleaseStart(Supplier<HeldPrimaryStart> start) {
    this.start = start;
  }

  @Override
  public boolean internal() {
    return true;
  }

  /** A call that arrives late must not stop the server. */
  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, false, ActionDescriptor.Engine.ANY, false);
  }

  @Override
  public String description() {
    return "Used by a PostgresReplication: lets a cleanly stopped primary with unlogged tables"
        + " start as the primary or as a standby.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Optional<Instant> until =
        Optional.ofNullable(parameters.primaryUntil())
            .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)));
    Optional<StoppedPrimary> observed = StoppedPrimary.parse(parameters.position());
    if (observed.isEmpty() || !start.get().release(context.instance(), observed.get(), until)) {
      return new ActionResult("the server is not waiting at that position", Map.of());
    }
    return new ActionResult(
        until
            .map(time -> "the server may start as the primary until " + time)
            .orElse("the server starts as a standby, which empties its unlogged tables"),
        Map.of());
  }
}
