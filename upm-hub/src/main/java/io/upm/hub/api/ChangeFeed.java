package io.upm.hub.api;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Notifies the open event streams that something has changed. A notice has a key, and never
 * content.
 */
public final class ChangeFeed {
  /**
   * @param audience who may see the key; it may block, so subscribers test it on their own thread
   */
  public record Notice(String key, long revision, Predicate<Caller> audience) {}

  private final List<Consumer<Notice>> subscribers = new CopyOnWriteArrayList<>();
  private final AtomicLong revision = new AtomicLong();

  public void publish(String key, Predicate<Caller> audience) {
    var notice = new Notice(key, revision.incrementAndGet(), audience);
    subscribers.forEach(subscriber -> subscriber.accept(notice));
  }

  /**
   * Announces a change in the store to all users, on every replica of the hub. So the key must not
   * name anything that only some users may see.
   */
  public void publishStoreChange(String key) {
    publish(key, _ -> true);
  }

  /** The subscriber must not block. */
  public void subscribe(Consumer<Notice> subscriber) {
    subscribers.add(subscriber);
  }

  public void unsubscribe(Consumer<Notice> subscriber) {
    subscribers.remove(subscriber);
  }
}
