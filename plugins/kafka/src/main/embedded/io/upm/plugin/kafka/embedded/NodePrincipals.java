package io.upm.plugin.kafka.embedded;

import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/**
 * Gives the node principal to every connection that is authenticated on a node listener. No client
 * can get it, because clients have the principal type User.
 */
public final class NodePrincipals extends DefaultKafkaPrincipalBuilder {
  public NodePrincipals() {
    super(null, null);
  }

  @Override
  public KafkaPrincipal build(AuthenticationContext context) {
    return new KafkaPrincipal("Upm", "node");
  }
}
