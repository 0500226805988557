package io.upm.spi.store;

import io.upm.spi.instance.ProcessSpec;
import java.util.Objects;
import java.util.Optional;

/**
 * The process at one end of a stream: its standard output is uploaded, or a download is its
 * standard input.
 *
 * @param program the program, which runs as the engine's user
 * @param input the standard input of a producer; pass secrets here
 * @param estimate roughly how many bytes a producer will write; 0 if that is unknown
 * @param next a second process that reads a consumer's output, as in a pipeline. It sees the end of
 *     its input only if the first one has succeeded
 */
public record Feed(ProcessSpec program, byte[] input, long estimate, Optional<ProcessSpec> next) {
  public Feed {
    Objects.requireNonNull(program, "program");
    Objects.requireNonNull(next, "next");
    input = input.clone();
  }

  /** Creates a producer, whose output is uploaded. */
  public Feed(ProcessSpec program, byte[] input, long estimate) {
    this(program, input, estimate, Optional.empty());
  }

  /** Creates a consumer of a download, or a producer without input. */
  public static Feed of(ProcessSpec program) {
    return new Feed(program, new byte[0], 0);
  }

  /** Creates a pipeline of a consumer and a process that reads its output. */
  public static Feed through(ProcessSpec program, ProcessSpec next) {
    return new Feed(program, new byte[0], 0, Optional.of(next));
  }

  @Override
  public byte[] input() {
    return input.clone();
  }
}
