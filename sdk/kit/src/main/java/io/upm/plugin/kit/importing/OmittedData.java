package io.upm.plugin.kit.importing;

import io.upm.spi.PluginException;
import io.upm.spi.capability.ImportParameters;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Data of the source that an import can't copy. It prevents the start and the cutover, unless the
 * parameter {@code omit} names its kind. Has no side effects.
 *
 * @param kind its value in the parameter {@code omit}: lower-case letters and hyphens
 * @param description what is left out, such as "3 large objects"
 * @param remedy a sentence that says how to avoid the loss
 */
public record OmittedData(String kind, String description, String remedy) {

  boolean isAccepted(ImportParameters parameters) {
    return parameters.omit() != null && List.of(parameters.omit().split(",", -1)).contains(kind);
  }

  String describeRefusal() {
    return "The import can't copy %s. %s To import without them, add --omit %s."
        .formatted(description, remedy, kind);
  }

  String describeAcceptance() {
    return "As requested, the import omits %s.".formatted(description);
  }

  /**
   * @throws PluginException of kind USER unless the user has named each kind
   */
  public static void requireAccepted(List<OmittedData> found, ImportParameters parameters) {
    String refusals =
        found.stream()
            .filter(data -> !data.isAccepted(parameters))
            .map(OmittedData::describeRefusal)
            .collect(Collectors.joining(" "));
    if (!refusals.isEmpty()) {
      throw PluginException.user(refusals);
    }
  }
}
