package io.upm.plugin.mysql.live;

import io.upm.plugin.kit.config.SettingChanges;
import io.upm.plugin.kit.config.UnlistedSettings;
import io.upm.plugin.mysql.client.MonitoringLogins;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.config.MysqlParameters;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.plugin.mysql.config.UnlistedOptions;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies the option file's values to the running server. It uses {@code SET GLOBAL} and not {@code
 * SET PERSIST}, because permanent values are in the option file.
 */
public final class LiveVariables implements LiveParameters {
  /** Resizing the buffer pool takes time. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofMinutes(3);

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

  private final Accounts accounts;
  private final MonitoringLogins logins = new MonitoringLogins();

  public LiveVariables(Accounts accounts) {
    this.accounts = accounts;
  }

  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    UnlistedSettings unlisted = UnlistedSettings.of(instance);
    Stream<ParameterChange> options =
        changes(MysqlParameters.of(instance.version()), OptionFile.in(before), OptionFile.in(after))
            .stream()
            .map(change ->
                UnlistedOptions.isUnlisted(change.name(), instance.version())
                        && !unlisted.needsRestart(change.name())
                    ? new ParameterChange(
                        change.name(), change.before(), change.after(), Impact.DYNAMIC)
                    : change);
    return Stream.concat(options, UpmParameters.groupStackChange(before, after).stream()).toList();
  }

  /**
   * Returns the changes that make a difference to the server. Other options than parameters need a
   * restart.
   */
  static List<ParameterChange> changes(
      ParameterCatalog catalog, OptionFile before, OptionFile after) {
    return SettingChanges.between(
        catalog, before.options(), after.options(), LiveVariables::impact);
  }

  private static Optional<Impact> impact(
      Parameter parameter, Optional<String> before, Optional<String> after) {
    String one = before.map(OptionValue::read).orElse("");
    String other = after.map(OptionValue::read).orElse("");
    // If a file omits the value, only the server may know its default.
    return before.isPresent() && after.isPresent() && VariableValues.same(parameter, one, other)
        ? Optional.empty()
        : Optional.of(VariableValues.impact(parameter, one, other));
  }

  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    try (MysqlSession session = open(instance, CHANGE_TIMEOUT)) {
      new LiveConfigUpdate(
              MysqlParameters.of(instance.version()),
              OptionFile.in(instance.layout().config()),
              AppliedValues.of(instance),
              new UnlistedVariables(UnlistedSettings.of(instance), session),
              session)
          // The group's next bootstrap applies the stack.
          .apply(
              changes.stream()
                  .filter(one -> !one.name().equals(UpmParameters.GROUP_STACK))
                  .toList());
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    var drift =
        new Drift(
            MysqlParameters.of(instance.version()),
            OptionFile.in(configuration),
            AppliedValues.of(instance));
    try (MysqlSession session =
        logins.open(MysqlLogin.administrator(instance, accounts), READ_TIMEOUT)) {
      return drift.describe(session.rows(Drift.CHANGED), session.pairs(Drift.PERSISTED));
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  private MysqlSession open(Instance instance, Duration timeout) throws SQLException {
    return MysqlSession.open(MysqlLogin.administrator(instance, accounts), timeout);
  }
}
