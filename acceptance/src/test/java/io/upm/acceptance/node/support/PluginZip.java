package io.upm.acceptance.node.support;

import io.upm.acceptance.author.LocalRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** A copy of a built plugin zip whose version and contents a test can change. */
public final class PluginZip {
  /** Two versions that are higher than that of the built-in plugins, in ascending order. */
  public static final String NEWER = "100.0.0";

  public static final String NEWEST = "100.1.0";

  private static final String PROPERTIES = "plugin.properties";

  private final Map<String, byte[]> entries = new TreeMap<>();

  private PluginZip(Path zip) throws IOException {
    try (var file = new ZipFile(zip.toFile())) {
      for (ZipEntry entry : file.stream().filter(one -> !one.isDirectory()).toList()) {
        try (var content = file.getInputStream(entry)) {
          entries.put(entry.getName(), content.readAllBytes());
        }
      }
    }
  }

  public static PluginZip built(String id) throws IOException {
    Path target = Path.of("..", "plugins", id, "target");
    return new PluginZip(
        target.resolve("upm-plugin-%s-%s-plugin.zip".formatted(id, LocalRepository.upmVersion())));
  }

  public static PluginZip of(Path zip) throws IOException {
    return new PluginZip(zip);
  }

  public PluginZip version(String version) {
    String text =
        text(PROPERTIES).replaceFirst("plugin\\.version=\\S+", "plugin.version=" + version);
    entries.put(PROPERTIES, text.getBytes(StandardCharsets.UTF_8));
    return this;
  }

  /** Replaces text in the files under a folder. */
  public PluginZip replace(String folder, String before, String after) {
    entries.keySet().stream()
        .filter(name -> name.startsWith(folder) && text(name).contains(before))
        .toList()
        .forEach(name ->
            entries.put(name, text(name).replace(before, after).getBytes(StandardCharsets.UTF_8)));
    return this;
  }

  /** Replaces a string constant of a class by another of the same length. */
  public PluginZip replaceConstant(String className, String before, String after) {
    entries.replaceAll((name, content) ->
        name.endsWith("/" + className + ".class")
            ? new String(content, StandardCharsets.ISO_8859_1)
                .replace(before, after)
                .getBytes(StandardCharsets.ISO_8859_1)
            : content);
    return this;
  }

  /** Removes a file, which must exist. */
  public PluginZip without(String name) {
    Objects.requireNonNull(entries.remove(name), name);
    return this;
  }

  public void write(Path file) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (var entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
        zip.closeEntry();
      }
    }
  }

  private String text(String name) {
    return new String(entries.get(name), StandardCharsets.UTF_8);
  }
}
