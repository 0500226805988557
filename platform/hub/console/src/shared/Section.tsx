import { Title } from '@patternfly/react-core';
import type { ReactNode } from 'react';

interface Props {
  title?: string;
  description?: ReactNode;
  actions?: ReactNode;
  children: ReactNode;
}

/** A card with a second-level heading. */
export function Section({ title, description, actions, children }: Props) {
  return (
    <section className="upm-card upm-stack">
      {(title ?? actions) && (
        <div className="upm-row upm-spread">
          <div>
            {title && (
              <Title headingLevel="h2" size="lg">
                {title}
              </Title>
            )}
            {description && <div className="upm-subtle">{description}</div>}
          </div>
          {actions && <div className="upm-row">{actions}</div>}
        </div>
      )}
      {children}
    </section>
  );
}

/** Labels and their values. Entries without a value are left out. */
export function Facts({ items }: { items: [label: string, value: ReactNode][] }) {
  return (
    <dl className="upm-facts">
      {items
        .filter(([, value]) => value != null && value !== '' && value !== false)
        .map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}
