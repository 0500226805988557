import { useCallback, useState } from 'react';

/** Returns a ref for an element, and the element's current width. */
export function useWidth() {
  const [width, setWidth] = useState(0);
  const ref = useCallback((element: HTMLElement) => {
    const measure = () => setWidth(element.clientWidth);
    const observer = new ResizeObserver(measure);
    measure();
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref as (element: HTMLElement | null) => void, width] as const;
}
