package io.upm.link.client;

/**
 * What a link reports about itself.
 *
 * @param state one of the constants; empty if the link has not reported yet
 * @param cluster the cluster's name in the hub; empty until the hub has said it
 */
public record LinkStatus(String state, String message, String cluster) {
  public static final String CONNECTED = "Connected";
  public static final String REFUSED = "Refused";
  public static final String UNREACHABLE = "Unreachable";
  public static final LinkStatus NONE = new LinkStatus("", "", "");

  static LinkStatus refused(String message) {
    return new LinkStatus(REFUSED, message, "");
  }

  public boolean is(String expected) {
    return state.equals(expected);
  }
}
