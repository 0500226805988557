import { useSyncExternalStore } from 'react';

/** A change of this user whose outcome has not been reported yet. */
export interface FollowedChange {
  /** The number of its audit entry, or of its ticket. */
  id: number;
  summary: string;
  isTicket?: boolean;
}

// The tab's storage outlasts a reload.
const STORAGE_KEY = 'upm.followed';
const listeners = new Set<() => void>();
let followed: FollowedChange[] | undefined;

const read = () => (followed ??= JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '[]') as FollowedChange[]);

function publish(next: FollowedChange[]) {
  followed = next;
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify(next));
  listeners.forEach((listener) => listener());
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Returns false if the change was not followed any more. */
export function unfollow(change: FollowedChange): boolean {
  const others = without(change);
  const wasFollowed = others.length < read().length;
  publish(others);
  return wasFollowed;
}

export const follow = (change: FollowedChange) => publish([...without(change), change]);

export const keyOf = ({ id, isTicket }: FollowedChange) => `${isTicket ? 'ticket' : 'change'} ${id}`;

const without = (change: FollowedChange) => read().filter((other) => keyOf(other) !== keyOf(change));

export const useFollowedChanges = () => useSyncExternalStore(subscribe, read);
