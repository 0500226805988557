import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Accident } from '../../api';
import { SelectField } from '../../shared/Field';
import { useFormat } from '../../shared/format';
import { keyOf, useAccidentText } from './accidents';

/** Lets a form choose an accident. It keeps the first list, so that a later search can't change the choice. */
export function useAccidentChoice(current: Accident[], initial?: Accident) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const describe = useAccidentText();
  const [accidents, setAccidents] = useState(current);
  const [chosen, setChosen] = useState(initial);
  if (accidents.length === 0 && current.length > 0) setAccidents(current);
  const accident = chosen ?? accidents[0];
  const field = accident && (
    <SelectField
      name="before"
      label={t('recovery.accident')}
      value={keyOf(accident)}
      onChange={(key) => setChosen(accidents.find((one) => keyOf(one) === key))}
      options={accidents.map((one) => ({ value: keyOf(one), label: `${format.time(one.time)} · ${describe(one)}` }))}
    />
  );
  return { accident, field };
}
