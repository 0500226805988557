package io.upm.runtime.topology.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
  private static final List<String> BOTH = List.of("192.0.2.7", "2001:db8::7");

  @Test
  void areOfTheFamiliesThatTheServiceHas() throws InterruptedException {
    assertThat(found(BOTH, List.of("IPv4"))).containsExactly("192.0.2.7");
    assertThat(found(BOTH, List.of("IPv6"))).containsExactly("2001:db8::7");
    assertThat(found(BOTH, List.of("IPv6", "IPv4"))).isEqualTo(BOTH);
  }

  @Test
  void areOfOneFamilyWhileThereIsNoService() throws InterruptedException {
    assertThat(found(BOTH, List.of())).containsExactly("192.0.2.7");
    assertThat(found(BOTH.subList(1, 2), List.of())).containsExactly("2001:db8::7");
  }

  /** The Service's EndpointSlices then show why it has no usable endpoint. */
  @Test
  void areThereEvenWhenTheServiceCannotUseThem() throws InterruptedException {
    assertThat(found(BOTH.subList(0, 1), List.of("IPv6"))).containsExactly("192.0.2.7");
  }

  private static List<String> found(List<String> addresses, List<String> families)
      throws InterruptedException {
    HostAddresses all = host -> addresses;
    return all.restrictedTo(families).resolve("db.example.com");
  }
}
