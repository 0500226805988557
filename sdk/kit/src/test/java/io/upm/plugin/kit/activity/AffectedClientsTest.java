package io.upm.plugin.kit.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.activity.AffectedClients.Client;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AffectedClientsTest {
  @Test
  void countsTheConnectionsOfEachUserAndAddress() {
    var shop = new Client("shop", "10.0.0.7");

    assertThat(AffectedClients.describe(List.of(shop, new Client("", "10.0.0.9"), shop)))
        .isEqualTo("10.0.0.9\nshop from 10.0.0.7 (2 connections)");
  }

  @Test
  void saysHowManyClientsALongListLeavesOut() {
    List<Client> clients = IntStream.range(0, 70).mapToObj(i -> new Client("", "h" + i)).toList();

    assertThat(AffectedClients.describe(clients).lines()).hasSize(51).endsWith("and 20 more");
  }
}
