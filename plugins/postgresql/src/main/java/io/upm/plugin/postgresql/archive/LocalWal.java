package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.wal.WalRecords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads which WAL segments a data directory has. It needs no running server. */
record LocalWal(Path data) {
  static final String SEGMENT = "\\p{XDigit}{24}";
  static final String PARTIAL = ".partial";

  // Offsets in XLogLongPageHeaderData (xlog_internal.h), which starts each segment.
  private static final int TIMELINE = 4;
  private static final int PAGE_ADDRESS = 8;
  private static final int SYSTEM_IDENTIFIER = 24;
  private static final int SEGMENT_BYTES = 32;
  private static final int HEADER_BYTES = 40;

  private static final String UNREADABLE = "pg_wal can't be read";
  private static final String DONE = ".done";

  Path file(String name) {
    return data.resolve("pg_wal").resolve(name);
  }

  static long timeline(String name) {
    return Long.parseLong(name, 0, 8, 16);
  }

  /** Returns a segment's number, counted from the start of all WAL. */
  static long number(String name, long segmentBytes) {
    return Long.parseLong(name, 8, 16, 16) * ((1L << 32) / segmentBytes)
        + Long.parseLong(name, 16, 24, 16);
  }

  long segmentBytes() throws IOException {
    return Files.size(file(segments().getFirst()));
  }

  /** Returns a position that the server can't have replayed beyond. */
  long end() throws IOException {
    String last = writtenSegments().getLast();
    var records = new WalRecords(number(last, segmentBytes()) * segmentBytes(), segmentBytes());
    records.read(file(last), _ -> true);
    return records.position();
  }

  /** All segment files in order, including those that were recycled for later use. */
  List<String> segments() {
    return list(file(""), SEGMENT);
  }

  /** The segments in which a promotion ended a timeline, without their suffix. */
  List<String> partialSegments() {
    return list(file(""), SEGMENT + "\\" + PARTIAL).stream()
        .map(name -> name.replace(PARTIAL, ""))
        .toList();
  }

  List<String> historyFiles() {
    return list(file(""), "\\p{XDigit}{8}\\.history");
  }

  /**
   * The segments that the server has written to, in order. A recycled file has the header of its
   * previous use. Only a timeline's first segment starts with a page of the parent timeline.
   */
  List<String> writtenSegments() {
    var written = new ArrayList<String>();
    var timelines = new HashSet<Long>();
    for (String name : segments()) {
      boolean firstOfTimeline = timelines.add(timeline(name));
      header(name)
          .filter(header -> header.getLong(PAGE_ADDRESS) == start(name, header))
          .filter(header -> firstOfTimeline || header.getInt(TIMELINE) == timeline(name))
          .ifPresent(_ -> written.add(name));
    }
    return written;
  }

  /** Returns the newest segment that is marked as archived, or an empty string. */
  String newestDone() {
    List<String> statusFiles = list(file("archive_status"), SEGMENT + "\\" + DONE);
    return statusFiles.isEmpty() ? "" : statusFiles.getLast().replace(DONE, "");
  }

  /**
   * Returns the {@link ArchiveGeneration} of a segment. It is known even if pg_control is damaged.
   */
  Optional<String> generation(String name) {
    return header(name)
        .map(header -> ArchiveGeneration.of(data, header.getLong(SYSTEM_IDENTIFIER)));
  }

  /** Returns empty for the first timeline, which has no history file. */
  Optional<TimelineHistory> history(long timeline) throws IOException {
    Path file = file(new TimelineHistory(timeline, "").name());
    return Files.exists(file)
        ? Optional.of(new TimelineHistory(timeline, Files.readString(file)))
        : Optional.empty();
  }

  private static long start(String name, ByteBuffer header) {
    return (Long.parseLong(name, 8, 16, 16) << 32)
        + Long.parseLong(name, 16, 24, 16) * header.getInt(SEGMENT_BYTES);
  }

  private Optional<ByteBuffer> header(String name) {
    return FileWork.get(
        UNREADABLE,
        () -> {
          try (InputStream segment = Files.newInputStream(file(name))) {
            return Optional.of(segment.readNBytes(HEADER_BYTES))
                .filter(bytes -> bytes.length == HEADER_BYTES)
                .map(bytes -> ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()))
                .filter(header -> header.getInt(SEGMENT_BYTES) > 0);
          } catch (NoSuchFileException recycled) {
            return Optional.<ByteBuffer>empty();
          }
        });
  }

  private static List<String> list(Path folder, String pattern) {
    return FileWork.get(
        UNREADABLE,
        () -> {
          try (Stream<Path> files = Files.list(folder)) {
            return files
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches(pattern))
                .sorted()
                .toList();
          } catch (NoSuchFileException none) {
            return List.<String>of();
          }
        });
  }
}
