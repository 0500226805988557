package io.upm.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.Kubeconfigs;
import io.upm.cli.UpmCli;
import io.upm.host.archive.PluginArchive;
import io.upm.runtime.engine.ToyZip;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests the commands for plugin authors that need neither Maven nor a registry. */
class PluginAuthorTest {
  private static final List<String> UNKNOWN =
      List.of("${artifactId}", "${groupId}", "${package}", "${version}", "${upmVersion}");

  @TempDir private Path directory;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void aNewProjectIsWholeAndNamedAsWanted() throws IOException {
    Path project = directory.resolve("project");

    int code =
        run("init", "my-engine", "--directory", project.toString(), "--group", "org.example");

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString()).contains("upm plugin build " + project);
    assertThat(project.resolve("src/test/java/org/example/myengine/TckTest.java")).exists();
    assertThat(project.resolve("src/main/resources/META-INF/services/io.upm.spi.EnginePlugin"))
        .hasContent("org.example.myengine.KeyValuePlugin");
    assertThat(project.resolve("src/main/resources/org/example/myengine/parameters.table"))
        .exists();
    assertThat(project.resolve("examples/unitset.yaml")).content().contains("type: my-engine");
    try (var files = Files.walk(project)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file)).as(file.toString()).doesNotContain(UNKNOWN);
      }
    }
  }

  @Test
  void whatIsThereIsNotTouched() throws IOException {
    Path present = Files.writeString(directory.resolve("pom.xml"), "mine");

    assertThat(run("init", "my-engine", "--directory", directory.toString())).isEqualTo(1);

    assertThat(err.toString()).contains("is not empty; nothing was written");
    assertThat(present).hasContent("mine");
    assertThat(directory).isDirectoryContaining(present::equals);
  }

  @ParameterizedTest
  @CsvSource({
    "My-Engine, org.example, PLUGIN",
    "1st, org.example, PLUGIN",
    "engine, org.2example, --group",
    "class, org.example, --package"
  })
  void aNameThatCantBeOneIsRefused(String id, String group, String what) {
    Path project = directory.resolve("project");

    assertThat(run("init", id, "--directory", project.toString(), "--group", group)).isEqualTo(2);

    assertThat(err.toString()).contains(what + ": \"");
    assertThat(project).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"Ed25519, Ed25519", "secp256r1, SHA256withECDSA"})
  void aSignatureIsOverTheZip(String kind, String algorithm) throws Exception {
    Path zip = zip();
    KeyPair pair = pair(kind);

    assertThat(run("sign", zip.toString(), "--key", pem(pair.getPrivate(), "rw-------")))
        .as(err.toString())
        .isZero();

    var verifier = Signature.getInstance(algorithm);
    verifier.initVerify(pair.getPublic());
    verifier.update(Files.readAllBytes(zip));
    String signature = Files.readString(directory.resolve("toy.zip.sig")).strip();
    assertThat(verifier.verify(Base64.getDecoder().decode(signature))).isTrue();
  }

  @Test
  void aKeyThatOthersMayReadSignsNothing() throws Exception {
    Path zip = zip();

    assertThat(run("sign", zip.toString(), "--key", pem(pair("Ed25519").getPrivate(), "rw-r--r--")))
        .isEqualTo(1);

    assertThat(err.toString()).contains("chmod 600");
    assertThat(directory.resolve("toy.zip.sig")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"secp384r1", "RSA"})
  void aKeyThatNoRuntimeTrustsIsRefused(String kind) throws Exception {
    String key = pem(pair(kind).getPrivate(), "rw-------");

    assertThat(run("sign", zip().toString(), "--key", key)).isEqualTo(1);

    assertThat(err.toString()).contains("is not an unencrypted Ed25519 or P-256 private key");
  }

  @Test
  void whatIsNoPluginIsNeitherSignedNorPushed() throws Exception {
    Path file = Files.writeString(directory.resolve("a.zip"), "not a zip");
    String key = pem(pair("Ed25519").getPrivate(), "rw-------");

    assertThat(run("sign", file.toString(), "--key", key)).isEqualTo(1);
    assertThat(run("push", file.toString(), "oci://127.0.0.1:1/a")).isEqualTo(1);

    assertThat(err.toString()).contains("a.zip can't be read as a zip");
  }

  @Test
  void aPluginIsPushedOnlyToRegistries() throws Exception {
    String zip = zip().toString();

    assertThat(run("push", zip, "https://host/a.zip")).isEqualTo(2);
    assertThat(err.toString()).contains("oci://registry/repository");
    assertThat(run("push", zip, "oci://127.0.0.1:1/a", "--plain-http")).isEqualTo(1);
    assertThat(err.toString()).contains("http://127.0.0.1:1/v2/a/blobs/");
  }

  @Test
  void aDirectoryWithoutAProjectIsNotBuilt() {
    assertThat(run("build", directory.toString())).isEqualTo(1);
    assertThat(err.toString()).contains("has no pom.xml");
  }

  @Test
  void mavenGetsTheLocationOfUpmsArtifacts() throws IOException {
    assertThat(MavenOptions.repositoryArguments(null)).isEmpty();
    assertThat(MavenOptions.repositoryArguments("https://maven.example.com/upm"))
        .contains("-Dupm.repository=https://maven.example.com/upm");
    assertThat(MavenOptions.repositoryArguments(directory.resolve("a b").toString()))
        .contains("-Dupm.repository=file://" + directory + "/a%20b");

    assertThat(run("init", "my-engine", "--directory", directory.toString())).isZero();
    assertThat(directory.resolve("pom.xml")).content().contains("<url>${upm.repository}</url>");
  }

  /** A zip that an earlier version left in target must not be mistaken for this build's output. */
  @Test
  void aRaisedVersionIsBuiltNextToThePreviousOne() throws IOException {
    Path project = project("1.0.0");
    assertThat(run("build", project.toString())).as(err.toString()).isZero();

    project("1.1.0");
    assertThat(run("build", project.toString())).as(err.toString()).isZero();
    assertThat(out.toString()).contains("toy-1.0.0.zip", "toy-1.1.0.zip", "version   1.1.0");

    project("1.0.0");
    assertThat(run("build", project.toString())).as(err.toString()).isZero();
    assertThat(out.toString().lastIndexOf("version   1.0.0"))
        .isGreaterThan(out.toString().indexOf("version   1.1.0"));
  }

  @Test
  void aDeletedResourceIsNotPackedAgain() throws IOException {
    Path project = project("1.0.0");
    Path copy =
        Files.createFile(
            Files.createDirectories(project.resolve("target/classes")).resolve("server.pl"));

    assertThat(run("build", project.toString())).as(err.toString()).isZero();

    assertThat(copy).doesNotExist();
  }

  @Test
  void nothingIsBuiltForNoCluster() throws IOException {
    Path project = project("1.0.0");
    Path nowhere = Kubeconfigs.unreachable(directory);

    assertThat(run("try", project.toString(), "--kubeconfig", nowhere.toString())).isEqualTo(4);

    assertThat(err.toString())
        .contains("the cluster at http://127.0.0.1:1/ is unreachable", "./upm up");
    assertThat(project.resolve("target")).doesNotExist();
    assertThat(run("try", directory.toString())).isEqualTo(1);
    assertThat(err.toString()).contains("has no pom.xml");
  }

  /** Creates a project whose Maven wrapper only copies a zip of the given version. */
  private Path project(String version) throws IOException {
    Path project = Files.createDirectories(directory.resolve("made"));
    ToyZip.sound("toy", version, "1 2").write(project.resolve("made.zip"));
    Files.writeString(project.resolve("pom.xml"), "<project/>");
    Path maven =
        Files.writeString(
            project.resolve("mvnw"),
            "#!/bin/sh\nmkdir -p target && cat made.zip >target/toy-%s.zip\n".formatted(version));
    Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
    return project;
  }

  private int run(String... arguments) {
    CommandLine tool = UpmCli.commandLine();
    tool.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    return tool.execute(
        Stream.concat(Stream.of("plugin"), Stream.of(arguments)).toArray(String[]::new));
  }

  private Path zip() throws IOException {
    Path zip = directory.resolve("toy.zip");
    ToyZip.sound("toy", "1.0.0", "1 2").write(zip);
    assertThat(PluginArchive.read(zip).key().version()).isEqualTo("1.0.0");
    return zip;
  }

  private static KeyPair pair(String kind) throws GeneralSecurityException {
    if (kind.startsWith("secp")) {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new java.security.spec.ECGenParameterSpec(kind));
      return generator.generateKeyPair();
    }
    return KeyPairGenerator.getInstance(kind).generateKeyPair();
  }

  private String pem(PrivateKey key, String permissions) throws IOException {
    Path file = directory.resolve("key.pem");
    String text =
        Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.UTF_8))
            .encodeToString(key.getEncoded());
    Files.writeString(
        file, "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n".formatted(text));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    return file.toString();
  }

  @Test
  void scenariosStartThisTool() {
    assertThat(ScenarioLauncher.TOOL_MAIN_CLASS).isEqualTo(UpmCli.class.getName());
  }
}
