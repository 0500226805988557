package io.upm.agent;

import io.upm.agent.log.LogFormat;
import io.upm.agent.log.LogValues;
import io.upm.agent.tree.AgentInstallation;
import io.upm.records.log.LogLiterals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The agent's paths, ports and timeouts. They come from environment variables, which never contain
 * secrets.
 *
 * @param files paths of mounts and programs
 * @param grpcPort gRPC port; 0 for any free port
 * @param httpPort port of probes and metrics; 0 for any free port
 * @param stopBudget how long the engine may take to stop when the Pod terminates
 * @param passwordOverlap how long previous passwords stay valid after a rotation
 * @param logFormat format of the engine's log lines in the container's log
 * @param logValues whether the container's log has passwords and values
 * @param tree the installation that the agent runs from; empty if it cannot upgrade itself
 * @param terminating whether the container is already stopping: a previous agent received the
 *     signal and died
 */
public record Settings(
    Files files,
    int grpcPort,
    int httpPort,
    Duration stopBudget,
    Duration passwordOverlap,
    LogFormat logFormat,
    LogValues logValues,
    Optional<AgentInstallation> tree,
    boolean terminating) {
  /**
   * Paths of mounts and programs.
   *
   * @param instance mounted instance document
   * @param tls directory with {@code tls.crt}, {@code tls.key} and {@code ca.crt}
   * @param run directory for sockets and pid files, emptied by the launcher
   * @param data mount point of the data volume; empty to take it from the instance document
   * @param launcher program that starts and signals the engine
   * @param mover program that transfers data to and from object stores
   */
  public record Files(
      Path instance, Path tls, Path run, Optional<Path> data, Path launcher, Path mover) {}

  /**
   * Reads the settings from environment variables.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  public static Settings from(Map<String, String> environment) {
    Optional<AgentInstallation> tree = AgentInstallation.from(environment);
    Path programs = tree.map(AgentInstallation::home).orElse(Path.of("/opt/upm")).resolve("bin");
    var files =
        new Files(
            path(environment, "UPM_INSTANCE_FILE", "/etc/upm/instance/instance.json"),
            path(environment, "UPM_TLS_DIR", "/etc/upm/tls"),
            path(environment, "UPM_RUN_DIR", "/run/upm"),
            Optional.ofNullable(environment.get("UPM_DATA_DIR"))
                .filter(text -> !text.isBlank())
                .map(Path::of),
            path(environment, "UPM_LAUNCHER", programs.resolve("launcher").toString()),
            path(environment, "UPM_MOVER", programs.resolve("mover").toString()));
    return new Settings(
        files,
        number(environment, "UPM_GRPC_PORT", 2214),
        number(environment, "UPM_HTTP_PORT", 2215),
        Duration.ofSeconds(number(environment, "UPM_STOP_BUDGET_SECONDS", 25)),
        Duration.ofSeconds(number(environment, "UPM_PASSWORD_OVERLAP_SECONDS", 900)),
        logFormat(environment),
        logValues(environment),
        tree,
        Boolean.parseBoolean(environment.get("UPM_TERMINATING")));
  }

  private static LogFormat logFormat(Map<String, String> environment) {
    String text = environment.getOrDefault("UPM_LOG_FORMAT", "json");
    return switch (text) {
      case "json" -> LogFormat.JSON;
      case "raw" -> LogFormat.RAW;
      default ->
          throw new IllegalArgumentException(
              "UPM_LOG_FORMAT: \"%s\" is neither json nor raw".formatted(text));
    };
  }

  private static LogValues logValues(Map<String, String> environment) {
    String text = environment.getOrDefault(LogLiterals.VARIABLE, LogLiterals.HIDE);
    return switch (text) {
      case LogLiterals.HIDE -> LogValues.HIDE;
      case LogLiterals.SHOW -> LogValues.SHOW;
      default ->
          throw new IllegalArgumentException(
              "%s: \"%s\" is neither hide nor show".formatted(LogLiterals.VARIABLE, text));
    };
  }

  private static Path path(Map<String, String> environment, String name, String fallback) {
    return Path.of(environment.getOrDefault(name, fallback));
  }

  private static int number(Map<String, String> environment, String name, int fallback) {
    String text = environment.get(name);
    if (text == null) {
      return fallback;
    }
    if (!text.matches("\\d{1,6}")) {
      throw new IllegalArgumentException("%s: \"%s\" is not a number".formatted(name, text));
    }
    return Integer.parseInt(text);
  }
}
