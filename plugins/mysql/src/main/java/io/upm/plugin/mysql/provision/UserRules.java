package io.upm.plugin.mysql.provision;

/** The patterns of valid user names and hosts. */
final class UserRules {
  /** A user name, excluding MySQL's system users. */
  static final String USER = "(?!(?i:mysql\\.))[A-Za-z0-9_$][A-Za-z0-9_.$-]{0,31}";

  static final String USER_WORDS = "1 to 32 letters, digits, _, ., $ and -, and not a system user";

  /**
   * The host of a new user, in lower case as the server stores it, so that two spellings can't mean
   * one user. The server resolves no names (manual, 7.1.12.3), so a host name would match nobody.
   * {@code localhost} means the socket in the Pod.
   */
  static final String ADDRESS =
      "localhost|[0-9_.%]{1,64}(/[0-9.]{1,15})?|[0-9a-f_.%]{0,64}:[0-9a-f_.:%]{0,64}(/[0-9]{1,3})?";

  static final String ADDRESS_WORDS =
      "an address, or a network as in 10.1.0.0/255.255.0.0; % is a wildcard, and"
          + " host names are not resolved";

  /** The host of an existing user. */
  static final String HOST = "[a-z0-9_.%:/-]{1,255}";

  static final String HOST_WORDS =
      "a host name in lower case, an address or a network as in"
          + " 10.1.0.0/255.255.0.0; % is a wildcard";

  private UserRules() {}
}
