package io.upm.operations.backup;

import io.upm.spi.capability.Accident;
import java.util.List;

/**
 * What a recovery brings back, and the entry of the logs before which it stops.
 *
 * @param scope with the exact names, as far as the logs have them
 * @param skipsMissing whether the names are from the logs, and some may not have existed yet
 */
public record RecoveryChoice(
    RecoveryScope scope, Accident before, boolean skipsMissing, List<String> warnings) {}
