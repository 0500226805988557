import { useTranslation } from 'react-i18next';
import { Alert } from '../../shared/Alert';
import { CommandLine } from '../../shared/CommandLine';

/** A note may end with the statements that it advises. */
const ADVICE = /^(.*? run:) ([A-Z]{3,}.*;)$/s;

export function RecoveryNotes({ notes }: { notes: string[] }) {
  const { t } = useTranslation('database');
  return (
    <Alert variant="warning" isInline component="p" title={t('recovery.notes')}>
      <div className="upm-stack upm-tight">
        {notes.map((note) => {
          const [, text = note, sql] = ADVICE.exec(note) ?? [];
          return (
            <div key={note}>
              <p className="upm-message">{text}</p>
              {sql && <CommandLine command={sql} label="SQL" />}
            </div>
          );
        })}
      </div>
    </Alert>
  );
}
