package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of a group as one server reports it.
 *
 * @param loaded whether the server has the plugin
 * @param settings the plugin's settings
 * @param view the id of its current view, if it has one
 * @param members all members as it sees them, including itself; empty if it is in no group
 * @param received the transactions received from the group, applied or not
 * @param lagSeconds the age of the oldest transaction that is being applied
 */
public record GroupState(
    boolean loaded,
    Settings settings,
    Optional<View> view,
    List<Peer> members,
    GtidSet received,
    OptionalLong lagSeconds) {
  /** The state of a server without the plugin. */
  static final GroupState NONE =
      new GroupState(
          false,
          new Settings("", "", false),
          Optional.empty(),
          List.of(),
          GtidSet.EMPTY,
          OptionalLong.empty());

  public GroupState {
    members = List.copyOf(members);
  }

  /**
   * The plugin's settings.
   *
   * @param group the group name, which is a UUID
   * @param address the address at which other members reach this one
   * @param bootstrapFlag whether {@code group_replication_bootstrap_group} is on
   */
  public record Settings(String group, String address, boolean bootstrapFlag) {}

  /**
   * The id of a view, which is the group's membership at one time.
   *
   * @param origin when the group was bootstrapped; a different origin means a different group
   * @param number the sequence number of the view
   */
  public record View(String origin, long number) {}

  /** The member states of {@code replication_group_members}. */
  public enum State {
    ONLINE,
    RECOVERING,
    OFFLINE,
    ERROR,
    UNREACHABLE
  }

  /**
   * A member as another one sees it.
   *
   * @param uuid its {@code server_uuid}
   * @param host its {@code report_host}
   * @param port its {@code report_port}
   * @param state its state in the group
   * @param primary whether it is the primary
   * @param version its version; empty if it isn't in a group
   */
  public record Peer(
      String uuid,
      String host,
      int port,
      State state,
      boolean primary,
      Optional<EngineVersion> version) {
    boolean isReachable() {
      return state == State.ONLINE || state == State.RECOVERING;
    }
  }

  /** Returns a member's state, which is OFFLINE if it is not listed. */
  State stateOf(String uuid) {
    return members.stream()
        .filter(peer -> peer.uuid().equals(uuid))
        .map(Peer::state)
        .findFirst()
        .orElse(State.OFFLINE);
  }

  /** Whether the server reaches more than half of its group, which a commit requires. */
  boolean hasMajority() {
    return 2 * members.stream().filter(Peer::isReachable).count() > members.size();
  }
}
