import { useState } from 'react';
import { useSearchParams } from 'react-router';

/** Keeps a setting in the URL, so that a link shows a colleague the same. The default value is left out. */
export function useUrlSetting(name: string, fallback = ''): [string, (value: string) => void] {
  const [parameters, setParameters] = useSearchParams();
  const inUrl = parameters.get(name) ?? fallback;
  // The router applies a change later, but a control must show it at once. So the value is also held here.
  const [pending, setPending] = useState<string>();
  if (pending === inUrl) setPending(undefined);
  const set = (value: string) => {
    setPending(value);
    const next = new URLSearchParams(window.location.search);
    if (value === fallback) next.delete(name);
    else next.set(name, value);
    setParameters(next, { replace: true, preventScrollReset: true });
  };
  return [pending ?? inUrl, set];
}
