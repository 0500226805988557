package io.upm.hub;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HubArchitectureTest {
  private static final String ROOT = "io.upm.hub";
  private static final Path SOURCES = Path.of("src/main/java/io/upm/hub");
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages(ROOT);

  /** The packages that each may use. Only the root package knows all of them. */
  private static final Map<String, List<String>> ARROWS =
      Map.of(
          "api",
          List.of(),
          "store",
          List.of("api"),
          "http",
          List.of("api", "store"),
          "identity",
          List.of("api", "store"),
          "audit",
          List.of("api", "store"),
          "fleet",
          List.of("api", "store"),
          "engines",
          List.of("api", "fleet"),
          "links",
          List.of("api", "store", "fleet"),
          "workflows",
          List.of("api", "store", "fleet"),
          "tickets",
          List.of("api", "store", "fleet", "workflows"));

  @Test
  void packagesUseEachOtherOnlyAlongTheArrows() {
    assertThat(
            CLASSES.stream()
                .filter(type -> !type.getPackageName().equals(ROOT))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(dependency -> {
                  String from = partOf(dependency.getOriginClass().getPackageName());
                  String target = dependency.getTargetClass().getPackageName();
                  return target.startsWith(ROOT)
                      && !partOf(target).equals(from)
                      && !ARROWS.getOrDefault(from, List.of()).contains(partOf(target));
                }))
        .isEmpty();
  }

  @Test
  void packagesAreFreeOfCycles() {
    slices().matching("io.upm.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void eachLibraryStaysInItsPackage() {
    Map.of(
            "http",
            List.of("io.javalin..", "org.eclipse.jetty..", "jakarta.servlet.."),
            "identity",
            List.of("com.nimbusds..", "org.bouncycastle.."),
            "store",
            List.of("org.sqlite..", "org.flywaydb.."))
        .forEach((owner, libraries) ->
            noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "." + owner + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(libraries.toArray(String[]::new))
                .check(CLASSES));
  }

  @Test
  void theCoreKnowsNothingOfKubernetes() {
    noClasses()
        .that()
        .resideInAnyPackage("..hub.http..", "..hub.store..", "..hub.identity..", "..hub.audit..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.fabric8..", "io.upm.link..", "io.upm.operations..")
        .check(CLASSES);
  }

  /** A migration's name starts with the package that owns its tables. */
  @Test
  void sqlNamesOnlyTheTablesOfItsPackage() throws IOException {
    var owners = new HashMap<String, String>();
    for (Path migration : filesIn(Path.of("src/main/resources/migrations"))) {
      String owner = migration.getFileName().toString().replaceFirst("V\\d+__([a-z]+).*", "$1");
      matches("CREATE TABLE (\\w+)", migration).forEach(table -> owners.put(table, owner));
    }
    var used = new HashSet<String>();
    for (Path source : filesIn(SOURCES)) {
      for (String table : matches("\\b(?:FROM|INTO|UPDATE|JOIN)\\s+([a-z_]+)", source)) {
        assertThat(owners.get(table))
            .as("The owner of %s in %s", table, source)
            .isEqualTo(SOURCES.relativize(source).getName(0).toString());
        used.add(table);
      }
    }
    assertThat(used).isEqualTo(owners.keySet());
  }

  @Test
  void sqlIsPortableAndTheAuditLogIsAppendOnly() throws IOException {
    for (Path file :
        filesIn(Path.of("src/main")).stream()
            .filter(path -> path.toString().matches(".*\\.(java|sql)"))
            .toList()) {
      assertThat(
              matches(
                  "\\b(ON CONFLICT|ON DUPLICATE|INSERT OR|REPLACE INTO|RETURNING|FOR UPDATE|AUTO_?INCREMENT|UPDATE audit_log|DELETE FROM audit_log)\\b",
                  file))
          .as("%s", file)
          .isEmpty();
    }
  }

  private static String partOf(String packageName) {
    return packageName.replaceFirst("^io\\.upm\\.hub\\.?(\\w*).*", "$1");
  }

  private static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private static List<String> matches(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
