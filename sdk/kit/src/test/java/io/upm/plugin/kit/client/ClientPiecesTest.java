package io.upm.plugin.kit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.KitInstances;
import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Credential;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientPiecesTest {
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final IOException WRONG = new IOException("wrong password");
  private static final IOException LATE = new SocketTimeoutException();

  private final List<String> seen = new ArrayList<>();

  /** The user "none" has no password, and every user but "out" can log in. */
  private final class Kept extends KeptConnection<AutoCloseable, IOException> {
    Kept(String... users) {
      super(
          IOException.class,
          user -> Optional.of(Password.of("x")).filter(_ -> !user.equals("none")),
          Stream.of(users).map(user -> new Account(user, user, user, false, "")).toList());
    }

    @Override
    protected AutoCloseable open(Instance at, String user, Password password, Duration limit)
        throws IOException {
      seen.add(user);
      if (user.equals("out")) {
        throw WRONG;
      }
      return () -> seen.add("closed");
    }

    @Override
    protected void bound(AutoCloseable session, Duration limit) {}

    @Override
    protected boolean keepsOut(IOException failure) {
      return WRONG.equals(failure);
    }

    @Override
    protected boolean isLate(IOException failure) {
      return NetworkFailure.isTimeout(failure);
    }

    @Override
    protected IOException refusal(String sentence) {
      return new IOException(sentence);
    }

    /** Throws each of these failures in turn, and then answers. */
    String ask(Exception... failures) throws Exception {
      var left = new ArrayList<>(List.of(failures));
      return use(
          KitInstances.with(64, Map.of()),
          LIMIT,
          LIMIT,
          session -> {
            if (!left.isEmpty()) {
              throw left.removeFirst();
            }
            return "answer";
          });
    }
  }

  @Test
  void theFirstAccountThatIsLetInIsKept() throws Exception {
    try (var kept = new Kept("none", "out", "monitor", "admin")) {
      kept.ask();
      kept.ask();
    }
    assertThat(seen).containsExactly("out", "monitor", "closed");
    assertThatThrownBy(() -> new Kept("out", "none").ask()).isSameAs(WRONG);
    assertThatThrownBy(() -> new Kept("none").ask()).hasMessageContaining("has no password");
  }

  @Test
  void onlyABrokenConnectionGetsASecondAttempt() throws Exception {
    var kept = new Kept("monitor");
    kept.ask();
    assertThat(kept.ask(new IOException("broken"))).isEqualTo("answer");
    assertThat(seen).containsExactly("monitor", "closed", "monitor");

    for (Exception failure : List.of(LATE, new Exception("not the client's"))) {
      kept.ask();
      seen.clear();
      assertThatThrownBy(() -> kept.ask(failure)).isSameAs(failure);
      assertThat(seen).containsExactly("closed");
    }
  }

  @Test
  void formerPasswordsAreTriedOnlyWhereOneIsWrong() throws IOException {
    assertThat(login("b", WRONG)).isEqualTo("b");
    assertThatThrownBy(() -> login("d", WRONG)).isSameAs(WRONG);
    assertThatThrownBy(() -> login("b", LATE)).isSameAs(LATE);
    assertThat(seen).containsExactly("a", "b", "a", "b", "c", "a");
  }

  private String login(String right, IOException otherwise) throws IOException {
    var credential =
        new Credential("admin", Password.of("a"), List.of(Password.of("b"), Password.of("c")));
    return new FirstPassword<>(IOException.class, WRONG::equals)
        .open(
            credential,
            Duration.ZERO,
            (password, left) -> {
              assertThat(left.toMillis()).isPositive();
              seen.add(password.reveal());
              if (!password.reveal().equals(right)) {
                throw otherwise;
              }
              return right;
            });
  }

  @Test
  void theNetworksFailureIsFoundAmongTheCauses() {
    var refused = new Exception(new IOException(new ConnectException("Connection refused")));

    assertThat(NetworkFailure.sentence(refused)).contains("the server does not accept connections");
    assertThat(NetworkFailure.isRefused(refused)).isTrue();
    assertThat(NetworkFailure.isRefused(new ConnectException("timed out"))).isFalse();
    assertThat(NetworkFailure.sentence(WRONG)).isEmpty();
  }
}
