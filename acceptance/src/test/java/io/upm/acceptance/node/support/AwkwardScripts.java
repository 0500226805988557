package io.upm.acceptance.node.support;

import io.upm.testkit.scenario.EngineAdapter;
import io.upm.testkit.scenario.ScenarioSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the scripts of a plugin's awkward database in the engine's own client, so the comparison
 * shares nothing with the product's.
 */
public record AwkwardScripts(String engine) implements EngineAdapter.AwkwardData {
  private static final Map<String, List<String>> CLIENT_OPTIONS =
      Map.of(
          "mysql",
          List.of(
              "--comments", "--batch", "--skip-column-names", "--default-character-set=utf8mb4"),
          "postgresql",
          List.of("--quiet"));

  @Override
  public void create(ScenarioSet set) {
    run("create", new Tool(set.namespace()), set.name());
    run("change", new Tool(set.namespace()), set.name());
  }

  @Override
  public List<String> fingerprint(ScenarioSet set) {
    return run("fingerprint", new Tool(set.namespace()), set.name());
  }

  /** Returns the lines that the script prints. */
  public List<String> run(String script, Tool upm, String set) {
    try {
      String statements =
          Files.readString(
              Path.of("../plugins", engine, "src/test/resources/awkward", script + ".sql"));
      String[] arguments =
          Stream.concat(Stream.of(set, "--"), CLIENT_OPTIONS.get(engine).stream())
              .toArray(String[]::new);
      return upm.connect(statements, arguments).expect(0).out().lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
