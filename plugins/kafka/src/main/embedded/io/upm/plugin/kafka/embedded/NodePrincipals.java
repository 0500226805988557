package io.upm.plugin.kafka.embedded;

import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/** Whoever has logged in at a port for nodes is a node. No client can be, as those are users. */
public final class NodePrincipals extends DefaultKafkaPrincipalBuilder {
  public NodePrincipals() {
    super(null, null);
  }

  @Override
  public KafkaPrincipal build(AuthenticationContext context) {
    return new KafkaPrincipal("Upm", "node");
  }
}
