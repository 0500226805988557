package io.upm.runtime.project;

import io.upm.api.SecretSpec.CipherSpec;

/** Names and labels of what is made for a Project. */
final class ProjectNames {
  /** On everything that is made for a Project; its value is the Project's name. */
  static final String LABEL = "unit-operator/project";

  /** Secret with the key, and the key in it. */
  static final String KEY_SECRET = CipherSpec.OF_PROJECT.name();

  static final String KEY = CipherSpec.OF_PROJECT.key();

  /** Role and RoleBinding by which the service account makes Secrets. */
  static final String RIGHTS = "upm-project-secrets";

  /** Characters of an AES-256 key. */
  static final int KEY_LENGTH = 32;

  private ProjectNames() {}

  static String serviceAccount(String namespace) {
    return namespace + "-serviceaccount";
  }

  static String issuer(String project) {
    return project + "-selfsigned";
  }
}
