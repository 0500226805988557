package io.upm.plugin.kit.volume;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The action {@code discard-replaced}, which deletes what a {@link DataExchange} moved aside. It
 * requires a running server, as proof that the new data is good.
 */
public final class DiscardReplaced implements AgentAction<DiscardReplaced.NoParameters> {
  private final List<String> prefixes;

  /** The action has no parameters. */
  public record NoParameters() {}

  /**
   * Creates the action.
   *
   * @param otherPrefixes the name prefixes of other directories that the plugin moves aside on the
   *     data volume, in addition to {@link DataExchange#REPLACED}
   */
  public DiscardReplaced(String... otherPrefixes) {
    this.prefixes =
        Stream.concat(Stream.of(DataExchange.REPLACED), Stream.of(otherPrefixes)).toList();
  }

  @Override
  public ActionDescriptor<NoParameters> descriptor() {
    return new ActionDescriptor<>(
        "discard-replaced", NoParameters.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Deletes the previous data that was moved aside on the volume.";
  }

  @Override
  public ActionResult run(NoParameters parameters, ActionContext context) {
    Path root = context.instance().layout().data();
    List<String> deleted =
        prefixes.stream()
            .map(each ->
                FileWork.get(
                    "the replaced data can't be deleted", () -> Directories.deleteAll(root, each)))
            .flatMap(List::stream)
            .toList();
    return new ActionResult(
        deleted.isEmpty() ? "nothing was replaced" : "deleted " + String.join(", ", deleted),
        Map.of());
  }
}
