package io.upm.acceptance.architecture;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The names and strings in the class files of some modules. No class is loaded for this. */
record CompiledNames(List<ClassModel> classes, Set<String> tableMetrics) {
  static CompiledNames read(Path repository, List<String> modules) throws IOException {
    var classes = new ArrayList<ClassModel>();
    var metrics = new TreeSet<String>();
    for (String module : modules) {
      try (var files = Files.walk(repository.resolve(module).resolve("target/classes"))) {
        for (Path file : files.toList()) {
          if (file.toString().endsWith(".class")) {
            classes.add(ClassFile.of().parse(file));
          } else if (file.toString().endsWith("metrics.table")) {
            Files.readAllLines(file).forEach(row -> metrics.add(row.split("\\|", 2)[0].strip()));
          }
        }
      }
    }
    return new CompiledNames(classes, metrics);
  }

  /** One line for each public type, and for each of its public or protected members. */
  Set<String> publicApi() {
    var lines = new TreeSet<String>();
    for (ClassModel type : classes) {
      if (!type.flags().has(AccessFlag.PUBLIC)) {
        continue;
      }
      String name = type.thisClass().asInternalName().replace('/', '.');
      lines.add(name);
      for (FieldModel field : type.fields()) {
        if (isVisible(field.flags().flags())) {
          lines.add(
              "%s#%s %s".formatted(name, field.fieldName(), field.fieldTypeSymbol().displayName()));
        }
      }
      for (MethodModel method : type.methods()) {
        if (isVisible(method.flags().flags())) {
          lines.add(name + "#" + signature(method));
        }
      }
    }
    return lines;
  }

  /** All string literals and string constants, and the names in the plugins' metric tables. */
  Set<String> strings() {
    var strings = new TreeSet<>(tableMetrics);
    for (ClassModel type : classes) {
      for (PoolEntry entry : type.constantPool()) {
        if (entry instanceof StringEntry string) {
          strings.add(string.stringValue());
        }
      }
    }
    return strings;
  }

  /** Returns the component names of each record and the constant names of each enum. */
  List<Set<String>> memberNames() {
    return classes.stream()
        .map(CompiledNames::memberNames)
        .filter(names -> !names.isEmpty())
        .toList();
  }

  static Set<String> memberNames(ClassModel type) {
    var names = new TreeSet<String>();
    type.findAttribute(Attributes.record())
        .ifPresent(
            record -> record.components().forEach(one -> names.add(one.name().stringValue())));
    type.fields().stream()
        .filter(field -> field.flags().has(AccessFlag.ENUM))
        .forEach(field -> names.add(field.fieldName().stringValue()));
    return names;
  }

  private static boolean isVisible(Set<AccessFlag> flags) {
    return (flags.contains(AccessFlag.PUBLIC) || flags.contains(AccessFlag.PROTECTED))
        && !flags.contains(AccessFlag.SYNTHETIC);
  }

  private static String signature(MethodModel method) {
    return "%s(%s) %s%s"
        .formatted(
            method.methodName(),
            method.methodTypeSymbol().parameterList().stream()
                .map(ClassDesc::displayName)
                .collect(Collectors.joining(",")),
            method.flags().has(AccessFlag.STATIC) ? "static " : "",
            method.methodTypeSymbol().returnType().displayName());
  }
}
