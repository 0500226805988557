package io.upm.cli.train;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** An open jar of the class path. */
record LibraryJar(ZipFile file) implements AutoCloseable {
  static LibraryJar of(Class<?> member) throws IOException {
    URI location =
        URI.create(member.getProtectionDomain().getCodeSource().getLocation().toString());
    return new LibraryJar(new ZipFile(new File(location)));
  }

  /** Returns the class files, without descriptors of modules and packages. */
  List<? extends ZipEntry> classes() {
    return file.stream().filter(entry -> entry.getName().matches("[\\w/$]+\\.class")).toList();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
