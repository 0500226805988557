package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The UnitSet, usually in another cluster, that a set is a standby of. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StandbyOfSpec(
    @Required
        @Size(min = 1, max = 800)
        @JsonPropertyDescription(
            "Folder of the source's backups: s3://BUCKET/PREFIX/NAMESPACE/NAME. It is accessed with the endpoint and the Secret of spec.backup.store.")
        String source,
    @Size(min = 1, max = 260)
        @JsonPropertyDescription(
            "HOST or HOST:PORT of the source's read-write Service. With it, the units stream from the source, and use the bucket only while that fails.")
        @Nullable String address,
    @Size(min = 1, max = 16)
        @JsonPropertyDescription(
            "How far the standby stays behind, such as 30m or 1d, and at most 7d. It can't be combined with address.")
        @Nullable String delay,
    @JsonPropertyDescription(
            "If true, the standby applies no more logs. This overrides delay and until.")
        @Nullable Boolean hold,
    @Size(min = 1, max = 48)
        @JsonPropertyDescription(
            "The standby applies the commits up to this time, and stays there, for example 2027-01-02T15:04:05Z. Once the time is past, it overrides delay.")
        @Nullable String until,
    @JsonPropertyDescription(
            "If true, the standby becomes an independent writable set, which changes nothing for the source. It stays that when the field is removed. False makes it a standby again, and moves its data aside.")
        @Nullable Boolean detach) {
  private static final Pattern ADDRESS =
      Pattern.compile("(?:\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])(?::([1-9]\\d{0,4}))?");
  private static final int MAX_PORT = 65_535;

  public StandbyOfSpec(String source, @Nullable String address, @Nullable String delay) {
    this(source, address, delay, null, null, null);
  }

  /** Returns the source without blanks and repeated slashes, and with a final slash. */
  public String sourceFolder() {
    return (source.strip() + "/").replaceAll("/+", "/").replaceFirst("(?i)^s3:/", "s3://");
  }

  /** Returns the {@link #sourceFolder} that names a set with this store. */
  public static String folderOf(BackupStoreSpec store, UnitSet set) {
    return "%s%s/%s/"
        .formatted(
            store.destination(), set.getMetadata().getNamespace(), set.getMetadata().getName());
  }

  /** Whether a text is HOST or HOST:PORT, with an IPv6 address in brackets. */
  public static boolean isAddress(String text) {
    Matcher form = ADDRESS.matcher(text);
    return form.matches() && (form.group(1) == null || Integer.parseInt(form.group(1)) <= MAX_PORT);
  }
}
