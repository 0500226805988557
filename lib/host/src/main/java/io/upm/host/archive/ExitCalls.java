package io.upm.host.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.Optional;
import java.util.Set;

/**
 * Finds classes that terminate the JVM. Calls by reflection are not detected. The check is aimed at
 * code that was not written for a shared process, such as a library's main method.
 */
final class ExitCalls {
  private static final Set<String> CALLS =
      Set.of("java/lang/System.exit", "java/lang/Runtime.exit", "java/lang/Runtime.halt");
  private static final byte[] EXIT = "exit".getBytes(US_ASCII);
  private static final byte[] HALT = "halt".getBytes(US_ASCII);

  private ExitCalls() {}

  /** Returns a method that terminates the JVM, if the class file refers to one. */
  static Optional<String> findIn(byte[] classFile) {
    // Few classes contain these words, and the others need not be parsed.
    if (!contains(classFile, EXIT) && !contains(classFile, HALT)) {
      return Optional.empty();
    }
    try {
      for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
        if (entry instanceof MethodRefEntry method) {
          String call = method.owner().asInternalName() + "." + method.name().stringValue();
          if (CALLS.contains(call)) {
            return Optional.of(call.substring(call.lastIndexOf('/') + 1));
          }
        }
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      // The JVM would not load this class either.
      return Optional.empty();
    }
  }

  private static boolean contains(byte[] text, byte[] word) {
    for (int at = 0; at <= text.length - word.length; at++) {
      int matched = 0;
      while (matched < word.length && text[at + matched] == word[matched]) {
        matched++;
      }
      if (matched == word.length) {
        return true;
      }
    }
    return false;
  }
}
