package io.upm.cli.author;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.cli.ScriptedUser;
import io.upm.cli.author.Assembler.Failure;
import io.upm.host.archive.Digests;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssemblerTest {
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private Path work;
  private String zipDigest = "";

  @BeforeEach
  void makePlugins() throws IOException {
    plugin("paper", "1.0.0");
    zipDigest = plugin("stone", "2.1.0");
  }

  @Test
  void leavesLockFolderAndLayoutOfExactlyWhatWasNamed() throws Exception {
    Path out = assemble(both(), "once");

    JsonNode lock = JSON.readTree(out.resolve("upm.lock").toFile());
    assertThat(lock.path("plugins")).hasSize(2);
    JsonNode stone = lock.at("/plugins/1");
    assertThat(stone.path("id").asText()).isEqualTo("stone");
    assertThat(stone.path("version").asText()).isEqualTo("2.1.0");
    assertThat(stone.path("digest").asText()).isEqualTo("sha256:" + zipDigest);
    assertThat(contents(out).keySet())
        .contains("plugins/paper-1.0.0.zip", "plugins/stone-2.1.0.zip", "oci/index.json")
        .doesNotContain("plugins/other.zip");
    assertThat(Files.exists(out.resolve("oci/blobs/sha256").resolve(zipDigest))).isTrue();
  }

  @Test
  void layoutLeadsFromTheIndexToTheZips() throws Exception {
    Path oci = assemble(both(), "layout").resolve("oci");

    JsonNode index = JSON.readTree(oci.resolve("index.json").toFile());
    JsonNode entry = index.at("/manifests/1");
    assertThat(entry.at("/annotations/org.opencontainers.image.ref.name").asText())
        .isEqualTo("stone-2.1.0");
    byte[] manifest = blob(oci, entry.path("digest").asText());
    JsonNode layers = JSON.readTree(manifest).path("layers");
    assertThat(layers).hasSize(1);
    assertThat(layers.at("/0/digest").asText()).isEqualTo("sha256:" + zipDigest);
    assertThat(Files.readString(oci.resolve("oci-layout"))).contains("1.0.0");
    assertThat(blob(oci, JSON.readTree(manifest).at("/config/digest").asText()))
        .isEqualTo("{}".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void givesTheSameBytesEachTime() throws Exception {
    Map<String, String> once = contents(assemble(both(), "once"));
    Map<String, String> again = contents(assemble(turned(), "again"));

    assertThat(again).isEqualTo(once).hasSizeGreaterThan(6);
  }

  @Test
  void anEarlierAssemblyIsReplacedAsAWhole() throws Exception {
    Path out = assemble(both(), "out");

    assemble("plugins: []", "out");

    assertThat(contents(out).keySet())
        .containsExactly("oci/index.json", "oci/oci-layout", "upm.lock");
    assertThat(JSON.readTree(out.resolve("upm.lock").toFile()).path("plugins")).isEmpty();
  }

  @Test
  void anotherDigestThanTheFileWantsIsRefusedAndChangesNothing() throws Exception {
    Map<String, String> before = contents(assemble(both(), "out"));
    String wrong = "sha256:" + "0".repeat(64);

    assertThatThrownBy(() ->
            assemble(
                both().replace("version: 2.1.0", "version: 2.1.0\n    digest: " + wrong), "out"))
        .isInstanceOf(Failure.class)
        .hasMessage(
            "stone 2.1.0: file://%s is sha256:%s, but the file requires %s"
                .formatted(work.resolve("stone.zip"), zipDigest, wrong));

    assertThat(contents(work.resolve("out"))).isEqualTo(before);
    assertThat(work.toFile().list()).noneMatch(name -> name.startsWith(".upm-assembly"));
  }

  @Test
  void aLockAllowsOnlyWhatIsInIt() throws Exception {
    String lock = Files.readString(assemble(both(), "out").resolve("upm.lock"));
    assertThat(contents(assemble(both(), "again", Optional.of(lock))))
        .isEqualTo(contents(work.resolve("out")));

    zipDigest = plugin("stone", "2.1.0", "changed");

    assertThatThrownBy(() -> assemble(both(), "other", Optional.of(lock)))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("is sha256:" + zipDigest + ", but the lock file has sha256:")
        .hasMessageMatching(".*lock file has sha256:[0-9a-f]{64}");
    assertThat(work.resolve("other")).doesNotExist();
  }

  @Test
  void whatIsPublishedElsewhereIsLockedToThere() throws Exception {
    Path oci = assemble("publish: oci://r.example.com/upm\n" + both(), "oci");
    Path file = assemble("publish: file:///opt/assembly\n" + both(), "file");

    assertThat(Files.readString(oci.resolve("upm.lock")))
        .contains("oci://r.example.com/upm/stone\"");
    assertThat(Files.readString(file.resolve("upm.lock")))
        .contains("file:///opt/assembly/stone-2.1.0.zip");
  }

  @Test
  void whatIsWrongIsReportedInOneMessage() {
    refuses("{}", "plugins is missing");
    refuses("# nothing", "upm.yaml is empty");
    refuses("plugins: clay", "plugins has the wrong form");
    refuses("plugins: []\n---\nplugins: []", "upm.yaml, line 3: a second document");
    refuses("plugins:\n\t- clay", "upm.yaml, line 2, column 1: YAML doesn't allow tabs");
    refuses("plugins:\n-\u00a0clay", "line 2, column 2: this is a non-breaking space");
    refuses("plugins:\n- id:\u00a0clay", "line 2, column 6: this is a non-breaking space");
    refuses("plugins: [{id: A}]", "plugins[0].id: \"A\" is not allowed: a lower-case letter");
    refuses("plugins: [{id: a, version: x}]", "plugins[0].version: \"x\" is not allowed: such as");
    refuses(
        "plugins: [{id: a, version: 1.0.0}]",
        "plugins[0].source is missing: a location that starts with oci://");
    refuses(
        "plugins: [{id: a, version: 1.0.0, source: 'ftp://x'}]",
        "plugins[0].source: \"ftp://x\" is not allowed: a location that starts with oci://");
    refuses(
        "plugins: []\npublic: x", "public: there is no such field; known fields: plugins, publish");
    refuses(
        "plugins: [cley]",
        "plugins[0].id: \"cley\" is not allowed: add a version and a source, or name a bundled plugin: clay");
    refuses("plugins: [{id: clay, version: 0.2.0}]", "the bundled version is 0.3.0");
    refuses("plugins: [{id: clay, pullSecret: login}]", "plugins[0].source is missing");
    refuses("plugins: [clay, clay]", "a unique id");
    refuses("plugins:\n  -\n", "plugins[0].id is missing");
    refuses("plugins: []\npublish: x", "publish: \"x\" is not allowed");
    refuses(both() + entry("stone", "2.1.0"), "plugins[2].id: \"stone\" is not allowed");
    refuses("plugins:\n" + entry("gone", "1.0.0"), "gone 1.0.0: there is no file " + work);
    refuses(both().replace("version: 2.1.0", "version: 2.2.0"), "contains version 2.1.0");
  }

  @Test
  void aFolderWithSomethingElseInItIsLeftAlone() throws IOException {
    Path out = Files.createDirectories(work.resolve("precious"));
    Files.writeString(out.resolve("diary.txt"), "mine");

    assertThatThrownBy(() -> assemble(both(), "precious"))
        .isInstanceOf(Failure.class)
        .hasMessageEndingWith(
            "is not empty and is not an assembly: choose another directory, or empty it");

    assertThat(out.resolve("diary.txt")).hasContent("mine");
  }

  @Test
  void theLockHasBundledPluginsPullSecretsAndTrust() throws Exception {
    String file =
        both() + "    pullSecret: login\n  - clay\ntrust: {unencryptedRegistries: ['r:5000']}";
    String text = Files.readString(assemble(file, "out").resolve("upm.lock"));

    JsonNode lock = JSON.readTree(text);
    assertThat(lock.path("lockVersion").asInt()).isEqualTo(2);
    assertThat(lock.path("bundled")).hasToString("[\"clay\"]");
    assertThat(lock.at("/plugins/1/pullSecret").asText()).isEqualTo("login");
    assertThat(lock.at("/trust/unencryptedRegistries/0").asText()).isEqualTo("r:5000");
    assertThat(
            assemble(file.replace("clay", "{id: clay, version: 0.3.0}"), "again", Optional.of(text))
                .resolve("upm.lock"))
        .hasContent(text);
  }

  @Test
  void aLockWithoutNewFieldsKeepsVersionOneAndAllowsNoBundledPlugin() throws Exception {
    String lock = Files.readString(assemble(both() + "trust:\n", "out").resolve("upm.lock"));

    assertThat(JSON.readTree(lock).path("lockVersion").asInt()).isEqualTo(1);
    assertThatThrownBy(() -> assemble(both() + "  - clay", "more", Optional.of(lock)))
        .hasMessageStartingWith("clay is not in the lock file");
  }

  @Test
  void warnsAboutALocalSourceUntilTheAdviceIsFollowed() throws IOException {
    String local = "plugins:\n" + entry("paper", "1.0.0");

    assertThat(runTool(local).err()).contains("is a file on this machine", "give only its id");
    assertThat(runTool("publish: oci://r.example.com/upm\n" + local).err()).isEmpty();
    ScriptedUser.Result bundled = runTool("plugins: [paper]");
    assertThat(bundled.ok()).contains("paper 1.0.0 bundled", "would not be managed: stone");
    assertThat(bundled.err()).isEmpty();
  }

  @Test
  void readsAFileAsWindowsSavesIt() throws IOException {
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      assertThat(runTool("\ufeffplugins:\r\n- paper\r\n".getBytes(charset)).ok())
          .contains("paper 1.0.0 bundled");
    }
  }

  private ScriptedUser.Result runTool(String text) throws IOException {
    return runTool(text.getBytes(StandardCharsets.UTF_8));
  }

  private ScriptedUser.Result runTool(byte[] file) throws IOException {
    return new ScriptedUser(work)
        .run(
            "assemble -f",
            Files.write(work.resolve("upm.yaml"), file),
            "--plugins",
            work,
            "--out",
            work.resolve("out"),
            "--docker-config",
            Files.writeString(work.resolve("docker.json"), "{}"));
  }

  private void refuses(String file, String sentence) {
    assertThatThrownBy(() -> assemble(file, "refused"))
        .isInstanceOf(Failure.class)
        .hasMessageContaining(sentence);
    assertThat(work.resolve("refused")).doesNotExist();
  }

  private String both() {
    return "plugins:\n" + entry("paper", "1.0.0") + entry("stone", "2.1.0");
  }

  private String turned() {
    return "plugins:\n" + entry("stone", "2.1.0") + entry("paper", "1.0.0");
  }

  private String entry(String id, String version) {
    return "  - id: %s%n    version: %s%n    source: file://%s%n"
        .formatted(id, version, work.resolve(id + ".zip"));
  }

  private Path assemble(String file, String out) throws Failure, InterruptedException {
    return assemble(file, out, Optional.empty());
  }

  private Path assemble(String file, String out, Optional<String> lock)
      throws Failure, InterruptedException {
    new Assembler("{}", InstantSource.fixed(Instant.EPOCH), new TreeMap<>(Map.of("clay", "0.3.0")))
        .assemble("upm.yaml", file, lock, work.resolve(out));
    return work.resolve(out);
  }

  private String plugin(String id, String version) throws IOException {
    return plugin(id, version, "first");
  }

  /** Writes the minimal zip that passes for a plugin until it is loaded, and returns its digest. */
  private String plugin(String id, String version, String content) throws IOException {
    Path zip = work.resolve(id + ".zip");
    try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
      entry(out, "plugin.properties", properties(id, version));
      entry(out, "classes/META-INF/services/io.upm.spi.EnginePlugin", "a.b.C");
      entry(out, "classes/content.txt", content);
    }
    return Digests.sha256(zip);
  }

  private static String properties(String id, String version) {
    return """
    plugin.id=%s
    plugin.version=%s
    plugin.requires=>=0.1.0 & <0.2.0
    plugin.description=For tests
    plugin.license=Apache-2.0
    """
        .formatted(id, version);
  }

  private static void entry(ZipOutputStream zip, String name, String text) throws IOException {
    var entry = new ZipEntry(name);
    entry.setTime(0);
    zip.putNextEntry(entry);
    zip.write(text.getBytes(StandardCharsets.UTF_8));
    zip.closeEntry();
  }

  private static byte[] blob(Path oci, String digest) throws IOException {
    return Files.readAllBytes(oci.resolve("blobs").resolve(digest.replace(':', '/')));
  }

  /** Returns the hex content of every file under the folder, by relative path. */
  private static Map<String, String> contents(Path folder) throws IOException {
    var contents = new TreeMap<String, String>();
    try (var files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(
            folder.relativize(file).toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
      }
    }
    return contents;
  }
}
