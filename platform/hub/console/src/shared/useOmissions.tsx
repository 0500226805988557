import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Restore } from '../api';
import { CheckField } from './Field';

type Kind = NonNullable<Restore['omit']>[number];

const KINDS: Kind[] = ['unlogged-rows', 'memory-rows', 'invalid-views', 'invalid-programs'];

/** Lets the form of a restore or a clone accept that the copy lacks some kinds of data. */
export function useOmissions() {
  const { t } = useTranslation();
  const [chosen, setChosen] = useState<Kind[]>([]);
  const field = (
    <details>
      <summary>{t('omit.label')}</summary>
      <div className="upm-stack upm-tight">
        <p className="upm-subtle">{t('omit.help')}</p>
        {KINDS.map((kind) => (
          <CheckField
            key={kind}
            label={t(`omit.${kind}`)}
            value={chosen.includes(kind)}
            onChange={(isOn) => setChosen(KINDS.filter((other) => (other === kind ? isOn : chosen.includes(other))))}
          />
        ))}
      </div>
    </details>
  );
  return { omit: chosen.length > 0 ? chosen : undefined, field };
}
