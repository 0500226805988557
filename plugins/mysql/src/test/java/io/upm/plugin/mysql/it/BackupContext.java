package io.upm.plugin.mysql.it;

import io.upm.spi.Password;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.engine.S3Server;
import io.upm.testkit.engine.S3Store;
import java.util.Optional;

/** An action context with a real object store, and the Secret with its credentials. */
class BackupContext extends MysqlUnitContext {
  static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

  private final MysqlUnit unit;
  private final String encryptionKey;

  BackupContext(MysqlUnit unit, String encryptionKey) {
    super(unit);
    this.unit = unit;
    this.encryptionKey = encryptionKey;
  }

  @Override
  public Optional<Password> secret(String key) {
    return Optional.ofNullable(key.equals("encryptionKey") ? encryptionKey : S3Server.KEYS.get(key))
        .map(Password::of);
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return new S3Store(unit.box(), location);
  }

  /** The server clones into a directory that the test created as root, so its owner must change. */
  @Override
  public void progress(Progress progress) {
    unit.box().own();
  }
}
