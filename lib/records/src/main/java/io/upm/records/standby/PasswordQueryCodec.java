package io.upm.records.standby;

import io.upm.spi.Password;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Converts a {@link PasswordQuery} and its answer to and from a control request's strings. */
public final class PasswordQueryCodec {
  private static final String PURPOSE = "standby.passwordQuery";
  private static final String USER = "standby.user";
  private static final String HOST = "standby.host";
  private static final String PASSWORD = "standby.password";
  private static final String VERDICT = "standby.verdict";
  private static final String DATA_UNTIL = "standby.dataUntil";

  private PasswordQueryCodec() {}

  /** Adds the fact that an agent answers queries. */
  public static Health announceIn(Health health) {
    return health.withFact(PURPOSE, "true");
  }

  public static boolean isAnnouncedIn(Health health) {
    return health.facts().containsKey(PURPOSE);
  }

  public static Map<String, String> encode(PasswordQuery query) {
    return Map.of(
        PURPOSE, query.purpose().name(),
        USER, query.user(),
        HOST, query.host(),
        PASSWORD, query.password().reveal());
  }

  /** Returns empty for any other request. */
  public static Optional<PasswordQuery> decode(Map<String, String> values) {
    return Optional.ofNullable(values.get(PURPOSE))
        .map(purpose ->
            new PasswordQuery(
                PasswordQuery.Purpose.valueOf(purpose),
                values.getOrDefault(USER, ""),
                values.getOrDefault(HOST, ""),
                Password.of(values.getOrDefault(PASSWORD, ""))));
  }

  public static Map<String, String> encodeAnswer(PasswordQuery.Answer answer) {
    var values =
        new HashMap<>(
            Map.of(VERDICT, answer.verdict().name(), DATA_UNTIL, answer.dataUntil().toString()));
    answer.current().ifPresent(password -> values.put(PASSWORD, password.reveal()));
    return values;
  }

  /** Returns empty if the agent has checked nothing. */
  public static Optional<PasswordQuery.Answer> decodeAnswer(Map<String, String> values) {
    return Optional.ofNullable(values.get(VERDICT))
        .map(verdict ->
            new PasswordQuery.Answer(
                PasswordQuery.Verdict.valueOf(verdict),
                Optional.ofNullable(values.get(PASSWORD)).map(Password::of),
                Instant.parse(values.getOrDefault(DATA_UNTIL, ""))));
  }
}
