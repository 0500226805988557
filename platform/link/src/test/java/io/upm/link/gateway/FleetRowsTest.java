package io.upm.link.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.link.FeedItem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FleetRowsTest {
  private static final String ORDERS = "shop/orders";

  private final FleetRows rows = new FleetRows();

  @Test
  void aSlowReaderGetsOnlyTheLatestRowAndThenTheState() throws IOException {
    InputStream feed = rows.subscribe();
    rows.setState("it is down");
    for (int ready = 0; ready <= 3; ready++) {
      rows.putSet(ORDERS, set(ready));
    }
    rows.setState(null);

    assertThat(read(feed, 2))
        .containsExactly(FeedItem.ofSet(ORDERS, set(3)), FeedItem.ofState(null));
  }

  @Test
  void theLastBackupFallsBackWhenTheNewestIsDeleted() throws IOException {
    rows.putSet(ORDERS, set(3));
    for (int day = 1; day <= 5; day++) {
      rows.putRelated(
          ORDERS,
          "backups",
          "shop/b" + day,
          new FeedItem.Related("2026-11-0%dT02:00:00Z".formatted(day), false, "", ""));
    }
    rows.putRelated(ORDERS, "backups", "shop/b5", FeedItem.Related.NONE);

    assertThat(read(rows.subscribe(), 1))
        .containsExactly(
            FeedItem.ofSet(
                ORDERS, set(3).with(new FeedItem.Related("2026-11-04T02:00:00Z", false, "", ""))));
  }

  @Test
  void theLastBackupOfADeletedNamesakeCountsOnlyOnItsVolumes() throws IOException {
    var backup = new FeedItem.Related("2026-10-20T02:00:00Z", false, "", "");
    rows.putSet(ORDERS, set(3));
    rows.putRelated(ORDERS, "backups", "shop/old", backup);
    rows.putVolumes(ORDERS, "shop/orders-0", "2026-11-01T00:00:02Z");
    assertThat(read(rows.subscribe(), 1)).containsExactly(FeedItem.ofSet(ORDERS, set(3)));

    rows.putVolumes(ORDERS, "shop/orders-1", "2026-10-01T00:00:00Z");
    assertThat(read(rows.subscribe(), 1))
        .containsExactly(FeedItem.ofSet(ORDERS, set(3).with(backup)));

    rows.retainVolumes(Set.of("shop/orders-0"));
    assertThat(read(rows.subscribe(), 1)).containsExactly(FeedItem.ofSet(ORDERS, set(3)));
  }

  @Test
  void aNewListRemovesWhatWasDeletedUnnoticed() throws IOException {
    rows.putSet(ORDERS, set(3));
    rows.putSet("shop/gone", set(1));
    rows.putRelated(
        ORDERS,
        "units",
        "shop/orders-2",
        new FeedItem.Related("", false, "its volume is full", "2026-11-01T00:00:00Z"));
    InputStream feed = rows.subscribe();

    rows.retainSets(Set.of(ORDERS));
    rows.retainRelated("units", Set.of());

    assertThat(read(feed, 2))
        .containsExactlyInAnyOrder(
            FeedItem.ofSet(ORDERS, set(3)), FeedItem.ofSet("shop/gone", null));
  }

  @Test
  void anItemOfANewerVersionIsReadable() throws IOException {
    assertThat(
            FeedItem.JSON
                .readValue("{\"type\":\"NEW\",\"key\":\"a\",\"more\":1}", FeedItem.class)
                .type())
        .isNull();
  }

  private static FeedItem.SetSummary set(int ready) {
    return new FeedItem.SetSummary(
        "acme",
        "1.2",
        "",
        "Ready",
        true,
        "",
        "",
        3,
        ready,
        "",
        "1Gi",
        "",
        "2026-11-01T00:00:00Z",
        /* cloned= */ false,
        /* coverage= */ null,
        FeedItem.Related.NONE);
  }

  private static List<FeedItem> read(InputStream feed, int count) throws IOException {
    var items = new ArrayList<FeedItem>();
    try (var lines = new BufferedReader(new InputStreamReader(feed, StandardCharsets.UTF_8))) {
      while (items.size() < count) {
        items.add(FeedItem.JSON.readValue(lines.readLine(), FeedItem.class));
      }
    }
    return items;
  }
}
