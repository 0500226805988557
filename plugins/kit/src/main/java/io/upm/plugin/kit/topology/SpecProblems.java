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
 * Collects what a schema can't say about a spec, in the order in which it is asked. One is made for
 * each validation: it knows the names and addresses that it has seen. A {@code path} is that of a
 * server, such as {@code spec.member[2]}.
 */
public final class SpecProblems {
  private static final Set<String> SERVICE_TYPES = Set.of("ClusterIP", "NodePort", "LoadBalancer");
  private static final Pattern HOST =
      Pattern.compile("[A-Za-z0-9:]([A-Za-z0-9._:-]*[A-Za-z0-9])?\\.?");
  private static final Pattern NUMBERED = Pattern.compile("[^,]+-([0-9]{1,3})");
  private static final int LONGEST_HOST = 255;

  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> names = new HashSet<>();
  private final Set<Object> addresses = new HashSet<>();

  /** The path of a server where the source is at 0, and its replicas follow. */
  public static String sourceOrReplica(int place) {
    return place == 0 ? "spec.source" : "spec.replica[%d]".formatted(place - 1);
  }

  /**
   * Any rule.
   *
   * @param allowed what the field may be, for when the rule doesn't hold
   */
  public void require(boolean holds, String field, String value, String allowed) {
    if (!holds) {
      problems.add(new Problem(field, value, allowed));
    }
  }

  /**
   * Each server has a name and an address of its own, and a host that is one.
   *
   * @param path of the server at a place in the list
   */
  public void servers(List<? extends Participant> servers, IntFunction<String> path) {
    for (int place = 0; place < servers.size(); place++) {
      Participant server = servers.get(place);
      server(path.apply(place), server);
      address(
          path.apply(place), server, server.host().toLowerCase(Locale.ROOT) + " " + server.port());
    }
  }

  /**
   * The same for {@code spec.members} and {@code spec.leaving} of an engine that knows each server
   * by the number at the end of its name.
   *
   * @param more rules of the engine for one server, with its path
   */
  public <S extends Participant> void numbered(
      List<S> members, List<S> leaving, BiConsumer<String, S> more) {
    List<S> all = Stream.concat(members.stream(), leaving.stream()).toList();
    IntFunction<String> path =
        at ->
            at < members.size()
                ? "spec.members[%s]".formatted(at)
                : "spec.leaving[%s]".formatted(at - members.size());
    servers(all, path);
    var numbers = new HashSet<Integer>();
    for (int at = 0; at < all.size(); at++) {
      Matcher name = NUMBERED.matcher(all.get(at).name());
      require(
          name.matches() && numbers.add(Integer.valueOf(name.group(1))),
          path.apply(at) + ".name",
          all.get(at).name(),
          "a Unit's name, with a number at its end that no other has");
      more.accept(path.apply(at), all.get(at));
    }
  }

  /** A server has a name of its own, and a host that is one. */
  public void server(String path, Participant server) {
    require(
        names.add(server.name()), path + ".name", server.name(), "a name that no other server has");
    host(path + ".host", server.host());
  }

  /**
   * No other server is where this one is.
   *
   * @param address where that is, as anything with {@code equals}
   */
  public void address(String path, Participant server, Object address) {
    require(
        addresses.add(address),
        path + ".host",
        server.host(),
        "host and port of a server that is not listed yet");
  }

  /** Has an {@link #address} count as taken. */
  public void reserve(Object address) {
    addresses.add(address);
  }

  /** A DNS name or an address, so that it can be put into an engine's commands. */
  public void host(String field, String host) {
    require(
        host.length() <= LONGEST_HOST && HOST.matcher(host).matches(),
        field,
        host,
        "a DNS name or an address");
  }

  /** {@code spec.service.type}. */
  public void serviceType(String type) {
    require(
        SERVICE_TYPES.contains(type),
        "spec.service.type",
        type,
        "ClusterIP, NodePort or LoadBalancer");
  }

  /** All that was found. */
  public List<Problem> list() {
    return List.copyOf(problems);
  }
}
