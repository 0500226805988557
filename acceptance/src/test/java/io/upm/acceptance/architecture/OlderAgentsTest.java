package io.upm.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.upm.spi.EnginePlugin;
import io.upm.spi.config.Spelling;
import io.upm.spi.topology.Memory;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that today's plugins run in agents that have the released SPI, because an upgrade of UPM
 * replaces no Pod.
 */
class OlderAgentsTest {
  private static final String PLUGINS = "io.upm.plugin.";

  private static final List<String> NEED_NEWER_AGENTS = List.of("pgbouncer", "proxysql");

  @Test
  void olderAgentsRefuseThePluginsThatNeedNewerOnes() {
    for (String plugin : NEED_NEWER_AGENTS) {
      assertThat(
              EngineNamesTest.repository()
                  .resolve("plugins/" + plugin + "/src/main/plugin/plugin.properties"))
          .content()
          .contains("plugin.requires=>=0.1.2 ");
    }
  }

  static List<Named<JavaClass>> plugins() {
    JavaClasses all =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.upm.plugin", "io.upm.spi");
    return all.get(EnginePlugin.class).getAllSubclasses().stream()
        .filter(plugin ->
            !NEED_NEWER_AGENTS.contains(plugin.getPackageName().substring(PLUGINS.length())))
        .map(plugin -> Named.of(plugin.getSimpleName(), plugin))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("plugins")
  void whatAnAgentRunsNeedsOnlyTheReleasedSpi(JavaClass plugin) throws Exception {
    ReleasedSpi released = ReleasedSpi.read();

    var side = new AgentSide(plugin, PLUGINS, released);

    assertThat(side.unlinked()).isEmpty();
    assertThat(side.classes()).anyMatch(name -> name.endsWith("Lifecycle"));
    // Bytecode verification loads further classes, even for methods that are never called.
    var loader = new WithoutLaterTypes(released);
    for (String name : side.classes()) {
      assertThat(Class.forName(name, true, loader).getClassLoader()).isSameAs(loader);
    }
  }

  @Test
  void laterTypesAndMethodsAreFoundBehindInterfacesAndLambdas() throws IOException {
    JavaClass careless =
        new ClassFileImporter()
            .importClasses(Careless.class, Hidden.class, Memory.class, Spelling.class)
            .get(Careless.class);

    assertThat(new AgentSide(careless, getClass().getName(), ReleasedSpi.read()).unlinked())
        .anyMatch(one -> one.startsWith("io.upm.spi.config.Spelling by agent > Careless.<init>"))
        .anyMatch(one -> one.startsWith("io.upm.spi.topology.Memory.withEpoch(long) by"))
        .noneMatch(one -> one.contains("never"));
  }

  static final class Careless {
    final Supplier<?> hidden = new Hidden();
    final Supplier<?> lambda = () -> Spelling.meant("", List.of());

    Memory never() {
      return Memory.EMPTY.without("");
    }
  }

  static final class Hidden implements Supplier<Memory> {
    @Override
    public Memory get() {
      return Memory.EMPTY.withEpoch(1);
    }
  }

  /** Loads the plugins' classes itself, and hides the SPI types added since the release. */
  private static final class WithoutLaterTypes extends ClassLoader {
    private final ReleasedSpi released;

    WithoutLaterTypes(ReleasedSpi released) {
      super(OlderAgentsTest.class.getClassLoader());
      this.released = released;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (released.lacks(name)) {
        throw new ClassNotFoundException(name + " is not in the released SPI");
      }
      if (!name.startsWith(PLUGINS)) {
        return super.loadClass(name, resolve);
      }
      Class<?> known = findLoadedClass(name);
      return known == null ? findClass(name) : known;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
