package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each hint of {@code upm status} needs a test that follows it on a node, marked with {@link
 * FollowsHints}, or a reason here why there is none. {@link Advised} checks that the test really
 * gets the hint.
 */
class FollowedAdviceTest {
  private static final Pattern COMMAND = Pattern.compile("\\b(kubectl|upm) [a-z-]");

  /** The scenario suite finds advice by its command. Scenario 2 follows this one. */
  private static final Set<String> FOLLOWED_BY_SCENARIOS = Set.of("RETRY_RESTORE");

  /** AdoptDefaultsIT follows these on a control plane, where a plugin can get new defaults. */
  private static final Set<String> FOLLOWED_WITHOUT_NODE =
      Set.of("ADOPT_DEFAULTS", "ADOPT_SAFE_DEFAULTS", "KEEP_INDEPENDENT", "RESTART_FOR_DEFAULTS");

  /** CoverageIT follows this one on a control plane. */
  private static final String FOLLOWED_BY_COVERAGE = "DECLARE_DISPOSABLE";

  /** RedisPeerTlsIT follows this one, as the adoption prints it. */
  private static final String FOLLOWED_AFTER_ADOPTION = "STOP_AND_START";

  private static final Set<String> NOT_FOLLOWED =
      Set.of(
          // These hints only say where to look when the cause is unknown. They fix nothing.
          "WAIT",
          "WAIT_FOR_ENGINE",
          "WAIT_FOR_TOPOLOGY",
          "POD",
          "AGENT_UNREACHABLE",
          "REACH",
          "RUNTIME");

  @Test
  void eachHintIsFollowedOrListedHere() throws IOException {
    var followed = new TreeSet<>(FOLLOWED_BY_SCENARIOS);
    followed.addAll(FOLLOWED_WITHOUT_NODE);
    followed.add(FOLLOWED_AFTER_ADOPTION);
    followed.add(FOLLOWED_BY_COVERAGE);
    for (JavaClass test : new ClassFileImporter().importPackages("io.upm.acceptance.node")) {
      List<String> hints = declaredHints(test.reflect());
      if (!hints.isEmpty()) {
        assertThat(stringConstants(test.reflect()))
            .as("%s must use the hints that it declares", test.getSimpleName())
            .containsAll(hints);
        followed.addAll(hints);
      }
    }

    assertThat(Remedies.names())
        .containsAll(followed)
        .filteredOn(name -> !followed.contains(name))
        .as("hints that no test declares with @FollowsHints")
        .containsExactlyInAnyOrderElementsOf(NOT_FOLLOWED);
  }

  /** A command that is not a constant of {@code Hint} would escape the test above. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "io.upm.operations.advice.HintSelector",
        "io.upm.operations.advice.ProblemFinder",
        "io.upm.operations.advice.RootCauseFilter",
        "io.upm.operations.status.StatusAssembly",
        "io.upm.cli.text.StatusText"
      })
  void classesThatSelectHintsContainNoCommands(Class<?> selector) throws IOException {
    assertThat(stringConstants(selector)).noneMatch(COMMAND.asPredicate());
  }

  private static List<String> declaredHints(Class<?> test) {
    return Stream.<AnnotatedElement>concat(Stream.of(test), Stream.of(test.getDeclaredMethods()))
        .flatMap(element -> Stream.of(element.getAnnotationsByType(FollowsHints.class)))
        .flatMap(annotation -> Stream.of(annotation.value()))
        .toList();
  }

  /** Returns the strings in the code of a class and its nested classes, without annotations. */
  private static Set<String> stringConstants(Class<?> type) throws IOException {
    var strings = new TreeSet<String>();
    for (Class<?> member : type.getNestMembers()) {
      String file = "/" + member.getName().replace('.', '/') + ".class";
      try (InputStream in = Objects.requireNonNull(member.getResourceAsStream(file), file)) {
        for (PoolEntry entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
          if (entry instanceof StringEntry string) {
            strings.add(string.stringValue());
          }
        }
      }
    }
    return strings;
  }
}
