package io.upm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tool is shipped without some of the runtime's libraries, which all other tests have. */
class ToolPackageIT {
  private static final Path TOOL = Path.of("target/upm-cli.jar");

  @Test
  void hasEveryClassThatTheToolsCodeCanReach() throws IOException {
    var pending = new ArrayDeque<>(classesOfTool());
    var seen = new HashSet<>(pending);
    var missing = new ArrayList<String>();
    try (var shipped = new URLClassLoader(shippedJars(), ClassLoader.getPlatformClassLoader())) {
      while (!pending.isEmpty()) {
        String user = pending.remove();
        for (String used : classesNamedBy(shipped, user)) {
          if (!seen.add(used)) {
            continue;
          }
          if (shipped.getResource(used) == null) {
            missing.add(user + " needs " + used);
          } else if (used.startsWith("io/upm/")) {
            pending.add(used);
          }
        }
      }
    }

    assertThat(seen).contains("io/upm/runtime/plan/ConfigForecast.class");
    assertThat(missing).as("classes of libraries that platform/cli/pom.xml excludes").isEmpty();
  }

  private static List<String> classesOfTool() throws IOException {
    try (var jar = new JarFile(TOOL.toFile())) {
      return jar.stream().map(JarEntry::getName).filter(name -> name.endsWith(".class")).toList();
    }
  }

  private static URL[] shippedJars() throws IOException {
    var urls = new ArrayList<URL>();
    try (Stream<Path> libraries = Files.list(Path.of("target/lib"))) {
      for (Path jar : Stream.concat(Stream.of(TOOL), libraries).toList()) {
        urls.add(jar.toUri().toURL());
      }
    }
    return urls.toArray(URL[]::new);
  }

  private static List<String> classesNamedBy(ClassLoader loader, String file) throws IOException {
    var names = new ArrayList<String>();
    try (var code = loader.getResourceAsStream(file)) {
      for (PoolEntry entry : ClassFile.of().parse(code.readAllBytes()).constantPool()) {
        if (entry instanceof ClassEntry type && !type.asSymbol().isArray()) {
          names.add(type.asInternalName() + ".class");
        }
      }
    }
    return names;
  }
}
