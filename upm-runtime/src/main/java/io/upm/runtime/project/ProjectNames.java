package io.upm.runtime.project;

import io.upm.api.SecretSpec.CipherSpec;

/** The names and labels of the objects that are created for a Project. */
final class ProjectNames {
  /**
   * Every object that is created for a Project has this label, with the Project's name as value.
   */
  static final String LABEL = "unit-operator/project";

  /** The Secret with the encryption key, and the name of the key in it. */
  static final String KEY_SECRET = CipherSpec.OF_PROJECT.name();

  static final String KEY = CipherSpec.OF_PROJECT.key();

  /** The Role and RoleBinding that let the ServiceAccount create Secrets. */
  static final String ROLE = "upm-project-secrets";

  /** The number of characters in an AES-256 key. */
  static final int KEY_LENGTH = 32;

  /** The label with the Pod Security level that the API server enforces in a namespace. */
  static final String POD_SECURITY_LABEL = "pod-security.kubernetes.io/enforce";

  /**
   * Keeps Pods away from the node. Unlike "restricted", it admits most sidecars and applications.
   */
  static final String POD_SECURITY_LEVEL = "baseline";

  private ProjectNames() {}

  static String serviceAccount(String namespace) {
    return namespace + "-serviceaccount";
  }

  static String issuer(String project) {
    return project + "-selfsigned";
  }
}
