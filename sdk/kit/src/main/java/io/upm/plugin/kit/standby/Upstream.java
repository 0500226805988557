package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.topology.StandbyProtocol;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * What a unit follows, and how.
 *
 * @param context has the unit's instance, and the Secret of its store
 * @param folder the location of the source's backups
 * @param store empty while the bucket must not or can't be read
 * @param report empty until the source has confirmed that it is the primary
 * @param address empty if the unit must not stream
 * @param passwords the passwords that the data may have, the likeliest first
 * @param finalPosition where the source has ended its log in a planned switchover
 * @param isForced whether the unit is being promoted without its source
 * @param until the unit applies no later commit, also not when it is promoted. With the epoch, it
 *     stays where it is
 * @param isDetaching whether the unit becomes an independent copy, beside a source that goes on
 */
public record Upstream(
    ActionContext context,
    Place folder,
    Optional<ObjectStore> store,
    Optional<SourceReport> report,
    Optional<Address> address,
    Duration delay,
    List<Accounts> passwords,
    Optional<String> finalPosition,
    boolean isForced,
    Optional<Instant> until,
    boolean isDetaching) {
  /** Creates an upstream that is followed to its end. */
  public Upstream(
      ActionContext context,
      Place folder,
      Optional<ObjectStore> store,
      Optional<SourceReport> report,
      Optional<Address> address,
      Duration delay,
      List<Accounts> passwords,
      Optional<String> finalPosition,
      boolean isForced) {
    this(
        context,
        folder,
        store,
        report,
        address,
        delay,
        passwords,
        finalPosition,
        isForced,
        Optional.empty(),
        /* isDetaching= */ false);
  }

  /**
   * Where a unit streams from.
   *
   * @param caFile the CA that the source has published; empty if it has no certificate
   */
  public record Address(String host, OptionalInt port, Optional<Path> caFile) {
    static Address parse(String text, Optional<Path> caFile) {
      boolean hasPort = text.matches(".+:\\d+");
      int end = hasPort ? text.lastIndexOf(':') : text.length();
      return new Address(
          text.substring(0, end).replaceAll("[\\[\\]]", ""),
          hasPort ? OptionalInt.of(Integer.parseInt(text.substring(end + 1))) : OptionalInt.empty(),
          caFile);
    }
  }

  /** Whether a fenced set continues with its own data, and takes nothing from another set. */
  public boolean isResuming() {
    return isForced && !isDetaching && store.isEmpty() && report.isEmpty();
  }

  public Instance instance() {
    return context.instance();
  }

  /** Returns the distinct {@link #passwords} of a user. */
  public List<Password> passwordsOf(String user) {
    return passwords.stream().flatMap(one -> one.password(user).stream()).distinct().toList();
  }

  /** Opens a session with the first of a user's passwords that the local server accepts. */
  public <S> S logIn(
      String user, ServerPasswords.Login<S> login, Predicate<SQLException> isWrongPassword)
      throws SQLException {
    ServerPasswords.Candidates candidates = this::passwordsOf;
    return candidates.logIn(user, login, isWrongPassword);
  }

  /** Returns the advice for a unit that needs a new copy. */
  public String reseedAdvice() {
    return "Take a backup of the source, and then run: upm run %s %s --stop-engine -n %s"
        .formatted(
            instance().identity().unit(),
            StandbyProtocol.RESEED_ACTION,
            instance().identity().namespace());
  }

  /** Returns the problem of a unit whose next logs are missing. */
  public String gap(String missing) {
    return "The archive of %s has a gap: it lacks %s. %s"
        .formatted(folder, missing, reseedAdvice());
  }

  /** Returns the problem of a unit whose data isn't a copy of the source's. */
  public String foreignData() {
    return "%s has other data than this unit, for example after a restore. Check spec.standbyOf.source. %s"
        .formatted(folder, reseedAdvice());
  }
}
