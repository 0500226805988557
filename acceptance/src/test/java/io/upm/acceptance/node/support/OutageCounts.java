package io.upm.acceptance.node.support;

import com.fasterxml.jackson.databind.JsonNode;

/** Counts the disturbances of a set that had no fault, from its statuses in the order of time. */
final class OutageCounts {
  private String term = "";
  private String partitionLeader = "";
  private boolean electsItself;
  private boolean hadQuorum = true;
  private boolean wasDownAfterWrites;
  private int writes;
  private int newTerms;
  private int newPartitionLeaders;
  private int lostQuorums;
  private int falseDowns;
  private int samples;

  /** The quorum is lost while there is no primary, or no majority of the members is ready. */
  synchronized void onTopologyStatus(JsonNode status) {
    String primary = primaryIn(status);
    if (!primary.isEmpty()) {
      String current = primary + "/" + status.path("epoch").asLong();
      newTerms += term.isEmpty() || term.equals(current) ? 0 : 1;
      term = current;
    }
    JsonNode members = status.path("topology");
    long ready = members.valueStream().filter(member -> member.path("ready").asBoolean()).count();
    boolean hasQuorum = !primary.isEmpty() && ready > members.size() / 2;
    lostQuorums += hadQuorum && !hasQuorum ? 1 : 0;
    hadQuorum = hasQuorum;
  }

  /** With these roles, the field {@code source} only names the unit that UPM administers. */
  private String primaryIn(JsonNode status) {
    for (var member : status.path("topology").properties()) {
      if (member.getValue().path("role").asText().matches("ActiveController|Master")) {
        electsItself = true;
        return member.getKey();
      }
    }
    return electsItself ? "" : status.path("source").asText("");
  }

  /** A partition's leader can change while the topology's primary stays. */
  synchronized void onPartitionLeader(String unit) {
    newPartitionLeaders += partitionLeader.isEmpty() || partitionLeader.equals(unit) ? 0 : 1;
    partitionLeader = unit;
  }

  /** A "down" is false if writes were acknowledged in the intervals before and after it. */
  synchronized void onStatusText(String status, int writesSoFar) {
    boolean wrote = writesSoFar > writes;
    falseDowns += wasDownAfterWrites && wrote ? 1 : 0;
    wasDownAfterWrites = wrote && status.matches("(?s).*in namespace \\S+ is down:.*");
    writes = writesSoFar;
    samples++;
  }

  synchronized Totals totals() {
    return new Totals(newTerms + newPartitionLeaders, lostQuorums, falseDowns, samples);
  }

  record Totals(int failovers, int lostQuorums, int falseDowns, int samples) {}
}
