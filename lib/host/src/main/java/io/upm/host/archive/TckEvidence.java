package io.upm.host.archive;

import io.upm.host.archive.TckReport.Content;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The TCK report in a plugin archive, if it matches the archive's classes.
 *
 * @param report empty if there is no valid report
 * @param sentence a summary of the report, or why there is no valid one
 * @param signed the report with its signature, if it has one; the signer is not verified here
 */
public record TckEvidence(Optional<TckReport> report, String sentence, Optional<Signed> signed) {
  private static final int MAX_BYTES = 64 << 10;
  private static final String CLASSES = "classes/";

  /**
   * Signed content.
   *
   * @param signature signature of the content, in base64 or raw
   */
  public record Signed(byte[] content, byte[] signature) {
    public Signed {
      content = content.clone();
      signature = signature.clone();
    }
  }

  static TckEvidence in(ZipFile zip) throws IOException {
    ZipEntry entry = zip.getEntry(TckReport.ENTRY);
    if (entry == null) {
      return none("no TCK report");
    }
    byte[] json = read(zip, entry, MAX_BYTES);
    ZipEntry signatureEntry = zip.getEntry(TckReport.SIGNATURE);
    Optional<Signed> signed =
        signatureEntry == null
            ? Optional.empty()
            : Optional.of(new Signed(json, read(zip, signatureEntry, MAX_BYTES)));
    Optional<TckReport> report = TckReport.parse(json);
    if (report.isEmpty()) {
      return none("a TCK report that cannot be parsed");
    }
    return report.get().classes().equals(digest(zip))
        ? new TckEvidence(
            report, report.get().sentence() + (signed.isPresent() ? ", signed" : ""), signed)
        : none("a TCK report for other classes: the plugin was built without running its tests");
  }

  private static TckEvidence none(String why) {
    return new TckEvidence(Optional.empty(), why, Optional.empty());
  }

  private static String digest(ZipFile zip) throws IOException {
    var files = new TreeMap<String, Content>();
    zip.stream()
        .filter(entry -> entry.getName().startsWith(CLASSES) && !entry.isDirectory())
        .forEach(entry ->
            files.put(
                entry.getName().substring(CLASSES.length()),
                () -> read(zip, entry, Integer.MAX_VALUE)));
    return TckReport.digest(files);
  }

  private static byte[] read(ZipFile zip, ZipEntry entry, int limit) throws IOException {
    try (InputStream content = zip.getInputStream(entry)) {
      return content.readNBytes(limit);
    }
  }
}
