package io.upm.hub.api;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated user of a request.
 *
 * @param groups the groups, without the prefix that the gateway adds; always with {@link #EVERYONE}
 * @param via {@code session}, {@code token:} and the token's name, or {@code ticket:} and a number
 * @param address the client's IP address
 * @param approval null unless the hub is running an approved ticket of this user
 */
public record Caller(
    String name, List<String> groups, String via, String address, @Nullable Approval approval) {
  /** The group of all users. The chart lets it read engines and storage classes. */
  public static final String EVERYONE = "users";

  /** The group that the chart binds to the role admin in the whole cluster. */
  public static final String ADMINISTRATORS = "administrators";

  /**
   * An approved ticket.
   *
   * @param projects those that it may change, as {@code CLUSTER/PROJECT}
   */
  public record Approval(long ticket, Set<String> projects) {
    public Approval {
      projects = Set.copyOf(projects);
    }

    public List<String> projectsIn(String cluster) {
      return projects.stream()
          .filter(project -> project.startsWith(cluster + "/"))
          .map(project -> project.substring(cluster.length() + 1))
          .filter(project -> !project.isEmpty())
          .sorted()
          .toList();
    }
  }

  public Caller {
    groups = Stream.concat(groups.stream(), Stream.of(EVERYONE)).distinct().sorted().toList();
  }

  public Caller(String name, List<String> groups, String via, String address) {
    this(name, groups, via, address, null);
  }

  /** Returns this user as the hub acts for them while it runs their ticket. */
  public Caller running(Approval approved) {
    return new Caller(name, groups, "ticket:" + approved.ticket(), address, approved);
  }
}
