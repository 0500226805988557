package io.upm.cli.support;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads the text files that options name. The name {@code -} is standard input. */
public final class InputFiles {
  public static final String STANDARD_INPUT = "-";

  /** The hub's limit for the body of a request. */
  private static final int MAX_BYTES = 256 * 1024;

  private InputFiles() {}

  /**
   * Returns the text without a byte order mark. It may be UTF-16, as PowerShell writes it.
   *
   * @param option the option or variable that names the file
   */
  public static String read(String option, String file, UserTerminal terminal) {
    return read(option, file, terminal::standardInput, MAX_BYTES, ExitCodes.USAGE);
  }

  /** Reads the manifests of {@code --filename}, which may be of any size, like {@link #read}. */
  public static String readManifests(String file, int exitCodeOnFailure) {
    return read("--filename", file, () -> System.in, Integer.MAX_VALUE, exitCodeOnFailure);
  }

  private static String read(
      String option, String file, Supplier<InputStream> standardInput, int maxBytes, int exitCode) {
    String fault;
    try (InputStream stream =
        file.equals(STANDARD_INPUT) ? standardInput.get() : Files.newInputStream(Path.of(file))) {
      byte[] bytes = stream.readNBytes(maxBytes);
      if (bytes.length < maxBytes || stream.read() < 0) {
        return new UnicodeReader(new ByteArrayInputStream(bytes)).readAllAsString();
      }
      fault = "is larger than %d KiB".formatted(maxBytes / 1024);
    } catch (CharacterCodingException e) {
      fault = "is not UTF-8 text";
    } catch (IOException | InvalidPathException e) {
      fault = "doesn't exist or is not readable";
    }
    throw new CliException(exitCode, "%s: %s %s".formatted(option, describe(file), fault));
  }

  /** Returns the file's name for a message. */
  public static String describe(String file) {
    return file.equals(STANDARD_INPUT) ? "standard input" : file;
  }
}
