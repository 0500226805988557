package io.upm.agent.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.upm.spi.store.FileRange;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A task for the mover, as {@code agent/mover/task.go} reads it. It contains secrets. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MoverTask(
    String verb,
    Store store,
    String key,
    @Nullable Codec encoding,
    @Nullable Program program,
    @Nullable String directory,
    @Nullable Program next,
    @Nullable Sums expected,
    byte @Nullable [] content,
    @Nullable String file,
    @Nullable String member,
    @Nullable List<Range> ranges) {
  record Range(String file, long position, long length) {}

  record Store(
      String endpoint,
      String region,
      String bucket,
      byte[] ca,
      String accessKey,
      String secretKey,
      String sessionToken,
      String secretDirectory,
      Map<String, String> options,
      boolean fastChecksums,
      int attempts) {
    @Override
    public String toString() {
      return bucket;
    }

    Store withoutRetries() {
      return with(fastChecksums, /* attempts= */ 1);
    }

    Store withFastChecksums() {
      return with(/* fastChecksums= */ true, attempts);
    }

    private Store with(boolean fastChecksums, int attempts) {
      return new Store(
          endpoint,
          region,
          bucket,
          ca,
          accessKey,
          secretKey,
          sessionToken,
          secretDirectory,
          options,
          fastChecksums,
          attempts);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Codec(
      String compression, byte @Nullable [] key, String context, @Nullable String manifest) {
    @Override
    public String toString() {
      return compression;
    }
  }

  record Program(
      List<String> command, Map<String, String> environment, String directory, byte[] input) {
    @Override
    public String toString() {
      return command.getFirst();
    }
  }

  record Sums(long storedBytes, String storedSha256, long bytes, String sha256) {}

  static MoverTask of(String verb, Store store, String key) {
    return new MoverTask(verb, store, key, null, null, null, null, null, null, null, null, null);
  }

  static MoverTask write(Store store, String key, byte[] content) {
    return new MoverTask(
        "write", store, key, null, null, null, null, null, content, null, null, null);
  }

  MoverTask encoded(Codec codec, @Nullable Sums sums) {
    return new MoverTask(
        verb, store, key, codec, program, directory, next, sums, content, file, member, ranges);
  }

  MoverTask withPrograms(Program first, @Nullable Program second) {
    return new MoverTask(
        verb, store, key, encoding, first, directory, second, expected, content, file, member,
        ranges);
  }

  MoverTask withDirectory(Path path) {
    return new MoverTask(
        verb,
        store,
        key,
        encoding,
        program,
        path.toString(),
        next,
        expected,
        content,
        file,
        member,
        ranges);
  }

  MoverTask withFile(Path path) {
    return new MoverTask(
        verb,
        store,
        key,
        encoding,
        program,
        directory,
        next,
        expected,
        content,
        path.toString(),
        member,
        ranges);
  }

  MoverTask withRanges(List<FileRange> parts) {
    List<Range> all =
        parts.stream()
            .map(one -> new Range(one.file().toString(), one.position(), one.length()))
            .toList();
    return new MoverTask(
        verb, store, key, encoding, program, directory, next, expected, content, file, member, all);
  }

  MoverTask withMember(Path path) {
    return new MoverTask(
        verb,
        store,
        key,
        encoding,
        program,
        directory,
        next,
        expected,
        content,
        file,
        path.toString(),
        ranges);
  }

  @Override
  public String toString() {
    return verb + " " + key;
  }
}
