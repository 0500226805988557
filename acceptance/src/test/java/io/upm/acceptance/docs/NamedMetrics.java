package io.upm.acceptance.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The metrics that the chart's dashboards and alerts name. */
public final class NamedMetrics {
  private static final Path FOLDER = Path.of("..", "charts", "upm", "dashboards");

  static final List<Path> DASHBOARDS =
      Stream.of(
              "upm.json",
              "upm-elasticsearch.json",
              "upm-kafka.json",
              "upm-mysql.json",
              "upm-pgbouncer.json",
              "upm-postgresql.json",
              "upm-proxysql.json",
              "upm-redis.json",
              "upm-zookeeper.json")
          .map(FOLDER::resolve)
          .toList();

  static final Path RULES = FOLDER.resolve("rules.yaml");

  private static final Pattern EXPRESSION =
      Pattern.compile("\"?(?:expr|query)\"?: (?:\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)')");
  private static final Pattern NAME =
      Pattern.compile(
          "\\b(?:upm|elasticsearch|kafka|mysql|pgbouncer|postgresql|proxysql|redis|zookeeper|jvm|process)_[a-z_]+");

  private NamedMetrics() {}

  /** Returns the metrics of one engine, and those that belong to no engine. */
  public static List<String> servedWith(String engine) throws IOException {
    return named().stream()
        // These exist only for a standby, or while a set refuses a record or has a copy.
        .filter(name -> !name.startsWith("upm_standby_") && !name.endsWith("_folder_shared"))
        // A new set or store has all safe defaults, so it never has these.
        .filter(name -> !Set.of("upm_unsafe_default", "upm_backup_unprotected").contains(name))
        .filter(name ->
            name.startsWith(engine + "_")
                || !name.matches(
                    "(elasticsearch|kafka|mysql|pgbouncer|postgresql|proxysql|redis|zookeeper)_.*"))
        .toList();
  }

  /** Returns the metrics of all dashboards and alerts. */
  public static Set<String> named() throws IOException {
    var names = new TreeSet<String>();
    for (Path file : Stream.concat(DASHBOARDS.stream(), Stream.of(RULES)).toList()) {
      Matcher expressions = EXPRESSION.matcher(Files.readString(file));
      while (expressions.find()) {
        Matcher name =
            NAME.matcher(
                expressions.group(1) == null ? expressions.group(2) : expressions.group(1));
        while (name.find()) {
          names.add(name.group());
        }
      }
    }
    return names;
  }
}
