package io.upm.cli.author;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The template for a new plugin project. It uses the files of the Maven archetype, so both produce
 * the same project. The files may only contain simple properties such as {@code ${artifactId}}, and
 * no other template syntax.
 */
final class PluginTemplate {
  private static final String ROOT = "archetype-resources/";
  private static final String METADATA = "META-INF/maven/archetype-metadata.xml";
  private static final Pattern UPM_VERSION =
      Pattern.compile("key=\"upmVersion\"><defaultValue>([^<]+)<");

  /** Files under these directories are moved into the package's directory. */
  private static final List<String> PACKAGED = List.of("src/main/java/", "src/test/java/");

  private final String javaPackage;
  private final Map<String, String> properties;

  /**
   * @param id the plugin's id, which is also its engine's name
   * @param group the Maven group id
   * @param javaPackage the package of its classes
   */
  PluginTemplate(String id, String group, String javaPackage) {
    this.javaPackage = javaPackage;
    this.properties =
        Map.of(
            "artifactId", id,
            "groupId", group,
            "package", javaPackage,
            "version", "1.0.0",
            "upmVersion", upmVersion());
  }

  /** Writes the project into an empty directory. */
  void write(Path directory) throws IOException {
    URI root = uri(resource(ROOT + "pom.xml"));
    if (root.getScheme().equals("jar")) {
      try (var jar = FileSystems.newFileSystem(root, Map.of())) {
        copy(jar.getPath(ROOT), directory);
      }
    } else {
      copy(Objects.requireNonNull(Path.of(root).getParent()), directory);
    }
  }

  private void copy(Path template, Path directory) throws IOException {
    try (var all = Files.walk(template)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        String name = template.relativize(file).toString().replace('\\', '/');
        Path target = directory.resolve(targetPath(name));
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.writeString(target, substitute(Files.readString(file)));
      }
    }
  }

  private String targetPath(String name) {
    String folder = javaPackage.replace('.', '/');
    if (name.endsWith(".table")) {
      // The kit reads a table from the package of a class.
      return name.replace("/resources/", "/resources/" + folder + "/");
    }
    return PACKAGED.stream()
        .filter(name::startsWith)
        .findFirst()
        .map(parent -> parent + folder + "/" + name.substring(parent.length()))
        .orElse(name);
  }

  private String substitute(String text) {
    String filled = text;
    for (Map.Entry<String, String> property : properties.entrySet()) {
      filled = filled.replace("${" + property.getKey() + "}", property.getValue());
    }
    return filled;
  }

  /** Returns the UPM version that the project depends on, which is the version of this template. */
  private static String upmVersion() {
    try (InputStream metadata = resource(METADATA).openStream()) {
      Matcher version =
          UPM_VERSION.matcher(new String(metadata.readAllBytes(), StandardCharsets.UTF_8));
      if (!version.find()) {
        throw new IllegalStateException(METADATA + " doesn't contain the UPM version");
      }
      return version.group(1);
    } catch (IOException e) {
      throw new IllegalStateException(METADATA + " can't be read", e);
    }
  }

  private static URL resource(String name) {
    return Objects.requireNonNull(PluginTemplate.class.getClassLoader().getResource(name), name);
  }

  private static URI uri(URL url) {
    try {
      return url.toURI();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(url.toString(), e);
    }
  }
}
