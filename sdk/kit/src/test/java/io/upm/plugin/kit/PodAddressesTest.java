package io.upm.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodAddressesTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1 ::1 fe80::1 10.0.0.7, false, ''",
    "127.0.0.1 ::1 fe80::1 10.0.0.7 fd00::7, true, ''",
    "127.0.0.1 ::1 fe80::1 fd00::7%2, true, fd00:0:0:0:0:0:0:7",
    "169.254.172.2 2001:db8::7, true, 2001:db8:0:0:0:0:0:7",
    "127.0.0.1 ::1, false, ''"
  })
  void countsOnlyAddressesThatOtherPodsReach(String all, boolean hasIpv6, String ifIpv6Only) {
    var pod = new PodAddresses(Stream.of(all.split(" ", -1)).map(InetAddress::ofLiteral).toList());

    assertThat(pod.hasIpv6()).isEqualTo(hasIpv6);
    assertThat(pod.ifIpv6Only().orElse("")).isEqualTo(ifIpv6Only);
  }
}
