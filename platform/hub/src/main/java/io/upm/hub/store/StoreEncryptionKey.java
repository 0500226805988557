package io.upm.hub.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;

/**
 * A key of {@link HubSecrets}.
 *
 * @param text random characters, from which the AES key is derived
 */
record StoreEncryptionKey(String text) {
  static final String FILE_NAME = "hub.key";

  private static final int MIN_LENGTH = 32;
  private static final int MAX_LENGTH = 128;

  static StoreEncryptionKey read(Path file) {
    try {
      String text = Files.readString(file).strip();
      if (!text.matches("\\p{Graph}{%d,%d}".formatted(MIN_LENGTH, MAX_LENGTH))) {
        throw new IllegalStateException(
            "The encryption key in %s is invalid. Use %d to %d random ASCII characters."
                .formatted(file, MIN_LENGTH, MAX_LENGTH));
      }
      return new StoreEncryptionKey(text);
    } catch (IOException e) {
      throw new UncheckedIOException("The encryption key %s can't be read.".formatted(file), e);
    }
  }

  /** Reads the key in a folder, and creates it first if there is none. */
  static StoreEncryptionKey inDirectory(Path directory) {
    Path file = directory.resolve(FILE_NAME);
    if (!Files.exists(file)) {
      try {
        create(file, directory);
      } catch (IOException e) {
        if (!Files.exists(file)) {
          throw new UncheckedIOException(
              "The hub can't write its encryption key %s. Set UPM_HUB_DATA to a writable folder."
                  .formatted(file),
              e);
        }
      }
    }
    return read(file);
  }

  /** The file appears complete or not at all, and only its owner can read it. */
  private static void create(Path file, Path directory) throws IOException {
    Path draft = Files.createTempFile(Files.createDirectories(directory), FILE_NAME, ".new");
    try {
      Files.writeString(
          draft, StoreKeys.newSecret(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      Files.move(draft, file);
      try (FileChannel entries = FileChannel.open(directory)) {
        entries.force(/* metaData= */ true);
      }
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  String id() {
    return StoreKeys.digestOfParts("id", text).substring(0, 8);
  }

  byte[] bytes() {
    return HexFormat.of().parseHex(StoreKeys.digestOfParts("key", text));
  }

  @Override
  public String toString() {
    return "encryption key " + id();
  }
}
