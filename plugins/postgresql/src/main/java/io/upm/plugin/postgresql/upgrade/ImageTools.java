package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs any program of the image while the server is stopped, in the same environment as
 * PostgreSQL's programs.
 *
 * @param environment additional environment variables
 */
record ImageTools(Instance instance, ProcessRunner processes, Map<String, String> environment)
    implements ProcessRunner {
  /** Copying data or building an index takes time in proportion to the size of the data. */
  private static final Duration TIMEOUT = Duration.ofDays(7);

  ImageTools(Instance instance, ProcessRunner processes) {
    this(instance, processes, Map.of());
  }

  @Override
  public Result run(ProcessSpec spec, byte[] input, Duration timeout) {
    var all = new HashMap<>(spec.environment());
    all.putAll(environment);
    return processes.run(new ProcessSpec(spec.command(), all, spec.directory()), input, timeout);
  }

  /** Returns the program's output. If it fails, throws with the last lines of its output. */
  String run(List<String> command) {
    return requireSuccess(Path.of(command.getFirst()).getFileName().toString(), attempt(command));
  }

  Result attempt(List<String> command) {
    return attempt(command, "");
  }

  private Result attempt(List<String> command, String input) {
    ProcessSpec postgres = PostgresPrograms.of(instance).spec("postgres", List.of());
    var spec = new ProcessSpec(command, postgres.environment(), postgres.directory());
    return run(spec, input.getBytes(StandardCharsets.UTF_8), TIMEOUT);
  }

  /**
   * Runs statements in single-user mode, where no client can connect and no commit waits for a
   * standby.
   *
   * @param name the database's name as the server stores it. It is passed in a file, because Java
   *     corrupts arguments that aren't in the agent's own character set.
   */
  void runSingleUser(Server server, byte[] name, List<String> statements) throws IOException {
    Path file = Files.write(instance.layout().run().resolve("database"), name);
    var command = new ArrayList<>(List.of("xargs", "-0", "-a", file.toString()));
    command.addAll(List.of(server.programs().resolve("postgres").toString(), "--single"));
    command.addAll(List.of("-D", server.data().toString(), "--config_file=" + server.settings()));
    command.addAll(
        List.of("--exit_on_error=on", "--search_path=pg_catalog", "--statement_timeout=0"));
    command.addAll(List.of("--default_transaction_read_only=off", "--log_checkpoints=off"));
    // Even in single-user mode a commit waits for the synchronous standbys, and none can connect.
    command.addAll(List.of("--synchronous_standby_names=", "--log_min_error_statement=panic"));
    // The saved programs of an old version have no JIT compiler.
command.addAll(List.of("--jit=off", "--"));
    String lines =
        statements.stream()
            .map(statement -> statement.replace('\n', ' ') + "\n")
            .collect(Collectors.joining());
    requireSuccess("database " + new String(name, StandardCharsets.UTF_8), attempt(command, lines));
  }

  /**
   * Runs a query like {@link #runSingleUser}, and returns its only column, which must be of type
   * bytea.
   */
  List<byte[]> querySingleUser(Server server, byte[] name, String query) throws IOException {
    Path outputFile = instance.layout().run().resolve("answer");
    String copy = "COPY (SELECT encode(one, 'hex') FROM (%s) asked(one)) TO %s";
    runSingleUser(
        server, name, List.of(copy.formatted(query, Quoted.literal(outputFile.toString()))));
    return Files.readAllLines(outputFile).stream().map(HexFormat.of()::parseHex).toList();
  }

  /** A data directory, with the folder of its programs and its configuration file. */
  record Server(Path programs, Path data, Path settings) {}

  private static String requireSuccess(String what, Result result) {
    if (!result.succeeded()) {
      String error = PostgresPrograms.lastLines(result.output().replace("backend> ", ""));
      throw PluginException.retryable(what + ": " + error, null);
    }
    return result.output();
  }
}
