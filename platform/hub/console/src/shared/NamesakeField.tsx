import { useTranslation } from 'react-i18next';
import { SelectField } from './Field';
import { useFormat } from './format';

interface Props {
  /** Each has the name, time and size of its last backup. */
  databases: { backup: string; newest: string; bytes: number; earlierSince?: string }[];
  /** The last backup of the chosen database. */
  value?: string;
  onChange: (backup: string | undefined) => void;
}

/** Lets the user choose one of the databases that have had a name. */
export function NamesakeField({ databases, value, onChange }: Props) {
  const { t } = useTranslation();
  const format = useFormat();
  const options = databases.map(({ backup, newest, bytes, earlierSince }) => {
    const last = t('deleted.namesakeOption', { time: format.time(newest), size: format.bytes(bytes) });
    const label = earlierSince ? `${last} · ${t('deleted.earlierSince', { time: format.time(earlierSince) })}` : last;
    return { value: backup, label };
  });
  return (
    <SelectField
      name={[]}
      label={t('deleted.namesake')}
      value={databases.find(({ backup }) => backup === value)?.backup ?? ''}
      onChange={(backup) => onChange(backup || undefined)}
      options={[{ value: '', label: t('deleted.chooseNamesake') }, ...options]}
    />
  );
}
