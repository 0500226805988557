import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { TextField } from './Field';
import { toList } from './form';

/** Lets the form of a restore or a clone accept that the copy lacks some kinds of data. */
export function useOmissions() {
  const { t } = useTranslation();
  const [text, setText] = useState('');
  const kinds = toList(text);
  return {
    omit: kinds.length > 0 ? kinds : undefined,
    field: <TextField name="omit" label={t('omit.label')} help={t('omit.help')} value={text} onChange={setText} />,
  };
}
