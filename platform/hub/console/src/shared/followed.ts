import { useSyncExternalStore } from 'react';

/** A change of this user whose outcome has not been reported yet. */
export interface FollowedChange {
  id: number;
  summary: string;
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
export function unfollow(id: number): boolean {
  const wasFollowed = read().some((change) => change.id === id);
  publish(read().filter((change) => change.id !== id));
  return wasFollowed;
}

export const follow = (change: FollowedChange) => publish([...read().filter(({ id }) => id !== change.id), change]);

export const useFollowedChanges = () => useSyncExternalStore(subscribe, read);
