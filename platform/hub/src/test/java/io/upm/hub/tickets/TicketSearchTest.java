package io.upm.hub.tickets;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.TestStore;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubJson;
import io.upm.hub.store.HubDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TicketSearchTest {
  private static final TicketTarget WAREHOUSE = new TicketTarget("west", "analytics", "warehouse");

  private static TicketSearch asBob(Map<String, String> query, String... viewable) {
    return new TicketSearch()
        .visibleTo("id-bob", Set.of(viewable))
        .matching(new ApiCall(null, Map.of(), query, Map.of(), HubJson.object(), ""));
  }

  @Test
  void findsOnlyOwnTicketsAndThoseWhoseTargetsAreAllViewable(@TempDir Path folder) {
    try (HubDatabase database = TestStore.in(folder).open(new ChangeFeed())) {
      database.change(handle ->
          Stream.of(
                  TicketSamples.ticket("ada", "Use 100% of the disk", TicketSamples.ORDERS),
                  TicketSamples.ticket("ada", "Move 100 GB", TicketSamples.ORDERS, WAREHOUSE),
                  TicketSamples.ticket("bob", "Stop", WAREHOUSE),
                  TicketSamples.ticket(
                      "ada", "Upgrade a plugin", new TicketTarget("east", "", "etcd")))
              .forEach(ticket -> TicketTable.insert(handle, ticket, TicketSamples.PLAN)));
      Function<TicketSearch, List<Long>> numbers =
          search ->
              database.read(handle -> search.newest(handle, 10)).stream()
                  .map(Ticket::number)
                  .toList();
      String[] all = {"east/", "east/shop", "west/analytics"};

      assertThat(database.read(TicketSearch::places)).containsExactly(all);
      assertThat(numbers.apply(asBob(Map.of()))).containsExactly(3L);
      assertThat(numbers.apply(asBob(Map.of(), "east/shop"))).containsExactly(3L, 1L);
      assertThat(numbers.apply(asBob(Map.of(), all).before(4))).containsExactly(3L, 2L, 1L);
      assertThat(numbers.apply(asBob(Map.of("filter", "100%"), all))).containsExactly(1L);
      assertThat(
              numbers.apply(
                  asBob(Map.of("filter", "Requester:ADA state:requested warehouse"), all)))
          .containsExactly(2L);
      assertThat(numbers.apply(asBob(Map.of("cluster", "West", "name", "warehouse"), all)))
          .containsExactly(3L, 2L);
      assertThat(numbers.apply(asBob(Map.of("cluster", "west", "name", "orders"), all))).isEmpty();
    }
  }
}
