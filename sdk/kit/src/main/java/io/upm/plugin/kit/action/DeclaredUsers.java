package io.upm.plugin.kit.action;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.instance.Instance;
import org.jspecify.annotations.Nullable;

/** Checks that the actions for declared users make before they contact the server. */
public final class DeclaredUsers {
  /** The pattern of an option that is on or off. */
  public static final String BOOLEAN = "(?i)\\s*(true|false|yes|no|on|off)\\s*";

  public static final String BOOLEAN_WORDS = "true or false";

  private DeclaredUsers() {}

  /** Whether a {@link #BOOLEAN} option is given and on. */
  public static boolean isTrue(@Nullable String option) {
    return option != null && option.strip().matches("(?i)true|yes|on");
  }

  /**
   * Refuses changes to UPM's system accounts.
   *
   * @throws PluginException of kind USER if the name belongs to one of the engine's accounts
   */
  public static void refuseOwn(String name, EngineDescriptor engine, Instance instance) {
    if (engine.accounts().stream().map(instance::user).anyMatch(name::equals)) {
      throw own(name);
    }
  }

  /** Returns the exception for a user name that the plugin reserves. */
  public static PluginException own(String name) {
    return PluginException.user(
        ("user \"%s\" is a system account of the UnitSet, with its password in the"
                + " UnitSet's Secret; choose another name")
            .formatted(name));
  }

  /** Returns the exception for a replica that still has a user which the primary has dropped. */
  public static PluginException notDroppedYet(String name) {
    return PluginException.retryable(
        "user %s can still log in, because its drop has not been replicated yet".formatted(name),
        null);
  }

  /**
   * Returns the desired password of a user.
   *
   * @param key the key in the action's Secret
   * @throws PluginException of kind USER if the password is missing or empty
   */
  public static Password password(String key, ActionContext context) {
    return context
        .secret(key)
        .filter(one -> !one.isEmpty())
        .orElseThrow(() ->
            PluginException.user("the Secret has no password under the key \"%s\"".formatted(key)));
  }
}
