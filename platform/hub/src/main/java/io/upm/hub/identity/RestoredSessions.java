package io.upm.hub.identity;

import org.jdbi.v3.core.Handle;

/** The sessions in a backup, any of which may have been revoked since. */
public final class RestoredSessions {
  private RestoredSessions() {}

  public static void endAll(Handle restored) {
    restored.execute("DELETE FROM sessions");
  }
}
