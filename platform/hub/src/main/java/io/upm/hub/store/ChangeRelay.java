package io.upm.hub.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.ChangeFeed.StoreChange;
import io.upm.hub.api.HubJson;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jdbi.v3.core.Handle;

/**
 * Carries change notices between the replicas, through a table that each of them polls. Writers are
 * serialized, so the rows become visible in the order of their numbers.
 */
final class ChangeRelay {
  private static final int KEPT_ROWS = 1_000;

  private record Row(long sequence, String replica, String notices) {}

  private final String self;
  private final ChangeFeed feed;
  private final Set<StoreChange> unsent = ConcurrentHashMap.newKeySet();
  private long received;

  ChangeRelay(String self, ChangeFeed feed) {
    this.self = self;
    this.feed = feed;
    feed.relayWith(unsent::add);
  }

  void skipEarlierNotices(Handle handle) {
    received = lastSequence(handle);
  }

  void send(StoreTransactions store) {
    List<StoreChange> changes = List.copyOf(unsent);
    if (changes.isEmpty()) {
      return;
    }
    changes.forEach(unsent::remove);
    try {
      store.change(handle -> {
        long sequence = lastSequence(handle) + 1;
        handle.execute(
            "INSERT INTO store_changes (seq, replica_id, notices) VALUES (?, ?, ?)",
            sequence,
            self,
            HubJson.MAPPER.valueToTree(changes).toString());
        handle.execute("DELETE FROM store_changes WHERE seq <= ?", sequence - KEPT_ROWS);
      });
    } catch (RuntimeException e) {
      unsent.addAll(changes);
      throw e;
    }
  }

  void receive(StoreTransactions store) {
    List<Row> rows =
        store.read(handle ->
            handle
                .select(
                    "SELECT seq, replica_id, notices FROM store_changes WHERE seq > ? ORDER BY seq",
                    received)
                .map((row, _) -> new Row(row.getLong(1), row.getString(2), row.getString(3)))
                .list());
    for (Row row : rows) {
      if (row.sequence() != received + 1) {
        feed.deliver(StoreChange.EVERYTHING);
      }
      received = row.sequence();
      if (!row.replica().equals(self)) {
        parse(row.notices()).forEach(feed::deliver);
      }
    }
  }

  /** During a rolling update, a newer replica may write what this one doesn't know. */
  private static List<StoreChange> parse(String notices) {
    try {
      return List.of(HubJson.MAPPER.readValue(notices, StoreChange[].class));
    } catch (JsonProcessingException e) {
      return List.of(StoreChange.EVERYTHING);
    }
  }

  private static long lastSequence(Handle handle) {
    return handle.select("SELECT COALESCE(MAX(seq), 0) FROM store_changes").mapTo(Long.class).one();
  }
}
