package io.upm.plugin.elasticsearch.config;

import java.util.Optional;

/**
 * Rejects the settings that must not be in {@code spec.parameters}. The server validates all
 * others.
 */
final class ParameterNames {
  private static final String MANAGED_BY_UPM =
      "cluster\\.(name|initial_\\w+_nodes|metadata\\.upm\\..*)|node\\.(name|master|data|attr\\.(zone|upm_.*))|path\\.(data|home|logs)"
          + "|cluster\\.routing\\.allocation\\.exclude\\.upm_.*|discovery\\.type|(network|http|transport)\\.(host|bind_host|port)"
          + "|xpack\\.security\\.(enabled|autoconfiguration\\.enabled|transport\\.ssl\\.(enabled|verification_mode|client_authentication))"
          + "|xpack\\.security\\.(http|transport)\\.ssl\\.(key|certificate|keystore\\..*)"
          + "|xpack\\.security\\.authc\\.(reserved_realm\\.enabled|password_hashing\\.algorithm|realms\\.(file|native)\\.[\\w-]+\\.(order|enabled|authentication\\.enabled))"
          + "|plugins\\.security\\.(disabled|ssl_only|authcz\\.admin_dn|password\\.hashing\\.algorithm|ssl\\.\\w+\\.(enabled|clientauth_mode|pem.*|keystore.*))";
  private static final String SECURE_SETTINGS =
      ".*[._](password|passphrase|secret|secret_key|access_key|session_token|sas_token|credentials_file)|.*\\.secure_\\w+";

  private ParameterNames() {}

  /** Returns what to do instead, or empty if the name is allowed. */
  static Optional<String> refusal(String name) {
    if (name.length() > 250 || !name.matches("[a-z][\\w-]*(\\.[\\w$-]+)+")) {
      return Optional.of(
          "the name of a setting as the manual writes it, such as indices.memory.index_buffer_size");
    }
    if (name.matches(MANAGED_BY_UPM)) {
      return Optional.of("leave it out, as UPM sets it");
    }
    if (name.matches("xpack\\.security\\.authc\\.realms\\.(file|native)\\.(?!default_\\1\\.).*")) {
      return Optional.of(
          "the realm default_file or default_native, because a node has only one of each type");
    }
    if (name.matches("xpack\\.security\\.(http|transport)\\.filter\\.deny")) {
      return Optional.of(
          "use a NetworkPolicy, because Pods change their addresses, and an IP filter that locks UPM out can't be reverted");
    }
    if (name.startsWith("cluster.blocks.read_only")) {
      return Optional.of(
          "set it with PUT _cluster/settings, because it also blocks the changes of other parameters");
    }
    if (name.matches(SECURE_SETTINGS)) {
      return Optional.of(
          "it is a secure setting, so put it into the Secret of the volume secure-settings");
    }
    return name.startsWith("index.") && !name.matches("index\\.(store\\..*|codec)")
        ? Optional.of("it is an index setting, so put it into an index template")
        : Optional.empty();
  }
}
