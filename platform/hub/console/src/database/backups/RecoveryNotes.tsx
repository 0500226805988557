import { Alert } from '../../shared/Alert';
import { Message } from '../../shared/Message';
import { useRecoveryTexts } from './useRecoveries';

export function RecoveryNotes({ notes }: { notes: string[] }) {
  const { t } = useRecoveryTexts();
  return (
    <Alert variant="warning" isInline component="p" title={t('recovery.notes')}>
      <div className="upm-stack upm-tight">
        {notes.map((note) => (
          <p key={note} className="upm-message">
            <Message text={note} />
          </p>
        ))}
      </div>
    </Alert>
  );
}
