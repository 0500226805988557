// eslint-disable-next-line no-restricted-imports
import { useMutation } from '@tanstack/react-query';
import { useCallback, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { ApiError } from './problem';
import { notify } from './Toasts';

// crypto.randomUUID is missing on pages that are served over plain HTTP.
const newKey = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

export type WriteHeaders = Partial<Record<'Idempotency-Key' | 'If-Match', string>>;

/** Returns a function that says whether the component is still shown. The user may leave before an answer arrives. */
export function useIsMounted() {
  const isMounted = useRef(false);
  useEffect(() => {
    isMounted.current = true;
    return () => {
      isMounted.current = false;
    };
  }, []);
  return () => isMounted.current;
}

interface Options<T, V> {
  /** Pass the headers on if the operation takes an idempotency key. */
  send: (variables: V, headers: WriteHeaders) => Promise<T>;
  /** The plan that the user has reviewed. It is carried out once, however often it is sent. */
  planOf?: (variables: V) => object;
  onSuccess?: (result: T, variables: V) => unknown;
  /** Without it, the component shows `error`, and a toast does if the user has left. */
  onError?: (error: ApiError) => void;
}

/**
 * Sends a request that the user has asked for, and no second one while it runs. Without the hub's answer the write
 * may have been made, so the next attempt with the same variables repeats its idempotency key.
 */
export function useWrite<T, V = void>({ send, planOf, onSuccess, onError }: Options<T, V>) {
  const { t } = useTranslation();
  const isOpen = useIsMounted();
  // The state of the mutation changes only with the next render, which a second click can overtake.
  const isRunning = useRef(false);
  const last = useRef<{ subject: unknown; key: string }>(undefined);

  const mutation = useMutation({
    mutationFn: async (variables: V) => {
      const subject = planOf ? planOf(variables) : variables;
      const attempt = last.current && last.current.subject === subject ? last.current : { subject, key: newKey() };
      try {
        const result = await send(variables, { 'Idempotency-Key': attempt.key });
        last.current = planOf && attempt;
        return result;
      } catch (error) {
        last.current = (error as ApiError).reason === 'unreachable' ? attempt : undefined;
        throw error;
      } finally {
        isRunning.current = false;
      }
    },
    onSuccess: (result, variables) => onSuccess?.(result, variables),
    onError: (error) => {
      if (onError) onError(error);
      else if (!isOpen()) notify({ variant: 'danger', title: t('problem.title.other'), detail: error.message });
    },
  });

  const start = mutation.mutate;
  const mutate = useCallback(
    (variables: V) => {
      if (isRunning.current) return;
      isRunning.current = true;
      start(variables);
    },
    [start],
  );
  return { ...mutation, mutate };
}
