import { useEffect, useState } from 'react';

const TYPING_PAUSE_MILLIS = 400;

/** Returns the input as it was when the user last paused typing, and whether it is still the same. */
export function useSettled<T>(input: T): { settled: T; isSettled: boolean } {
  const current = JSON.stringify(input);
  const [settled, setSettled] = useState(current);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(current), TYPING_PAUSE_MILLIS);
    return () => clearTimeout(timer);
  }, [current]);
  return { settled: JSON.parse(settled) as T, isSettled: settled === current };
}
