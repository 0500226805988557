package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CredentialHistoryTest {
  private final CredentialHistory former = new CredentialHistory();

  @Test
  void theLastOnesAreRemembered() {
    assertThat(after("a")).isEmpty();
    assertThat(after("a")).isEmpty();
    assertThat(after("b")).containsExactly("a");
    assertThat(after("b")).containsExactly("a");
    assertThat(after("c")).containsExactly("b", "a");
    assertThat(after("d")).containsExactly("c", "b", "a");
    assertThat(after("e")).containsExactly("d", "c", "b");
  }

  @Test
  void oneThatIsBackIsNotPrevious() {
    after("a");
    after("b");

    assertThat(after("a")).containsExactly("b");
  }

  @Test
  void anotherUserOrPurposeHasItsOwn() {
    after("a");

    assertThat(former.credential("admin", "other", Password.of("b")).former()).isEmpty();
    assertThat(former.credential("replication", "root", Password.of("b")).former()).isEmpty();
  }

  @Test
  void aNewProcessLearnsTheOldPasswordFromAgents() {
    Credential fresh = former.credential("admin", "root", Password.of("new"));
    var old = Map.of("root", Password.of("old"), "monitor", Password.of("other"));

    Credential known = CredentialHistory.withOutdated(fresh, List.of(old, Map.of(), old));

    assertThat(known.password()).isEqualTo(Password.of("new"));
    assertThat(known.former()).containsExactly(Password.of("old"));
  }

  private List<String> after(String password) {
    Credential credential = former.credential("admin", "root", Password.of(password));
    assertThat(credential.password().reveal()).isEqualTo(password);
    return credential.former().stream().map(Password::reveal).toList();
  }
}
