package io.upm.operations.bucket;

import static java.util.Objects.requireNonNullElse;

import io.upm.operations.ViewException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/**
 * Finds what a versioned bucket had at a time. Each key has its newest version up to then, and
 * doesn't exist if that is a delete marker. The mover's {@code pastBackend} applies the same rule.
 *
 * @param pages returns a page of ListObjectVersions, given a request that lacks only the bucket
 */
record BucketHistory(
    Instant asOf,
    BucketLimits limits,
    Function<ListObjectVersionsRequest.Builder, ListObjectVersionsResponse> pages) {
  private record Version(String id, Instant written, boolean isDeleted) {
    /** Times may have whole seconds only. Of equal ones, the first with data wins. */
    Version orNewer(Version next) {
      return next.written.isAfter(written) || (isDeleted && next.written.equals(written))
          ? next
          : this;
    }
  }

  /** A position in a listing. Without a version, it is after all versions of the key. */
  private record Marker(String key, String version) {
    static final Marker START = new Marker("", "");
  }

  private record Page(Map<String, Version> versions, Optional<Marker> next) {}

  /** Returns the id of an object's version, or empty if it didn't exist. */
  Optional<String> versionOf(String key) {
    Page page = read(key, Marker.START);
    while (page.versions().isEmpty()
        && page.next().filter(next -> next.key().equals(key)).isPresent()) {
      page = read(key, page.next().orElseThrow());
    }
    return Optional.ofNullable(page.versions().get(key))
        .filter(one -> !one.isDeleted())
        .map(Version::id);
  }

  /**
   * Returns the names of the folders directly below a prefix. A listing with a delimiter would also
   * have those of other times. So this lists keys, and skips the rest of a folder that had an
   * object.
   */
  List<String> folders(String prefix) {
    var names = new TreeSet<String>();
    Optional<Marker> marker = Optional.of(Marker.START);
    while (marker.isPresent()) {
      Page page = read(prefix, marker.get());
      page.versions().entrySet().stream()
          .filter(entry -> !entry.getValue().isDeleted())
          .flatMap(entry -> folderOf(entry.getKey(), prefix).stream())
          .filter(names::add)
          .forEach(limits::admitText);
      marker =
          page.next()
              .map(next ->
                  folderOf(next.key(), prefix)
                      .filter(names::contains)
                      // This character follows the slash.
                      .map(name -> new Marker(prefix + name + "0", /* version= */ ""))
                      .orElse(
                          page.versions().containsKey(next.key())
                              ? new Marker(next.key(), /* version= */ "")
                              : next));
    }
    return List.copyOf(names);
  }

  private static Optional<String> folderOf(String key, String prefix) {
    int end = key.indexOf('/', prefix.length());
    return end < 0 ? Optional.empty() : Optional.of(key.substring(prefix.length(), end));
  }

  private Page read(String prefix, Marker from) {
    var request = ListObjectVersionsRequest.builder();
    ifGiven(prefix, request::prefix);
    ifGiven(from.key(), request::keyMarker);
    ifGiven(from.version(), request::versionIdMarker);
    ListObjectVersionsResponse page = pages.apply(request);
    var versions = new HashMap<String, Version>();
    for (ObjectVersion one : page.versions()) {
      keepNewest(
          versions,
          one.key(),
          new Version(one.versionId(), one.lastModified(), /* isDeleted= */ false));
    }
    for (DeleteMarkerEntry one : page.deleteMarkers()) {
      keepNewest(
          versions,
          one.key(),
          new Version(one.versionId(), one.lastModified(), /* isDeleted= */ true));
    }
    if (from.version().isEmpty() && versions.containsKey(from.key())) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "the object store repeats keys when it lists versions, so asOf can't be used with it. Bring the objects back with its own tools.");
    }
    // MinIO appends the id of its cache to the key, and also continues without it.
    String lastKey =
        requireNonNullElse(page.nextKeyMarker(), "").replaceFirst("\\[minio_cache:.*", "");
    return new Page(
        versions,
        Optional.of(new Marker(lastKey, requireNonNullElse(page.nextVersionIdMarker(), "")))
            .filter(_ -> Boolean.TRUE.equals(page.isTruncated())));
  }

  private void keepNewest(Map<String, Version> versions, String key, Version version) {
    if (!version.written().isAfter(asOf)) {
      versions.merge(key, version, Version::orNewer);
    }
  }

  private static void ifGiven(String value, Consumer<String> parameter) {
    if (!value.isEmpty()) {
      parameter.accept(value);
    }
  }

  static Instant parseAsOf(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "the BackupStore's asOf is not a time such as 2026-11-22T14:00:00Z");
    }
  }
}
