package io.upm.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.EngineResource;
import io.upm.cli.support.Connection;
import io.upm.operations.planner.KnownEngine;
import io.upm.runtime.engine.EngineManual;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Reads the cluster's Engine objects, because this machine may have another version of a plugin, or
 * none.
 */
public final class ClusterEngines {
  /** The manual must also be at hand without a cluster. */
  private static final int MANUAL_TIMEOUT_SECONDS = 5;

  private ClusterEngines() {}

  /** Returns none if the user has chosen local plugins. */
  public static List<KnownEngine> list(KubernetesClient client, CommandSpec command) {
    try {
      return prefersLocalPlugins(command)
          ? List.of()
          : client.resources(EngineResource.class).list().getItems().stream()
              .map(engine ->
                  KnownEngine.of(
                      client.getKubernetesSerialization().convertValue(engine, JsonNode.class)))
              .toList();
    } catch (KubernetesClientException e) {
      // A user with rights in one namespace can't read them.
      return List.of();
    }
  }

  /** Returns the engine of a plugin's version, or the active one for an empty version. */
  public static Optional<KnownEngine> find(
      List<KnownEngine> engines, String type, String pluginVersion) {
    return engines.stream()
        .filter(engine -> engine.spec().type().equals(type))
        .filter(engine ->
            pluginVersion.isEmpty()
                ? engine.spec().plugin().active()
                : engine.spec().plugin().version().equals(pluginVersion))
        .findFirst();
  }

  /** Returns the manual of the active plugin, or empty if no cluster provides it in time. */
  static Optional<EngineManual> manual(Connection connection, CommandSpec command, String type) {
    return findActive(connection, command, type, MANUAL_TIMEOUT_SECONDS)
        .flatMap(engine -> engine.traits().map(traits -> EngineManual.of(engine.spec(), traits)));
  }

  /** Returns empty if no cluster provides the engine in time. */
  static Optional<KnownEngine> findActive(
      Connection connection, CommandSpec command, String type, int timeoutSeconds) {
    if (prefersLocalPlugins(command)) {
      return Optional.empty();
    }
    return CompletableFuture.supplyAsync(
            () -> {
              try (KubernetesClient client = connection.open()) {
                return list(client, command);
              }
            },
            Thread::startVirtualThread)
        .orTimeout(timeoutSeconds, TimeUnit.SECONDS)
        .exceptionally(_ -> List.of())
        .join()
        .stream()
        .filter(engine -> engine.spec().type().equals(type) && engine.spec().plugin().active())
        .findFirst();
  }

  static boolean prefersLocalPlugins(CommandSpec command) {
    return command.commandLine().getParseResult().hasMatchedOption("--plugins");
  }
}
