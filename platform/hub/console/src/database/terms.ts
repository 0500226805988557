import { useTranslation } from 'react-i18next';
import { useOwnEngine } from './context';

const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Translates with the engine's own word for a database inside it, such as "topic". */
export function useEngineTranslation() {
  const { t } = useTranslation('database');
  const word = useOwnEngine().data?.databaseTerm ?? 'database';
  const term = t(`term.${word}.singular`, { defaultValue: word });
  const terms = t(`term.${word}.plural`, { defaultValue: `${word}s` });
  return {
    t: (key: string, values?: Record<string, unknown>) =>
      t(key, { term, terms, Term: capitalize(term), Terms: capitalize(terms), ...values }),
  };
}
