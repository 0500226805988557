package io.upm.link;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hub user on whose behalf a request is made. The names have no prefix: the gateway adds {@code
 * upm:} itself, so that no user of the hub can become another identity of the cluster.
 *
 * @param approval null unless the request belongs to an approved ticket
 */
public record ImpersonatedUser(String name, List<String> groups, @Nullable Approval approval) {
  public static final String PREFIX = "upm:";

  /** The key of the user's extra field that has the ticket's number. */
  public static final String TICKET_EXTRA = "upm.syntropycloud.io/ticket";

  /** Only an {@link Approval} yields a group with this prefix. */
  private static final String APPROVED = "approved:";

  /** A ticket, and the projects of this cluster that it may change. */
  public record Approval(long ticket, List<String> projects) {
    public Approval {
      projects = List.copyOf(projects);
      projects.forEach(ImpersonatedUser::requireValid);
    }
  }

  public ImpersonatedUser {
    groups = List.copyOf(groups);
    requireValid(name);
    groups.forEach(ImpersonatedUser::requireValid);
  }

  public ImpersonatedUser(String name, List<String> groups) {
    this(name, groups, null);
  }

  /** Whether a name can be impersonated. It travels in an HTTP header, so it is printable ASCII. */
  public static boolean isValid(String name) {
    return name.matches("[!-~]([ -~]{0,251}[!-~])?")
        && !name.startsWith("system:")
        && !name.startsWith(APPROVED);
  }

  private static void requireValid(String name) {
    if (!isValid(name)) {
      throw new IllegalArgumentException("\"%s\" can't be impersonated".formatted(name));
    }
  }

  public String clusterName() {
    return PREFIX + name;
  }

  public List<String> clusterGroups() {
    Stream<String> approved =
        approval == null ? Stream.empty() : approval.projects().stream().map(APPROVED::concat);
    return Stream.concat(groups.stream(), approved).map(PREFIX::concat).toList();
  }
}
