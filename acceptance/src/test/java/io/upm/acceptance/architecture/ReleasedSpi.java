package io.upm.acceptance.architecture;

import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The SPI of the oldest agent that may still run.
 *
 * @param names its public types and members, as listed in {@code upm-spi/api/released.api}
 */
record ReleasedSpi(Set<String> names) {
  private static final String PACKAGE = "io.upm.spi.";

  static ReleasedSpi read() throws IOException {
    return new ReleasedSpi(
        Files.readAllLines(Path.of("..", "upm-spi", "api", "released.api")).stream()
            .map(line -> line.replaceFirst(" (public|protected)\\b.*", ""))
            .collect(Collectors.toSet()));
  }

  /** Whether the type was added to the SPI after the release. */
  boolean lacks(String type) {
    return type.startsWith(PACKAGE) && !names.contains(type);
  }

  /** Whether the field, constructor or method was added to the SPI after the release. */
  boolean lacks(JavaMember member) {
    return member.getOwner().getName().startsWith(PACKAGE) && !names.contains(name(member));
  }

  private static String name(JavaMember member) {
    String name = member.getOwner().getName() + "#" + member.getName();
    if (!(member instanceof JavaCodeUnit)) {
      return name;
    }
    return Arrays.stream(((Executable) member.reflect()).getGenericParameterTypes())
        .map(Type::getTypeName)
        .collect(Collectors.joining(",", name + "(", ")"));
  }
}
