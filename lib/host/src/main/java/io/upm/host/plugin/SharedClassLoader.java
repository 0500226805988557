package io.upm.host.plugin;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parent class loader of plugins. It exposes only the JDK and the packages that host and plugin
 * must share. A library that a plugin forgot to bundle therefore fails immediately, instead of
 * working by accident with the host's version.
 */
final class SharedClassLoader extends ClassLoader {
  /** The packages that the host shares with plugins. */
  static final List<String> PREFIXES =
      List.of(
          "io.upm.spi.",
          "org.slf4j.",
          "com.fasterxml.jackson.annotation.",
          "jakarta.validation.",
          "org.jspecify.");

  static final SharedClassLoader OF_HOST =
      new SharedClassLoader(SharedClassLoader.class.getClassLoader());

  private final ClassLoader host;

  private SharedClassLoader(ClassLoader host) {
    super("upm-shared", ClassLoader.getPlatformClassLoader());
    this.host = host;
  }

  static boolean shares(String className) {
    return PREFIXES.stream().anyMatch(className::startsWith);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (!shares(name)) {
      throw new ClassNotFoundException(name);
    }
    return host.loadClass(name);
  }

  @Override
  protected @Nullable URL findResource(String name) {
    return shares(name.replace('/', '.')) ? host.getResource(name) : null;
  }

  @Override
  protected Enumeration<URL> findResources(String name) throws IOException {
    return shares(name.replace('/', '.'))
        ? host.getResources(name)
        : Collections.emptyEnumeration();
  }
}
