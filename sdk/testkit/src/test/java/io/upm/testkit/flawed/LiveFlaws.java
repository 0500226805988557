package io.upm.testkit.flawed;

import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.testkit.paper.PaperLifecycle;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Lifecycles that mishandle changes to a running engine. */
final class LiveFlaws {
  private LiveFlaws() {}

  /** Reports a parameter change where there is none. */
  static EngineLifecycle restless() {
    return comparing(List.of(new ParameterChange("pages", "1", "1", Impact.DYNAMIC)));
  }

  /** Never reports a parameter change. */
  static EngineLifecycle inattentive() {
    return comparing(List.of());
  }

  /** Reports a successful password change although the engine is down. */
  static EngineLifecycle hasty() {
    return changing((wanted, user) -> Optional.empty());
  }

  /** Leaks the password in an error message. */
  static EngineLifecycle talkative() {
    return changing((wanted, user) -> {
      throw PluginException.retryable(
          "no answer to " + wanted.password(user).orElseThrow().reveal(), null);
    });
  }

  private interface Change {
    Optional<String> of(Accounts wanted, String user);
  }

  private static EngineLifecycle comparing(List<ParameterChange> always) {
    return new PaperLifecycle() {
      @Override
      public Optional<LiveParameters> live() {
        return Optional.of(
            new LiveParameters() {
              @Override
              public List<ParameterChange> changes(Instance instance, Path before, Path after) {
                return always;
              }

              @Override
              public void apply(Instance instance, List<ParameterChange> changes) {}

              @Override
              public List<String> drift(Instance instance, Path configuration) {
                throw PluginException.retryable("there is no paper", null);
              }
            });
      }
    };
  }

  private static EngineLifecycle changing(Change change) {
    return new PaperLifecycle() {
      @Override
      public Optional<LiveAccounts> liveAccounts() {
        return Optional.of(
            new LiveAccounts() {
              @Override
              public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
                return change.of(wanted, "writer");
              }

              @Override
              public Optional<String> settle(Instance instance, Accounts former) {
                return Optional.empty();
              }
            });
      }
    };
  }
}
