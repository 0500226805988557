import { useRef } from 'react';
import type { ApiError } from './problem';

// crypto.randomUUID is missing on pages that are served over plain HTTP.
const newKey = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

export type IdempotencyHeaders = Record<'Idempotency-Key', string>;

/**
 * Returns a function that sends a write with an idempotency key. Without the hub's answer the write may have been
 * made, so the next attempt repeats the key, unless its `subject` is another one.
 */
export function useIdempotentWrite() {
  const unanswered = useRef<{ subject: unknown; key: string }>(undefined);
  return async <T>(send: (headers: IdempotencyHeaders) => Promise<T>, subject?: unknown): Promise<T> => {
    const previous = unanswered.current;
    const attempt = previous && previous.subject === subject ? previous : { subject, key: newKey() };
    unanswered.current = undefined;
    try {
      return await send({ 'Idempotency-Key': attempt.key });
    } catch (error) {
      if ((error as ApiError).reason === 'unreachable') unanswered.current = attempt;
      throw error;
    }
  };
}
