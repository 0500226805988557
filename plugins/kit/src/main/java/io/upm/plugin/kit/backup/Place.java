package io.upm.plugin.kit.backup;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where in which store something is, as users write it.
 *
 * @param bucket the bucket
 * @param prefix beginning of keys; empty, or with a slash at its end
 */
public record Place(String bucket, String prefix) {
  /** Of the Secret that {@code secretRef} names. */
  public static final String ACCESS_KEY = "accessKey";

  public static final String SECRET_KEY = "secretKey";

  /** Of a key that ends. */
  public static final String SESSION_TOKEN = "sessionToken";

  public static final String AUTHORITY = "ca.crt";
  public static final String ENCRYPTION_KEY = "encryptionKey";

  /** Where the Secret keeps earlier encryption keys, as messages name it. */
  public static final String PREVIOUS_KEYS = "one of encryptionKey.1 to encryptionKey.99";

  private static final int MAX_PREVIOUS_KEYS = 99;

  private static final DateTimeFormatter FOLDER =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String REGION = "us-east-1";

  /**
   * How one is written, for the parameter of an action: what can't be a place is refused before the
   * action is begun. Bucket names: Amazon S3 user guide, "Bucket naming rules"; Google has
   * underscores, too.
   */
  public static final String FORM =
      "s3://([a-z0-9][a-z0-9._-]{1,61}[a-z0-9])(?:/([\\w!.*'()/=+@:, -]{0,800}))?";

  public static final String WORDS = "a place such as s3://bucket/folder/";

  /** The same for the parameter with the store's URL, which may be left empty. */
  public static final String URL = "(?i)\\s*(https?://[^\\s/]\\S*)?\\s*";

  public static final String URL_WORDS = "a URL such as https://s3.example.com";

  /** For a parameter that is text and says yes or no: it may be written without quotes. */
  public static final String TRUTH = "(true|false)?";

  public static final String TRUTH_WORDS = "true or false";

  private static final Pattern PLACE = Pattern.compile(FORM);

  /**
   * Reads a place. Doubled slashes count as single ones.
   *
   * @param field name of the parameter
   * @throws PluginException of kind USER when it is none
   */
  public static Place of(String field, @Nullable String text) {
    Place written = asWritten(field, text);
    return new Place(written.bucket, written.prefix.replaceAll("/+", "/").replaceFirst("^/", ""));
  }

  /**
   * Reads the place of a stored backup. Earlier versions kept doubled slashes in keys, so the text
   * is taken literally if the store has objects there.
   *
   * @throws PluginException of kind USER when it is no place
   */
  public static Place ofBackup(String field, @Nullable String text, ObjectStore store) {
    return literalIfUsed(asWritten(field, text), of(field, text), store);
  }

  /**
   * Reads a destination, and returns where the backups of a unit's set are. A set that has backups
   * below doubled slashes stays there, because its logs and incremental backups continue from them.
   *
   * @throws PluginException of kind USER when it is no place
   */
  public static Place ofSet(
      String field, @Nullable String text, Instance.Identity who, ObjectStore store) {
    return literalIfUsed(asWritten(field, text).of(who), of(field, text).of(who), store);
  }

  private static Place literalIfUsed(Place literal, Place normal, ObjectStore store) {
    if (literal.equals(normal)) {
      return normal;
    }
    try {
      // A store that collapses slashes answers with other keys.
      boolean used =
          store.list(literal.prefix).stream().anyMatch(key -> key.startsWith(literal.prefix));
      return used ? literal : normal;
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      // Some stores refuse such keys, and so have none.
      return normal;
    }
  }

  private static Place asWritten(String field, @Nullable String text) {
    Matcher form = PLACE.matcher(text == null ? "" : text);
    if (!form.matches()) {
      throw wrong(field, text, WORDS);
    }
    String path = form.group(2) == null ? "" : form.group(2);
    return new Place(form.group(1), path.isEmpty() || path.endsWith("/") ? path : path + "/");
  }

  /** A place below this one. */
  public Place below(String folder) {
    return new Place(bucket, prefix + folder + "/");
  }

