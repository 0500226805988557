package io.upm.spi.activity;

import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Reads what a running engine is doing. It is called only while a user watches, and concurrently
 * with all other calls. Both methods throw a {@link io.upm.spi.PluginException} if the engine can't
 * be queried.
 */
public interface EngineActivity {
  /** The action that cancels a session's statement. */
  String CANCEL = "cancel-statement";

  /** The action that ends a session. */
  String TERMINATE = "terminate-session";

  /**
   * The actions whose parameter {@link #SESSION} is a {@link ActivityTable.Row#session}. They don't
   * wait for the unit's other actions, because the session may block those. Their engine state must
   * be ANY.
   */
  List<String> SESSION_ACTIONS = List.of(CANCEL, TERMINATE);

  /** The only parameter of the {@link #SESSION_ACTIONS}. */
  String SESSION = "session";

  /** Whether the tables may have users' data, such as the literals of a statement or a key. */
  enum Literals {
    SHOWN,
    HIDDEN
  }

  /** Returns the tables, the most important one first. */
  List<ActivityTable> tables(Instance instance, Literals literals, Duration timeout);

  /** Returns the running value of each parameter that can't hold a secret. */
  default Map<String, String> parameters(Instance instance, Duration timeout) {
    return Map.of();
  }
}
