package io.upm.plugin.kit.topology;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A reachable server, with the state that it reported. A plugin implements it as {@code record
 * Reachable(Member member, State state)} and adds its own queries about one server.
 *
 * @param <M> a server as the spec lists it
 * @param <S> the state read from a server
 */
public interface Respondent<M extends Participant, S> {
  /** The server's entry in the spec. */
  M member();

  /** The state that the server reported. */
  S state();

  default String name() {
    return member().name();
  }

  /** See {@link Participant#belongs}. */
  default boolean belongs() {
    return member().belongs();
  }

  /** Joins the servers' names in the given order. */
  static String names(List<? extends Respondent<?, ?>> servers, String separator) {
    return servers.stream().map(Respondent::name).collect(Collectors.joining(separator));
  }
}
