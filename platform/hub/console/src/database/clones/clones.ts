import type { Clone } from '../../api';
import type { CloneChange } from '../context';

/** The limit of a Clone's spec.mask. */
export const MAX_SCRIPT_LENGTH = 60_000;

const BUSY_POLL_MILLIS = 2000;
const IDLE_POLL_MILLIS = 15_000;

export const isCopying = ({ phase }: Clone) => phase === 'Creating' || phase === 'Refreshing';

/** The stream doesn't announce a clone's status, and a schedule or the expiry changes it at any time. */
export const pollInterval = (clones: Clone[]) =>
  clones.some((clone) => clone.deleting || isCopying(clone)) ? BUSY_POLL_MILLIS : IDLE_POLL_MILLIS;

/** Returns the key of the text that says why a clone can't get this change now. */
export function obstacleOf(clone: Clone, change: CloneChange): string | false {
  if (clone.deleting) return 'phase.Discarding';
  if (change !== 'delete' && clone.phase === 'Expired') return 'clones.hasExpired';
  return change === 'refresh' && isCopying(clone) && 'clones.isCopying';
}

/** Returns the time that a failed copy was asked for, so that the next attempt proposes it again. */
export const timeOfFailedCopy = ({ failed, phase, until }: Clone) =>
  (failed || phase === 'Failed') && until?.includes('T') && Date.parse(until) ? new Date(until) : undefined;

/** Returns a file's text, or the key of the text that says why it is no script. */
export async function readScript(file: Blob): Promise<{ script: string } | { error: string }> {
  // A character of a string has at most three bytes in UTF-8. A dump that was chosen by mistake is not read.
  if (file.size > 3 * MAX_SCRIPT_LENGTH) return { error: 'clones.scriptTooLong' };
  try {
    const script = new TextDecoder('utf-8', { fatal: true }).decode(await file.arrayBuffer());
    if (script.includes('\0')) return { error: 'clones.fileUnreadable' };
    return script.trim() ? { script } : { error: 'clones.fileEmpty' };
  } catch {
    return { error: 'clones.fileUnreadable' };
  }
}
