package io.upm.runtime.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.BackupStoreSpec;
import io.upm.spi.Problem;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Handles the parameters of unit-operator's documented GrpcCalls that an action doesn't have. Has
 * no side effects.
 */
public final class DocumentedParameters {
  private static final Map<String, String> COMPRESSIONS =
      Map.of("true", "zstd", "bzip2", "zstd", "false", "none");

  private DocumentedParameters() {}

  /**
   * Drops or translates the parameters that don't change what a backup contains.
   *
   * @param accepted the names of the action's parameters
   */
  public static JsonNode translate(JsonNode given, Set<String> accepted) {
    if (!accepted.contains(BackupStoreSpec.DESTINATION)
        || !(given.deepCopy() instanceof ObjectNode parameters)) {
      return given;
    }
    if (!accepted.contains("parallel")) {
      parameters.remove("parallel");
    }
    if (!accepted.contains("backupType") && text(given, "backupType").equals("full")) {
      parameters.remove("backupType");
    }
    Optional.ofNullable(COMPRESSIONS.get(text(given, "compression")))
        .ifPresent(algorithm -> parameters.put("compression", algorithm));
    return parameters;
  }

  /**
   * Names the replacement of a feature that works differently. No other problem is reported then,
   * so that no message has the source's password.
   */
  static Optional<Problem> findReplaced(String action, JsonNode given, Set<String> accepted) {
    Map<String, String> replacements =
        switch (action) {
          case "clone" ->
              Map.of(
                  "sourceHost",
                  "copy from an outside server with: upm import NAME --from USER@HOST:PORT/DATABASES");
          case "restore" ->
              Map.of(
                  "targetDatabase",
                  "use the action restore-database, without overwrite, to restore one database under another name");
          default ->
              accepted.contains(BackupStoreSpec.DESTINATION)
                  ? Map.of(
                      "retention",
                      "omit it, and set spec.backup.keepFor of the UnitSet or spec.retention.keepFor of a BackupSchedule")
                  : Map.of();
        };
    return replacements.entrySet().stream()
        .filter(entry -> given.has(entry.getKey()) && !accepted.contains(entry.getKey()))
        .map(entry ->
            new Problem(
                "spec.parameters." + entry.getKey(),
                given.path(entry.getKey()).asText(),
                entry.getValue()))
        .findFirst();
  }

  private static String text(JsonNode parameters, String name) {
    return parameters.path(name).asText().strip().toLowerCase(Locale.ROOT);
  }
}
