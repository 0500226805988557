import { useTranslation } from 'react-i18next';
import type { Concern } from '../api';
import { Time } from './Time';
import { Message } from './Message';

/** Lists problems with their cause and what to do about them. */
export function ConcernList({ concerns }: { concerns: Concern[] }) {
  const { t } = useTranslation();
  return (
    <ul className="upm-concerns">
      {concerns.map((concern, index) => (
        <li key={index}>
          <div className="upm-row upm-small upm-subtle">
            <strong className="upm-break">{concern.about}</strong>
            <span className="upm-break">{concern.reason}</span>
            {concern.since && (
              <span>
                {t('concern.since')} <Time value={concern.since} />
              </span>
            )}
            {concern.deadline && (
              <span>
                {t('concern.deadline')} <Time value={concern.deadline} />
              </span>
            )}
          </div>
          {concern.message && (
            <p className="upm-message">
              <Message text={concern.message} />
            </p>
          )}
          {concern.advice && (
            <p className="upm-message">
              <strong>{t('concern.advice')}</strong> <Message text={concern.advice} />
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}
