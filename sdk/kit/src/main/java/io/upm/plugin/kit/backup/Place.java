package io.upm.plugin.kit.backup;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.StoreParameters;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A location in an object store, written as {@code s3://bucket/folder/}.
 *
 * @param bucket the bucket
 * @param prefix the key prefix; empty, or ending with a slash
 */
public record Place(String bucket, String prefix) {
  /** A key in the Secret that {@code secretRef} names, like the following constants. */
  public static final String ACCESS_KEY = "accessKey";

  public static final String SECRET_KEY = "secretKey";

  /** The Secret key for the session token of temporary credentials. */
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
   * The pattern of a location, so that an invalid parameter is refused before the action starts.
   * Bucket names follow "Bucket naming rules" in the Amazon S3 user guide, plus the underscores
   * that Google allows.
   */
  public static final String FORM = StoreParameters.LOCATION;

  public static final String WORDS = StoreParameters.LOCATION_RULE;

  /** The pattern of the object store's URL, which may be empty. */
  public static final String URL = "(?i)\\s*(https?://[^\\s/]\\S*)?\\s*";

  public static final String URL_WORDS = "a URL such as https://s3.example.com";

  /** The pattern of a boolean parameter that is declared as text, so that quotes are optional. */
  public static final String TRUTH = "(true|false)?";

  public static final String TRUTH_WORDS = "true or false";

  private static final Pattern PLACE = Pattern.compile(FORM);

  /**
   * Parses a location and collapses repeated slashes.
   *
   * @param field the name of the parameter
   * @throws PluginException of kind USER if the text is not a location
   */
  public static Place of(String field, @Nullable String text) {
    Place written = asWritten(field, text);
    return new Place(written.bucket, written.prefix.replaceAll("/+", "/").replaceFirst("^/", ""));
  }

  /**
   * Parses the location of a stored backup. Version 0.1.0 kept repeated slashes in keys, so the
   * text is taken literally if the store has objects there.
   *
   * @throws PluginException of kind USER if the text is not a location
   */
  public static Place ofBackup(String field, @Nullable String text, ObjectStore store) {
    return literalIfUsed(asWritten(field, text), of(field, text), store);
  }

  /**
   * Parses a destination and returns the backup folder of a unit's set. A set that has backups
   * below repeated slashes stays there, because its logs and incremental backups continue from
   * them.
   *
   * @throws PluginException of kind USER if the text is not a location
   */
  public static Place ofSet(
      String field, @Nullable String text, Instance.Identity identity, ObjectStore store) {
    return literalIfUsed(asWritten(field, text).of(identity), of(field, text).of(identity), store);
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
      // Some stores refuse such keys, so they can't have any.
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

  /** Returns a subfolder. */
  public Place below(String folder) {
    return new Place(bucket, prefix + folder + "/");
  }

  /** Returns the parent folder. */
  public Place parent() {
    int end = prefix.lastIndexOf('/', prefix.length() - 2);
    return new Place(bucket, prefix.substring(0, end + 1));
  }

  /** Returns the backup folder of a unit's set, below this location. */
  public Place of(Instance.Identity identity) {
    return below(identity.namespace()).below(identity.set());
  }

  /** Returns the location for a new backup of a unit in this folder. Names sort by start time. */
  public Place at(Instant began, Instance.Identity identity) {
    return below(FOLDER.format(began) + "-" + identity.unit());
  }

  @Override
  public String toString() {
    return "s3://" + bucket + "/" + prefix;
  }

  /**
   * Returns the object store's address with the credentials from the Secret. Without an access key,
   * the Pod's role is used.
   */
  public StoreLocation location(
      @Nullable String endpoint, @Nullable String region, ActionContext context) {
    String where = endpoint(endpoint);
    String in = region == null || region.isBlank() ? REGION : region;
    String caCertificate = context.secret(AUTHORITY).map(Password::reveal).orElse("");
    if (nonEmptySecret(ACCESS_KEY, context).isEmpty()
        && nonEmptySecret(SECRET_KEY, context).isEmpty()) {
      return new StoreLocation(where, in, bucket, caCertificate, "", Password.of(""));
    }
    String accessKey = requiredSecret(ACCESS_KEY, context).reveal();
    Password secretKey = requiredSecret(SECRET_KEY, context);
    Optional<Password> token = nonEmptySecret(SESSION_TOKEN, context);
    if (token.isEmpty()) {
      return new StoreLocation(where, in, bucket, caCertificate, accessKey, secretKey);
    }
    return new StoreLocation(where, in, bucket, caCertificate, accessKey, secretKey, token.get());
  }

  ObjectStore openStore(@Nullable String endpoint, @Nullable String region, ActionContext context) {
    return AuthenticatedStore.of(
        context.store(location(endpoint, region, context)), bucket, context);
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
      // The mover replaces {bucket}, for stores that expect the bucket in the host name.
      URI uri = URI.create(text.replace("{bucket}", "bucket"));
      return uri.getHost() == null || uri.getScheme() == null ? "" : uri.getScheme();
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  private static Optional<Password> nonEmptySecret(String key, ActionContext context) {
    return context.secret(key).filter(value -> !value.isEmpty());
  }

  private static Password requiredSecret(String key, ActionContext context) {
    return nonEmptySecret(key, context)
        .orElseThrow(() ->
            PluginException.user(
                "spec.secretRef: the Secret needs both %s and %s, or neither where the Pod has a role; %s is missing"
                    .formatted(ACCESS_KEY, SECRET_KEY, key)));
  }

  /** Returns the current encryption key, if the Secret has one. */
  public static Optional<EncryptionKey> encryptionKey(ActionContext context) {
    return key(ENCRYPTION_KEY, context);
  }

  /**
   * Returns the Secret's current key, and those of its {@link #PREVIOUS_KEYS} that are well-formed.
   */
  public static List<EncryptionKey> allKeys(ActionContext context) {
    var keys = new ArrayList<EncryptionKey>();
    encryptionKey(context).ifPresent(keys::add);
    for (int number = 1; number <= MAX_PREVIOUS_KEYS; number++) {
      try {
        context.secret(ENCRYPTION_KEY + "." + number).map(EncryptionKey::of).ifPresent(keys::add);
      } catch (IllegalArgumentException malformed) {
        // The restore that needs this key reports it.
      }
    }
    return keys;
  }

  /** Finds the key with an id among the Secret's current key and its {@link #PREVIOUS_KEYS}. */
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
