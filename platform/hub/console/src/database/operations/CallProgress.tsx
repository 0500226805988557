import { Progress, Spinner } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { useFormat } from '../../shared/format';
import { Message } from '../../shared/Message';

interface Props {
  action: string;
  message: string;
  percent?: number;
  secondsLeft?: number;
}

/** The progress of a running action. Not every action knows its percentage. */
export function CallProgress({ action, message, percent, secondsLeft }: Props) {
  const { t } = useTranslation('database');
  const format = useFormat();
  return (
    <div className="upm-stack upm-tight">
      {percent !== undefined && <Progress size="sm" value={percent} measureLocation="outside" aria-label={action} />}
      <div className="upm-row">
        {percent === undefined && <Spinner size="sm" aria-hidden />}
        <span className="upm-message">
          <Message text={message} />
        </span>
        {secondsLeft !== undefined && (
          <span className="upm-subtle">
            {t('operations.timeLeft', { duration: format.duration(secondsLeft * 1000) })}
          </span>
        )}
      </div>
    </div>
  );
}
