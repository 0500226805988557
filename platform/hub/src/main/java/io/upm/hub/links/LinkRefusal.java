package io.upm.hub.links;

import io.upm.link.protocol.LinkMessages;

/** Why a link may not connect. The message is for the user who joins the cluster. */
final class LinkRefusal extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean temporary;

  private LinkRefusal(String message, boolean temporary) {
    super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.temporary = temporary;
  }

  /** The link needs other credentials. */
  static LinkRefusal permanent(String message) {
    return new LinkRefusal(message, /* temporary= */ false);
  }

  /** The link tries again within seconds. */
  static LinkRefusal temporary(String message) {
    return new LinkRefusal(message, /* temporary= */ true);
  }

  LinkMessages.Refusal toMessage() {
    return new LinkMessages.Refusal(String.valueOf(getMessage()), temporary);
  }
}
