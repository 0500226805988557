package io.upm.testkit.engine;

import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.util.Map;
import java.util.Optional;

/**
 * An {@link ActionContext} for a test that runs an action. Override a method to cancel the action,
 * to watch its progress or to give it other secrets.
 */
public class BenchContext implements ActionContext {
  private final Instance instance;
  private final Map<String, String> passwords;
  private final ProcessRunner processes;
  private Optional<ObjectStore> store = Optional.empty();

  /**
   * Creates the context.
   *
   * @param passwords the passwords by user; the map isn't copied, so that changes are picked up
   * @param processes usually an {@link EngineBox}
   */
  public BenchContext(Instance instance, Map<String, String> passwords, ProcessRunner processes) {
    this.instance = instance;
    this.passwords = passwords;
    this.processes = processes;
  }

  /**
   * Makes every location resolve to this object store, such as a {@link FolderStore}, and gives the
   * action a Secret for it.
   */
  public final BenchContext withStore(ObjectStore value) {
    store = Optional.of(value);
    return this;
  }

  @Override
  public Instance instance() {
    return instance;
  }

  @Override
  public Accounts accounts() {
    return user -> Optional.ofNullable(passwords.get(user)).map(Password::of);
  }

  @Override
  public ProcessRunner processes() {
    return processes;
  }

  @Override
  public Optional<Password> secret(String key) {
    return store.isEmpty() || key.equals("ca.crt")
        ? Optional.empty()
        : Optional.of(Password.of("a secret"));
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return store.orElseGet(() -> ActionContext.super.store(location));
  }

  @Override
  public void progress(Progress progress) {}

  @Override
  public boolean cancelled() {
    return false;
  }
}
