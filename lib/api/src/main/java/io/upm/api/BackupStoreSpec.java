package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.upm.api.GrpcCallSpec.SecretReference;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A bucket, its credentials, and how backups in it are encoded. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.bucket.matches('^[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]$')",
    message =
        "use the bucket's name in lower case, such as backups, without s3:// and without a folder, which goes into prefix",
    fieldPath = ".bucket")
@ValidationRule(
    value = "!has(self.prefix) || self.prefix.matches('^[A-Za-z0-9_./=+@-]*$')",
    message =
        "use a folder such as production/databases, with letters, digits and the characters _ . / = + @ -",
    fieldPath = ".prefix")
@ValidationRule(
    value = "!has(self.endpoint) || self.endpoint.trim().matches('^((?i)https?://[^ /][^ ]*)?$')",
    message = "use a URL such as https://s3.example.com, or omit it for Amazon S3",
    fieldPath = ".endpoint")
@ValidationRule(
    value = "!has(self.compression) || self.compression.lowerAscii() in ['zstd', 'gzip', 'none']",
    message = "use zstd, gzip or none",
    fieldPath = ".compression")
@ValidationRule(
    value = "!has(self.encryption) || self.encryption.lowerAscii() in ['aes256', 'none']",
    message = "use AES256 or none",
    fieldPath = ".encryption")
@ValidationRule(
    value =
        "!has(self.encryption) || self.encryption.lowerAscii() != 'aes256' || has(self.secretRef)",
    message = "encryption needs a Secret with the key encryptionKey",
    fieldPath = ".secretRef")
@ValidationRule(
    value = "!has(self.provider) || self.provider.trim().lowerAscii() in ['s3', 'azure']",
    message = "use s3 or azure",
    fieldPath = ".provider")
@ValidationRule(
    value =
        "!has(self.provider) || self.provider.trim().lowerAscii() != 'azure' || has(self.endpoint)",
    message =
        "Azure needs the storage account's URL, such as https://ACCOUNT.blob.core.windows.net",
    fieldPath = ".endpoint")
@ValidationRule(
    value =
        "!has(self.proxy) || self.proxy.trim().matches('^(?i)https?://[a-z0-9.-]+(:([1-5]?[0-9]{1,4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?/?$')",
    message = "use a URL without a password, such as http://proxy.example.com:3128",
    fieldPath = ".proxy")
@ValidationRule(
    value =
        "!has(self.storageClass) || !self.storageClass.trim().matches('^(?i)(glacier|(deep.)?archive)$')",
    message =
        "use a class whose objects can be read at once, such as STANDARD_IA, GLACIER_IR or Cool",
    fieldPath = ".storageClass")
@ValidationRule(
    value =
        "!has(self.requireAuthentication) || !self.requireAuthentication || (has(self.encryption) && self.encryption.lowerAscii() == 'aes256')",
    message = "set encryption to AES256, because the encryption key authenticates the records",
    fieldPath = ".requireAuthentication")
@ValidationRule(
    value =
        "!has(self.asOf) || (self.asOf.matches('^[0-9-]{10}T[0-9:]{8}([.][0-9]{1,9})?(Z|[+-][0-9:]{5})$') && timestamp(self.asOf).getFullYear() > 0)",
    message = "use a time with its zone, such as 2026-11-22T14:00:00Z or 2026-11-22T15:00:00+01:00",
    fieldPath = ".asOf")
@ValidationRule(
    value =
        "!has(self.asOf) || !has(self.provider) || self.provider.trim().lowerAscii() != 'azure'",
    message = "this needs an S3 object store; for Azure, bring the blobs back with its own tools",
    fieldPath = ".asOf")
@ValidationRule(
    value = "has(self.asOf) == has(oldSelf.asOf)",
    message = "it can't be added or removed, so create a second BackupStore for the same bucket",
    fieldPath = ".asOf")
