package io.upm.acceptance.node.support;

import io.upm.acceptance.author.LocalRepository;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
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

  /** Passes each result of a method through the method of {@link InjectedFaults} with this name. */
  public PluginZip injectFault(String className, String method, String fault) throws IOException {
    String faults = InjectedFaults.class.getName().replace('.', '/') + ".class";
    try (InputStream content = InjectedFaults.class.getResourceAsStream("/" + faults)) {
      entries.put("classes/" + faults, content.readAllBytes());
    }
    String entry =
        entries.keySet().stream()
            .filter(name -> name.endsWith("/" + className + ".class"))
            .findFirst()
            .orElseThrow();
    ClassModel model = ClassFile.of().parse(entries.get(entry));
    MethodModel target =
        model.methods().stream()
            .filter(
                one -> one.methodName().equalsString(method) && !one.flags().has(AccessFlag.BRIDGE))
            .max(Comparator.comparing(one -> one.methodTypeSymbol().parameterCount()))
            .orElseThrow();
    CodeTransform injection =
        (code, element) -> {
          if (element instanceof ReturnInstruction) {
            code.invokestatic(
                    ClassDesc.of(InjectedFaults.class.getName()),
                    fault,
                    MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object))
                .checkcast(target.methodTypeSymbol().returnType());
          }
          code.with(element);
        };
    entries.put(
        entry,
        ClassFile.of()
            .transformClass(
                model, ClassTransform.transformingMethodBodies(target::equals, injection)));
    entries.remove("tck/report.json");
    return this;
  }

  /** Returns a plugin with the classes and resources in a folder, and with the kit. */
  public static PluginZip withKit(String id, Path classes) throws IOException {
    return built("redis").replaceAllButLibraries(id, classes);
  }

  private PluginZip replaceAllButLibraries(String id, Path classes) throws IOException {
    entries.keySet().removeIf(name -> !name.startsWith("lib/"));
    entries.put(
        PROPERTIES,
        "plugin.id=%s%nplugin.version=0%nplugin.requires=>=0.1.3 & <0.2.0%n"
            .formatted(id)
            .getBytes(StandardCharsets.UTF_8));
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        entries.put("classes/" + classes.relativize(file), Files.readAllBytes(file));
      }
    }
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
