package io.upm.view.bucket;

import io.upm.view.ViewException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/**
 * Finds what a versioned bucket had at a time. Each key has its newest version up to then, and
 * doesn't exist if that is a delete marker. The mover's {@code pastBackend} applies the same rule.
 *
 * @param pages returns a page of ListObjectVersions, given its prefix and its query
 */
record BucketHistory(
    Instant asOf, BucketLimits limits, BiFunction<String, String, Document> pages) {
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
    String query =
        parameter("key-marker", from.key())
            + parameter("prefix", prefix)
            + parameter("version-id-marker", from.version())
            + "versions=";
    Element root = pages.apply(prefix, query).getDocumentElement();
    var versions = new HashMap<String, Version>();
    for (Node entry = root.getFirstChild(); entry != null; entry = entry.getNextSibling()) {
      boolean isDeleted = entry.getNodeName().equals("DeleteMarker");
      if (isDeleted || entry.getNodeName().equals("Version")) {
        Instant written = parseTime("the object store's LastModified", text(entry, "LastModified"));
        if (!written.isAfter(asOf)) {
          versions.merge(
              text(entry, "Key"),
              new Version(text(entry, "VersionId"), written, isDeleted),
              Version::orNewer);
        }
      }
    }
    if (from.version().isEmpty() && versions.containsKey(from.key())) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "the object store repeats keys when it lists versions, so asOf can't be used with it. Bring the objects back with its own tools.");
    }
    // MinIO appends the id of its cache to the key, and also continues without it.
    String lastKey = text(root, "NextKeyMarker").replaceFirst("\\[minio_cache:.*", "");
    return new Page(
        versions,
        Optional.of(new Marker(lastKey, text(root, "NextVersionIdMarker")))
            .filter(_ -> text(root, "IsTruncated").equals("true")));
  }

  private static String parameter(String name, String value) {
    return value.isEmpty() ? "" : name + "=" + RequestSigner.escape(value) + "&";
  }

  private static String text(Node parent, String name) {
    for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child.getNodeName().equals(name) && child.getFirstChild() instanceof Text text) {
        return text.getData();
      }
    }
    return "";
  }

  static Instant parseTime(String field, String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw new ViewException(
          ViewException.Kind.INVALID, field + " is not a time such as 2026-11-22T14:00:00Z");
    }
  }
}