// Kubernetes 1.29 ignores optionalOldSelf. This form compiles there too, and admits every store.
@ValidationRule(
    value = "has(self.encryption) || type(oldSelf) != optional_type || dyn(oldSelf).hasValue()",
    optionalOldSelf = true,
    message =
        "set it to AES256, which needs an encryptionKey in the store's Secret, or to none for backups that any reader of the bucket can read",
    fieldPath = ".encryption")
@ValidationRule(
    value = "has(self.encryption) || !has(oldSelf.encryption)",
    message = "it can't be removed, so set it to AES256 or none",
    fieldPath = ".encryption")
public record BackupStoreSpec(
    @Required
        @Size(min = 1, max = 255)
        @JsonPropertyDescription("Name of the bucket, which must exist.")
        String bucket,
    @Size(max = 255)
        @JsonPropertyDescription(
            "Folder in the bucket. A set's backups are in <prefix>/<namespace>/<unitset>/.")
        @Nullable String prefix,
    @Size(max = 512) @JsonPropertyDescription("URL of the object store. Defaults to Amazon S3.")
        @Nullable String endpoint,
    @Size(max = 63)
        @JsonPropertyDescription(
            "Region of the bucket. Detected for Amazon S3; otherwise defaults to us-east-1.")
        @Nullable String region,
    @JsonPropertyDescription(
            "Secret in the same namespace with the keys accessKey and secretKey and, if needed,"
                + " sessionToken, ca.crt for a private CA, and encryptionKey. Without an access key, the Pod's role is used.")
        @Nullable SecretReference secretRef,
    @Size(max = 16) @JsonPropertyDescription("zstd (the default), gzip or none.")
        @Nullable String compression,
    @Size(max = 16)
        @JsonPropertyDescription(
            "AES256 or none; required in a new store. AES256 encrypts data before it leaves the Pod, with the"
                + " Secret's encryptionKey.")
        @Nullable String encryption,
    @Size(min = 1, max = 16)
        @JsonPropertyDescription(
            "s3 (the default) or azure. For Azure Blob Storage, bucket is the container, and the Secret's accessKey and secretKey are the storage account's name and key.")
        @Nullable String provider,
    @Size(min = 1, max = 2048)
        @JsonPropertyDescription(
            "KMS key with which the object store encrypts new objects. For Azure, the name of an encryption scope.")
        @Nullable String kmsKey,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Storage class of new backups and logs, such as STANDARD_IA. For Azure, the access tier, such as Cool.")
        @Nullable String storageClass,
    @Size(min = 1, max = 512)
        @JsonPropertyDescription("URL of the HTTP proxy through which Pods reach the object store.")
        @Nullable String proxy,
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Service account that may access the bucket. Sets that back up to this store or are restored from it run with it, unless they name their own.")
        @Nullable String serviceAccountName,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription("For GKE Workload Identity: metadata.google.internal.")
        @Nullable String metadataServer,
    @JsonPropertyDescription(
            "Refuses backups, archived logs and standby records that the encryption key doesn't authenticate, such as those of UPM 0.3.0. Needs encryption. Defaults to true for a store that was created with AES256 under a UPM later than 0.4.0.")
        @Nullable Boolean requireAuthentication,
    @Size(min = 1, max = 40)
        @JsonPropertyDescription(
            "A time such as 2026-11-22T14:00:00Z. Makes this store a read-only view of a versioned S3 bucket as it was then, to restore backups that were deleted or overwritten later.")
        @Nullable String asOf) {
  /** The action parameter with the URL of the folder that backups are stored below. */
  public static final String DESTINATION = "destination";

  /** The action parameter that turns encryption on. */
  public static final String ENCRYPTION = "encryption";

  /** The key of the Secret that encrypts. Previous keys have a dot and a number after it. */
  public static final String ENCRYPTION_KEY = "encryptionKey";

  /** Returns the prefix of all keys: empty, or without a leading slash and with a trailing one. */
  public String keyPrefix() {
    return Arrays.stream(text(prefix).split("/", -1))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> folder + "/")
        .collect(Collectors.joining());
  }

  /** Returns the URL of the folder that backups are stored below. */
  public String destination() {
    return "s3://" + bucket + "/" + keyPrefix();
  }

  /** Creates an S3 store with only the settings that plugins know. */
  public BackupStoreSpec(
      String bucket,
      @Nullable String prefix,
      @Nullable String endpoint,
      @Nullable String region,
      @Nullable SecretReference secretRef,
      @Nullable String compression,
      @Nullable String encryption) {
    this(
        bucket,
        prefix,
        endpoint,
        region,
        secretRef,
        compression,
        encryption,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Returns a copy with these values of the two fields. */
  public BackupStoreSpec withProtection(
      @Nullable String newEncryption, @Nullable Boolean newRequireAuthentication) {
    return new BackupStoreSpec(
        bucket,
        prefix,
        endpoint,
        region,
        secretRef,
        compression,
        newEncryption,
        provider,
        kmsKey,
        storageClass,
        proxy,
        serviceAccountName,
        metadataServer,
        newRequireAuthentication,
        asOf);
  }

  /** Whether the store encrypts, and doesn't say if it accepts unauthenticated backups. */
  public boolean leavesAuthenticationOpen() {
    return encrypts() && requireAuthentication == null;
  }

  /** Returns a warning if {@code asOf} is in the future, which usually means a wrong time zone. */
  public Optional<String> asOfWarning(Instant now) {
    try {
      return Optional.ofNullable(asOf)
          .filter(time -> Instant.parse(time).isAfter(now))
          .map(
              "spec.asOf of the BackupStore is %s, which is in the future, so deleted backups stay hidden. Check its date and time zone."
                  ::formatted);
    } catch (DateTimeParseException e) {
      // Reading the bucket reports that.
      return Optional.empty();
    }
  }

  public boolean usesAzure() {
    return text(provider).equalsIgnoreCase("azure");
  }

  /**
   * Returns the settings that the agent applies for any plugin, as JSON; empty if there are none.
   */
  public Optional<String> agentOptions() {
    String normalClass = text(storageClass).toUpperCase(Locale.ROOT).replaceAll("[- ]", "_");
    if (usesAzure() && !normalClass.isEmpty()) {
      normalClass = normalClass.charAt(0) + normalClass.substring(1).toLowerCase(Locale.ROOT);
    }
    ObjectNode options =
        JsonNodeFactory.instance
            .objectNode()
            .put("provider", usesAzure() ? "azure" : "")
            .put("kmsKey", text(kmsKey))
            .put("storageClass", normalClass)
            .put("proxy", text(proxy))
            .put("asOf", text(asOf))
            .put("metadataServer", text(metadataServer));
    options.properties().removeIf(entry -> entry.getValue().asText().isEmpty());
    return options.isEmpty() ? Optional.empty() : Optional.of(options.toString());
  }

  public boolean encrypts() {
    return text(encryption).equalsIgnoreCase("AES256");
  }

  public boolean requiresAuthentication() {
    return Boolean.TRUE.equals(requireAuthentication);
  }

  public Optional<String> secretName() {
    return Optional.ofNullable(secretRef).map(SecretReference::name);
  }

  /** Returns the action parameters that this store stands for, without those that it omits. */
  public Map<String, String> actionParameters() {
    var parameters =
        new TreeMap<>(
            Map.of(
                DESTINATION,
                destination(),
                "endpoint",
                text(endpoint),
                "region",
                text(region),
                "compression",
                text(compression).toLowerCase(Locale.ROOT),
                ENCRYPTION,
                encrypts() ? "AES256" : ""));
    parameters.values().removeIf(String::isEmpty);
    return parameters;
  }

  private static String text(@Nullable String value) {
    return Objects.requireNonNullElse(value, "").strip();
  }
}
