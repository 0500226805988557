package io.upm.cli.train;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Copies a library's classes with stack maps and the class file version of Java 8. The AOT cache of
 * Java 25 leaves out classes for Java 5, such as picocli's, and those that depend on them.
 */
final class BytecodeUpgrade {
  private BytecodeUpgrade() {}

  static void copyLibrary(Class<?> member, Path target) throws IOException {
    ClassFile format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
    ClassTransform upgrade =
        ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((type, element) ->
                type.with(
                    element instanceof ClassFileVersion
                        ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0)
                        : element));
    try (var library = LibraryJar.of(member);
        var out = new ZipOutputStream(Files.newOutputStream(target))) {
      for (ZipEntry entry : library.classes()) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        out.write(
            format.transformClass(
                format.parse(library.file().getInputStream(entry).readAllBytes()), upgrade));
      }
    }
  }
}
