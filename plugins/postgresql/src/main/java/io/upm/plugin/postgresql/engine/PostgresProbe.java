package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.client.KeptSession;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.live.AwaitedSlots;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Asks the server beside how it is. */
final class PostgresProbe implements AutoCloseable {
  private static final Duration CONNECTING = Duration.ofMillis(1500);
  private static final Duration ASKING = Duration.ofMillis(700);

  private final KeptSession kept;

  PostgresProbe(Accounts accounts) {
    this.kept = new KeptSession(accounts);
  }

  Health run(Instance instance) {
    try {
      return kept.use(instance, CONNECTING, ASKING, session -> ask(instance, session));
    } catch (SQLException e) {
      String why = PostgresFailure.sentence(e);
      return PostgresFailure.isAnswer(e) ? Health.notReady(why) : Health.down(why);
    }
  }

  private static Health ask(Instance instance, PostgresSession session) throws SQLException {
    AwaitedSlots.follow(instance, session);
    return new Health(
        true,
        true,
        session.inRecovery() ? "standby" : "primary",
        "",
        StandbyStart.facts(session),
        Map.of());
  }

  @Override
  public void close() {
    kept.close();
  }
}
