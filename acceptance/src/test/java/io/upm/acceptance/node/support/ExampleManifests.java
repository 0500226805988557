package io.upm.acceptance.node.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the manifests in {@code examples}, whose passwords UPM would otherwise generate. */
public final class ExampleManifests {
  private static final Pattern FIRST_SET = Pattern.compile("name: (\\S+)\nspec:");

  private ExampleManifests() {}

  /**
   * Returns an example whose first UnitSet names a Secret, preceded by that Secret. The passwords
   * are {@code change-me-1}, {@code change-me-2} and so on, in the order of {@link #usersOf}.
   */
  public static String withKnownPasswords(String file) throws IOException {
    String manifest = Files.readString(Path.of("..", "examples", file));
    Matcher set = FIRST_SET.matcher(manifest);
    if (!set.find()) {
      throw new IllegalArgumentException("The example %s has no UnitSet.".formatted(file));
    }
    String secretName = set.group(1) + "-secret";
    String field = "  secret: {name: %s, mountPath: /SECRET_MOUNT}\n".formatted(secretName);
    return secret(secretName, usersOf(file.split("[-.]", 2)[0]))
        + manifest.replaceFirst("(?m)^  topology:", field + "$0");
  }

  private static List<String> usersOf(String engine) {
    return switch (engine) {
      case "elasticsearch" -> List.of("elastic");
      case "kafka" -> List.of("admin", "replication");
      case "mysql" -> List.of("root", "replication", "monitor", "provision");
      case "postgresql", "pgbouncer" -> List.of("postgres", "replication");
      case "proxysql" -> List.of("root", "replication");
      case "redis" -> List.of("admin", "default", "replication", "monitor");
      case "zookeeper" -> List.of("admin", "replication", "client");
      default -> throw new IllegalArgumentException("Add the users of %s here.".formatted(engine));
    };
  }

  private static String secret(String name, List<String> users) {
    var text = new StringBuilder("apiVersion: v1\nkind: Secret\n");
    text.append("metadata:\n  name: %s\ntype: Opaque\nstringData:\n".formatted(name));
    for (int i = 0; i < users.size(); i++) {
      text.append("  %s: change-me-%d\n".formatted(users.get(i), i + 1));
    }
    return text.append("---\n").toString();
  }
}
