package io.upm.host.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.pf4j.DefaultPluginManager;
import org.pf4j.PluginClassLoader;
import org.pf4j.PluginDescriptor;
import org.pf4j.PluginDescriptorFinder;
import org.pf4j.PluginLoader;
import org.pf4j.PluginManager;
import org.pf4j.PropertiesPluginDescriptorFinder;

/**
 * A pf4j manager for exactly one plugin, because pf4j refuses two versions of one id in a manager
 * and is not thread-safe. Plugins are only loaded. pf4j's "start" is never used.
 */
final class SinglePluginManager extends DefaultPluginManager {
  SinglePluginManager(Path workDirectory, String spiVersion) {
    super(workDirectory);
    setSystemVersion(spiVersion);
  }

  @Override
  protected PluginDescriptorFinder createPluginDescriptorFinder() {
    return new PropertiesPluginDescriptorFinder();
  }

  @Override
  protected PluginLoader createPluginLoader() {
    return new Loader(this);
  }

  /**
   * Builds the class path in a fixed order: {@code classes/}, then the jars in {@code lib/} by
   * name.
   */
  private record Loader(PluginManager manager) implements PluginLoader {
    @Override
    public boolean isApplicable(Path directory) {
      return Files.isDirectory(directory);
    }

    @Override
    public ClassLoader loadPlugin(Path directory, PluginDescriptor descriptor) {
      var loader = new IsolatedClassLoader(manager, descriptor);
      try {
        loader.addURL(directory.resolve("classes/").toUri().toURL());
        for (Path jar : jars(directory.resolve("lib"))) {
          loader.addURL(jar.toUri().toURL());
        }
      } catch (MalformedURLException e) {
        throw new UncheckedIOException(e);
      }
      return loader;
    }

    private static List<Path> jars(Path directory) {
      if (!Files.isDirectory(directory)) {
        return List.of();
      }
      try (var files = Files.list(directory)) {
        return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Loads the plugin's own classes first, except for those that it shares with the host. */
  private static final class IsolatedClassLoader extends PluginClassLoader {
    IsolatedClassLoader(PluginManager manager, PluginDescriptor descriptor) {
      super(manager, descriptor, SharedClassLoader.OF_HOST);
    }

    @Override
    protected boolean shouldDelegateToParent(String className) {
      return SharedClassLoader.shares(className);
    }
  }
}
