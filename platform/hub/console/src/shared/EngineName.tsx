import type { CSSProperties, ReactNode } from 'react';
import { useEngines } from './queries';

/** Stands in for a logo: two letters, on a color that follows from the engine's type. */
export function Monogram({ type, name }: { type: string; name: string }) {
  const hue = [...type].reduce((hash, letter) => (hash * 97 + letter.charCodeAt(0)) % 359, 0);
  const [first = '', second] = name.split(' ');
  const letters = second ? first.charAt(0) + second.charAt(0) : first.slice(0, 2);
  return (
    <span aria-hidden className="upm-monogram" data-letters={letters} style={{ '--upm-hue': hue } as CSSProperties} />
  );
}

/** An engine's display name with its monogram. The children go below the name. */
export function EngineName({ cluster, type, children }: { cluster: string; type: string; children?: ReactNode }) {
  const name = useEngines(cluster).data?.items.find((engine) => engine.type === type)?.displayName ?? type;
  return (
    <div className="upm-engine">
      <Monogram type={type} name={name} />
      <div>
        <div className="upm-nowrap">{name}</div>
        {children && <div className="upm-subtle upm-small">{children}</div>}
      </div>
    </div>
  );
}
