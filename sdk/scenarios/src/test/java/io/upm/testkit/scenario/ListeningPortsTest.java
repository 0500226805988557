package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ListeningPortsTest {
  @Test
  void ignoresLoopbackListenersAndConnections() {
    String table =
        """
          sl  local_address rem_address   st tx_queue
           0: 00000000:0050 00000000:0000 0A 00000000:00000000
           1: 0100007F:0051 00000000:0000 0A 00000000:00000000
           2: 0581500A:0052 0140500A:C350 01 00000000:00000000
           0: 00000000000000000000000000000000:0053 00000000000000000000000000000000:0000 0A 0
           1: 00000000000000000000000001000000:0054 00000000000000000000000000000000:0000 0A 0
           2: 0000000000000000FFFF00000100007F:0055 00000000000000000000000000000000:0000 0A 0
        """;

    assertThat(ListeningPorts.parse(table)).containsExactlyInAnyOrder(80, 83);
  }
}
