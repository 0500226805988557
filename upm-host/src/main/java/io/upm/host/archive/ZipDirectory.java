package io.upm.host.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.jspecify.annotations.Nullable;

/** Gets the Unix file types of a zip's entries, which the JDK does not expose. */
final class ZipDirectory {
  private static final int END_SIGNATURE = 0x504b0506;

  /** The library keeps several copies of each name, and an agent has a heap of 48 MiB. */
  private static final int MAX_DIRECTORY_BYTES = 4 << 20;

  private ZipDirectory() {}

  /**
   * Returns the names of entries that are symbolic links, devices or other special files.
   *
   * @param opened the same file. Its entries are those that get unpacked, so both parsers must
   *     agree on them.
   */
  static List<String> entriesThatAreNotFiles(Path zip, ZipFile opened) throws IOException {
    if (opened.stream().mapToLong(ZipDirectory::bytesInDirectory).sum() > MAX_DIRECTORY_BYTES) {
      throw new ZipException("its central directory is too large");
    }
    requireNothingAfterDirectory(zip, opened);
    try (var file =
        org.apache.commons.compress.archivers.zip.ZipFile.builder()
            .setPath(zip)
            .setIgnoreLocalFileHeader(true)
            .get()) {
      List<ZipArchiveEntry> entries = Collections.list(file.getEntries());
      List<String> names = entries.stream().map(ZipDirectory::storedName).toList();
      if (!names.equals(opened.stream().map(ZipEntry::getName).toList())) {
        throw new ZipException("its central directory is ambiguous");
      }
      return entries.stream()
          .filter(ZipDirectory::isSpecial)
          .map(ZipDirectory::storedName)
          .toList();
    }
  }

  private static long bytesInDirectory(ZipEntry entry) {
    int extra = entry.getExtra() == null ? 0 : entry.getExtra().length;
    return (long) ZipEntry.CENHDR + length(entry.getName()) + extra + length(entry.getComment());
  }

  /** Both parsers would skip such bytes. */
  private static void requireNothingAfterDirectory(Path zip, ZipFile opened) throws IOException {
    try (var file = new RandomAccessFile(zip.toFile(), "r")) {
      file.seek(file.length() - length(opened.getComment()) - ZipFile.ENDHDR);
      if (file.readInt() != END_SIGNATURE) {
        throw new ZipException("it has no central directory at its end");
      }
    }
  }

  private static int length(@Nullable String text) {
    return text == null ? 0 : text.getBytes(UTF_8).length;
  }

  /** The library's own name has slashes in place of backslashes. */
  private static String storedName(ZipArchiveEntry entry) {
    return new String(entry.getRawName(), UTF_8);
  }

  /** The library's {@code getUnixMode} ignores the type if the entry names another platform. */
  private static boolean isSpecial(ZipArchiveEntry entry) {
    long type = (entry.getExternalAttributes() >>> 16) & UnixStat.FILE_TYPE_FLAG;
    return type != 0 && type != UnixStat.DIR_FLAG && type != UnixStat.FILE_FLAG;
  }
}
