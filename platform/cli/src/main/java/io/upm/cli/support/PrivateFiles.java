package io.upm.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Sets and checks file modes. Windows has none: a file there inherits its folder's access list. */
public final class PrivateFiles {
  private PrivateFiles() {}

  /** Returns the attributes that create the path with a mode such as {@code rw-------}. */
  public static FileAttribute<?>[] withMode(Path path, String mode) {
    FileAttribute<?> attribute =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    return hasModes(path) ? new FileAttribute<?>[] {attribute} : new FileAttribute<?>[0];
  }

  public static boolean isOpenToOthers(Path file) throws IOException {
    return hasModes(file)
        && !PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------");
  }

  private static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
