package io.upm.agent.container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Provides the real launcher, test engine and mover, and the agent as packaged for its image. */
public final class AgentPrograms {
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final Path SOURCES = Path.of("..").toAbsolutePath().normalize();

  public static final Path LAUNCHER = build("launcher", SOURCES.resolve("launcher"), ".");
  public static final Path ENGINE =
      build("testengine", SOURCES.resolve("launcher"), "./testengine");

  static final String AGENT_MAIN = "io.upm.agent.AgentMain";

  private AgentPrograms() {}

  /** Holder class: the command is built on first use. */
  private static final class Agent {
    static final List<String> COMMAND = command();

    private static List<String> command() {
      try (Stream<String> flags = Files.lines(Path.of("jvm.flags"));
          Stream<Path> jars = Files.list(TARGET.resolve("lib"))) {
        String classPath =
            Stream.concat(Stream.of(TARGET.resolve("upm-agent.jar")), jars.sorted())
                .map(Path::toString)
                .collect(Collectors.joining(":"));
        List<String> java =
            Stream.concat(
                    Stream.of(Path.of(System.getProperty("java.home"), "bin/java").toString()),
                    flags.filter(flag -> !flag.startsWith("#") && !flag.isBlank()))
                .toList();
        return Stream.of(
                java.stream(),
                Stream.of("-XX:AOTCache=" + new AgentCache(TARGET).of(java, classPath)),
                Stream.of("-cp", classPath, AGENT_MAIN))
            .flatMap(part -> part)
            .toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Command line of the agent, with the flags and the cache that it has in production. */
  public static List<String> agent() {
    return Agent.COMMAND;
  }

  /** Builds the mover on demand, because it is many times larger than the other programs. */
  public static Path mover() {
    return build("mover", SOURCES.resolve("mover"), ".");
  }

  private static Path build(String name, Path module, String source) {
    Path program = TARGET.resolve(name);
    try {
      Process go =
          new ProcessBuilder("go", "build", "-o", program.toString(), source)
              .directory(module.toFile())
              .redirectErrorStream(true)
              .start();
      String output = new String(go.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (go.waitFor() != 0) {
        throw new IllegalStateException(output);
      }
      return program;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