  /** What this one is below of. */
  public Place parent() {
    int end = prefix.lastIndexOf('/', prefix.length() - 2);
    return new Place(bucket, prefix.substring(0, end + 1));
  }

  /** Where the backups of a unit's set are, below this one. */
  public Place of(Instance.Identity who) {
    return below(who.namespace()).below(who.set());
  }

  /** A new backup of a unit, below where those of its set are; later ones sort after it. */
  public Place at(Instant began, Instance.Identity who) {
    return below(FOLDER.format(began) + "-" + who.unit());
  }

  @Override
  public String toString() {
    return "s3://" + bucket + "/" + prefix;
  }

  /** The store, with what the user's Secret holds for it; without a key the Pod's role counts. */
  public StoreLocation location(
      @Nullable String endpoint, @Nullable String region, ActionContext context) {
    String where = endpoint(endpoint);
    String in = region == null || region.isBlank() ? REGION : region;
    String authority = context.secret(AUTHORITY).map(Password::reveal).orElse("");
    if (given(ACCESS_KEY, context).isEmpty() && given(SECRET_KEY, context).isEmpty()) {
      return new StoreLocation(where, in, bucket, authority, "", Password.of(""));
    }
    String accessKey = required(ACCESS_KEY, context).reveal();
    Password secretKey = required(SECRET_KEY, context);
    Optional<Password> token = given(SESSION_TOKEN, context);
    if (token.isEmpty()) {
      return new StoreLocation(where, in, bucket, authority, accessKey, secretKey);
    }
    try {
      return new StoreLocation(where, in, bucket, authority, accessKey, secretKey, token.get());
    } catch (NoSuchMethodError older) {
      throw PluginException.user(
          "the Secret has a %s, which this unit's agent is too old for: see its condition"
                  .formatted(SESSION_TOKEN)
              + " AgentCurrent");
    }
  }

  private static String endpoint(@Nullable String given) {
    String text = given == null ? "" : given.strip();
    if (!text.isEmpty()) {
      String scheme = scheme(text).toLowerCase(Locale.ROOT);
      if (!scheme.equals("https") && !scheme.equals("http")) {
        throw wrong("endpoint", given, URL_WORDS);
      }
    }
    return text;
  }

  private static String scheme(String text) {
    try {
      // The mover puts the bucket there, for stores that want it in the host's name.
      URI uri = URI.create(text.replace("{bucket}", "bucket"));
      return uri.getHost() == null || uri.getScheme() == null ? "" : uri.getScheme();
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  private static Optional<Password> given(String key, ActionContext context) {
    return context.secret(key).filter(value -> !value.isEmpty());
  }

  private static Password required(String key, ActionContext context) {
    return given(key, context)
        .orElseThrow(() ->
            PluginException.user(
                "spec.secretRef: the Secret needs both %s and %s, or neither where the Pod has a role; %s is missing"
                    .formatted(ACCESS_KEY, SECRET_KEY, key)));
  }

  /** The user's key, if the Secret has one. */
  public static Optional<EncryptionKey> encryptionKey(ActionContext context) {
    return key(ENCRYPTION_KEY, context);
  }

  /** The key with an id: the Secret's current one, or {@link #PREVIOUS_KEYS}. */
  public static Optional<EncryptionKey> decryptionKey(String id, ActionContext context) {
    for (int number = 0; number <= MAX_PREVIOUS_KEYS; number++) {
      Optional<EncryptionKey> key =
          key(number == 0 ? ENCRYPTION_KEY : ENCRYPTION_KEY + "." + number, context);
      if (key.isPresent() && key.get().id().equals(id)) {
        return key;
      }
    }
    return Optional.empty();
  }

  private static Optional<EncryptionKey> key(String name, ActionContext context) {
    try {
      return context.secret(name).map(EncryptionKey::of);
    } catch (IllegalArgumentException e) {
      throw PluginException.user(
          "spec.secretRef: key %s of the Secret is not %s".formatted(name, e.getMessage()), e);
    }
  }

  public static PluginException wrong(String field, @Nullable String value, String allowed) {
    return PluginException.user(
        new Problem("spec.parameters." + field, value == null ? "" : value, allowed).sentence());
  }
}
