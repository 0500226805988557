package io.upm.plugin.redis.account;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.Password;
import java.util.List;

/**
 * The user that Sentinels log in as, at servers and at each other. It can't read or write keys,
 * users or settings. Its password is derived from the administrator's, so it needs no key in the
 * Secret, and rotates with that one.
 */
public final class SentinelAccount {
  /** No declared user can have this name. */
  public static final String USER = "upm+sentinel";

  /** The health fact that says whether a unit has this user. */
  public static final String FACT = "sentinelAccount";

  private static final String EVERYWHERE =
      "resetkeys resetchannels &" + HelloChannel.NAME + " -@all +ping +publish +client|setname";

  /** Valkey's Sentinels also send FAILOVER and CLIENT PAUSE. */
  static final String ON_SERVER =
      EVERYWHERE
          + " +info +role +subscribe +multi +exec +slaveof +replicaof +config|rewrite"
          + " +client|kill +script|kill +failover +client|pause +client|unpause";

  static final String ON_SENTINEL = EVERYWHERE + " +sentinel|is-master-down-by-addr";

  private SentinelAccount() {}

  public static Password password(Password administrator) {
    return Password.of(AclFile.digest(Password.of(USER + ":" + administrator.reveal())));
  }

  /** Whether a running Sentinel logs in as this user, and not as the administrator. */
  public static boolean isUsedBy(RedisSession sentinel) throws RedisFailure {
    return sentinel.pairs("SENTINEL", "CONFIG", "GET", "sentinel-user").containsValue(USER);
  }

  /** Returns this user's login at the same address. */
  public static RedisLogin insteadOf(RedisLogin administrator) {
    return new RedisLogin(
        administrator.host(),
        administrator.port(),
        USER,
        password(administrator.password()),
        administrator.tls());
  }

  /**
   * Sets a Sentinel's login at other Sentinels. One round trip keeps user and password together.
   */
  public static void setPeerLogin(RedisSession sentinel, String user, Password password)
      throws RedisFailure {
    sentinel.pipeline(
        List.of(
            List.of("SENTINEL", "CONFIG", "SET", "sentinel-pass", password.reveal()),
            List.of("SENTINEL", "CONFIG", "SET", "sentinel-user", user)));
  }
}
