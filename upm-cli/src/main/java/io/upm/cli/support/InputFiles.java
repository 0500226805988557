package io.upm.cli.support;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads the small text files that options name. The name {@code -} is standard input. */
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
    try (InputStream stream =
        file.equals(STANDARD_INPUT)
            ? terminal.standardInput()
            : Files.newInputStream(Path.of(file))) {
      byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw invalid(option, file, "is larger than %d KiB".formatted(MAX_BYTES / 1024));
      }
      return new UnicodeReader(new ByteArrayInputStream(bytes)).readAllAsString();
    } catch (CharacterCodingException e) {
      throw invalid(option, file, "is not UTF-8 text");
    } catch (IOException | InvalidPathException e) {
      throw invalid(option, file, "doesn't exist or is not readable");
    }
  }

  /** Returns the file's name for a message. */
  public static String describe(String file) {
    return file.equals(STANDARD_INPUT) ? "standard input" : file;
  }

  private static CliException invalid(String option, String file, String fault) {
    return new CliException(ExitCodes.USAGE, "%s: %s %s".formatted(option, describe(file), fault));
  }
}
