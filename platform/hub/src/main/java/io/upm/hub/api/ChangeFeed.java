package io.upm.hub.api;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the open event streams that something has changed. A notice has a key, and never
 * content.
 */
public final class ChangeFeed {
  /**
   * @param audience who may see the key; it may block, so subscribers test it on their own thread
   */
  public record Notice(String key, long revision, Predicate<Caller> audience) {}

  /**
   * A notice that is sent to all replicas.
   *
   * @param permission who may see the key, besides {@code users}; null for everybody
   */
  public record StoreChange(String key, @Nullable HubPermission permission, Set<String> users) {
    public static final StoreChange EVERYTHING = new StoreChange("all", null, Set.of());
  }

  private final HubAccess access;
  private volatile Consumer<StoreChange> otherReplicas = _ -> {};
  private final List<Consumer<Notice>> subscribers = new CopyOnWriteArrayList<>();
  private final List<Consumer<StoreChange>> storeSubscribers = new CopyOnWriteArrayList<>();
  private final AtomicLong revision = new AtomicLong();

  /** Creates a feed whose users have none of the hub's own permissions. */
  public ChangeFeed() {
    this((_, _) -> false);
  }

  public ChangeFeed(HubAccess access) {
    this.access = access;
  }

  /** Notifies the subscribers of this replica only. */
  public void publish(String key, Predicate<Caller> audience) {
    var notice = new Notice(key, revision.incrementAndGet(), audience);
    subscribers.forEach(subscriber -> subscriber.accept(notice));
  }

  /**
   * Announces a change in the store to all users, on every replica of the hub. So the key must not
   * name anything that only some users may see.
   */
  public void publishStoreChange(String key) {
    publishEverywhere(new StoreChange(key, null, Set.of()));
  }

  /** Announces a change on every replica, to the named users and to those with a permission. */
  public void publishStoreChange(String key, HubPermission permission, Collection<String> users) {
    publishEverywhere(new StoreChange(key, permission, Set.copyOf(users)));
  }

  private void publishEverywhere(StoreChange change) {
    otherReplicas.accept(change);
    deliver(change);
  }

  /** Notifies the subscribers of this replica of a change that any replica has made. */
  public void deliver(StoreChange change) {
    storeSubscribers.forEach(subscriber -> subscriber.accept(change));
    HubPermission permission = change.permission();
    publish(
        change.key(),
        caller ->
            permission == null
                || change.users().contains(caller.name())
                || access.allows(caller, permission));
  }

  /** Sets what sends store changes to the other replicas. It must not block. */
  public void relayWith(Consumer<StoreChange> relay) {
    otherReplicas = relay;
  }

  /** The subscriber must not block. */
  public void subscribe(Consumer<Notice> subscriber) {
    subscribers.add(subscriber);
  }

  /** The subscriber gets the store changes of all replicas, and must not block. */
  public void subscribeToStoreChanges(Consumer<StoreChange> subscriber) {
    storeSubscribers.add(subscriber);
  }

  public void unsubscribe(Consumer<Notice> subscriber) {
    subscribers.remove(subscriber);
  }
}
