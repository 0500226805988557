package io.upm.plugin.redis.client;

import io.upm.plugin.kit.client.KeptConnection;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure.Kind;
import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;

/** A persistent connection to the local server, for reading its state repeatedly. */
public final class RedisKeptSession extends KeptConnection<RedisSession, RedisFailure> {
  /**
   * The accounts to try, least privileged first. The first whose password is known and accepted is
   * used.
   */
  private static final List<Account> READERS = List.of(RedisEngine.MONITOR, RedisEngine.ADMIN);

  private final ToIntFunction<Instance> port;

  public RedisKeptSession(Accounts accounts) {
    this(accounts, RedisEngine::port);
  }

  /** Connects to another local process, such as a Sentinel, that has the same accounts. */
  public RedisKeptSession(Accounts accounts, ToIntFunction<Instance> port) {
    super(RedisFailure.class, accounts, READERS);
    this.port = port;
  }

  /**
   * Reads the server's INFO.
   *
   * @param limit the total timeout for connecting and for the reply
   */
  public RedisInfo info(Instance instance, Duration limit) throws RedisFailure {
    return use(instance, limit.dividedBy(3), limit.dividedBy(3), RedisSession::info);
  }

  /** Reads one section of the server's INFO. */
  public RedisInfo info(Instance instance, Duration limit, String section) throws RedisFailure {
    return use(instance, limit.dividedBy(3), limit.dividedBy(3), one -> one.info(section));
  }

  @Override
  protected RedisSession open(Instance instance, String user, Password password, Duration limit)
      throws RedisFailure {
    return RedisSession.open(
        RedisLogin.local(instance, user, password).withPort(port.applyAsInt(instance)), limit);
  }

  @Override
  protected void bound(RedisSession session, Duration limit) throws RedisFailure {
    session.setTimeout(limit);
  }

  @Override
  protected boolean keepsOut(RedisFailure failure) {
    return failure.kind() == Kind.LOGIN;
  }

  @Override
  protected boolean isLate(RedisFailure failure) {
    return failure.message().equals(RedisFailure.TIMED_OUT);
  }

  @Override
  protected RedisFailure refusal(String message) {
    return new RedisFailure(Kind.LOGIN, message);
  }
}
