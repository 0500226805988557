package io.upm.plugin.kit.topology;

import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the validation problems of a spec that a schema can't express, in the order of the
 * checks. Create one for each validation, because it remembers the names and addresses that it has
 * seen. A {@code path} is the field path of a server, such as {@code spec.member[2]}.
 */
public final class SpecProblems {
  private static final Set<String> SERVICE_TYPES = Set.of("ClusterIP", "NodePort", "LoadBalancer");
  private static final Pattern HOST =
      Pattern.compile("[A-Za-z0-9:]([A-Za-z0-9._:-]*[A-Za-z0-9])?\\.?");
  private static final Pattern NUMBERED = Pattern.compile("[^,]+-([0-9]{1,3})");
  private static final int MAX_HOST_LENGTH = 255;

  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> names = new HashSet<>();
  private final Set<Object> addresses = new HashSet<>();

  /**
   * Returns the path of a server in a list that has the source at index 0 and then the replicas.
   */
  public static String sourceOrReplica(int index) {
    return index == 0 ? "spec.source" : "spec.replica[%d]".formatted(index - 1);
  }

  /**
   * Adds a problem unless the condition holds.
   *
   * @param allowed describes the valid values
   */
  public void require(boolean holds, String field, String value, String allowed) {
    if (!holds) {
      problems.add(new Problem(field, value, allowed));
    }
  }

  /**
   * Requires that each server has a unique name, a unique address and a valid host.
   *
   * @param path returns the path of the server at an index
   */
  public void servers(List<? extends Participant> servers, IntFunction<String> path) {
    for (int index = 0; index < servers.size(); index++) {
      Participant server = servers.get(index);
      server(path.apply(index), server);
      address(
          path.apply(index), server, server.host().toLowerCase(Locale.ROOT) + " " + server.port());
    }
  }

  /**
   * Like {@link #servers}, for {@code spec.members} and {@code spec.leaving} of an engine that
   * identifies each server by the number at the end of its name.
   *
   * @param engineRules the engine's own checks of one server, given its path
   */
  public <S extends Participant> void numbered(
      List<S> members, List<S> leaving, BiConsumer<String, S> engineRules) {
    List<S> all = Stream.concat(members.stream(), leaving.stream()).toList();
    IntFunction<String> path =
        index ->
            index < members.size()
                ? "spec.members[%s]".formatted(index)
                : "spec.leaving[%s]".formatted(index - members.size());
    servers(all, path);
    var numbers = new HashSet<Integer>();
    for (int index = 0; index < all.size(); index++) {
      Matcher name = NUMBERED.matcher(all.get(index).name());
      require(
          name.matches() && numbers.add(Integer.valueOf(name.group(1))),
          path.apply(index) + ".name",
          all.get(index).name(),
          "a Unit's name that ends with a unique number");
      engineRules.accept(path.apply(index), all.get(index));
    }
  }

  /** Requires that a server has a unique name and a valid host. */
  public void server(String path, Participant server) {
    require(
        names.add(server.name()), path + ".name", server.name(), "a name that no other server has");
    host(path + ".host", server.host());
  }

  /**
   * Requires that no other server has this address.
   *
   * @param address any representation of the address that implements {@code equals}
   */
  public void address(String path, Participant server, Object address) {
    require(
        addresses.add(address),
        path + ".host",
        server.host(),
        "host and port of a server that is not listed yet");
  }

  /** Marks an {@link #address} as taken. */
  public void reserve(Object address) {
    addresses.add(address);
  }

  /** Requires a DNS name or an IP address, which is safe to use in an engine's commands. */
  public void host(String field, String host) {
    require(
        host.length() <= MAX_HOST_LENGTH && HOST.matcher(host).matches(),
        field,
        host,
        "a DNS name or an address");
  }

  /** Validates {@code spec.service.type}. */
  public void serviceType(String type) {
    require(
        SERVICE_TYPES.contains(type),
        "spec.service.type",
        type,
        "ClusterIP, NodePort or LoadBalancer");
  }

  /** Returns the problems found. */
  public List<Problem> list() {
    return List.copyOf(problems);
  }
}
