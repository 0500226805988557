package io.upm.cli.report;

import io.upm.cli.support.PrivateFiles;
import io.upm.operations.plan.Redaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The zip file of a support report. Everything in it is redacted. */
final class ReportZip implements AutoCloseable {
  private final ZipOutputStream zip;
  private final Redaction redaction;

  /**
   * Creates a zip that only its owner can read.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  ReportZip(Path file, Redaction redaction) throws IOException {
    OutputStream stream =
        java.nio.channels.Channels.newOutputStream(
            Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PrivateFiles.withMode(file, "rw-------")));
    this.zip = new ZipOutputStream(stream, StandardCharsets.UTF_8);
    this.redaction = redaction;
  }

  Redaction redaction() {
    return redaction;
  }

  void put(String path, String text) throws IOException {
    putRedacted(path, redaction.log(text));
  }

  /**
   * Adds objects that were already redacted field by field. Redacting them as text would also hide
   * the names of Secrets.
   */
  void putRedacted(String path, String text) throws IOException {
    zip.putNextEntry(new ZipEntry(path));
    zip.write(text.getBytes(StandardCharsets.UTF_8));
    zip.closeEntry();
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
