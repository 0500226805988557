import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { changeRecovery, type Accident, type BackupList, type Inspection } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { Alert } from '../../shared/Alert';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { ChoiceField } from '../../shared/ChoiceField';
import { CommandLine } from '../../shared/CommandLine';
import { useForm } from '../../shared/form';
import { useFormat } from '../../shared/format';
import { upmCommand } from '../../shared/shellWords';
import { useTargetText } from './useTargetText';
import { useDatabase, useDenial } from '../context';
import { useAccidentText } from './accidents';
import { useAccidentChoice } from './useAccidentChoice';
import { usePointInTime } from './usePointInTime';
import { Message } from '../../shared/Message';

interface Props {
  /** The recovery's name. */
  id: string;
  inspection: Inspection;
  list: BackupList;
  accidents: Accident[];
}

/** Says what a recovery's temporary server shows and how to query it, and offers the next steps. */
export function InspectionPanel(props: Props) {
  const { id, inspection, accidents } = props;
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const format = useFormat();
  const describe = useAccidentText();
  const describeTarget = useTargetText();
  const notOwner = useDenial('own');
  const [dialog, setDialog] = useState<'move' | 'load'>();
  const close = () => setDialog(undefined);
  const accident = accidents.find(({ target }) => target === inspection.until);
  return (
    <>
      {inspection.problem && (
        <Alert variant="warning" isInline component="p" title={t('recovery.inspection.refused')}>
          <p className="upm-message">
            <Message text={inspection.problem} />
          </p>
        </Alert>
      )}
      <p role="status" className="upm-break">
        {accident
          ? t('recovery.inspection.showsBefore', { statement: describe(accident) })
          : t('recovery.inspection.shows', { until: describeTarget(inspection.until) })}{' '}
        {t('recovery.inspection.expires', { time: format.time(inspection.expires) })}
      </p>
      <CommandLine command={upmCommand('connect', inspection.temporarySet, '-n', path.project)} />
      <div className="upm-row">
        <ActionButton disabledReason={notOwner} onClick={() => setDialog('load')}>
          {t('recovery.inspection.load')}
        </ActionButton>
        <ActionButton variant="secondary" disabledReason={notOwner} onClick={() => setDialog('move')}>
          {t('recovery.inspection.move')}
        </ActionButton>
      </div>
      {dialog === 'move' && <MoveDialog {...props} onClose={close} />}
      {dialog === 'load' && <LoadDialog id={id} until={inspection.until} onClose={close} />}
    </>
  );
}

/** It loads the state that was shown when it opened, so another user's move is a conflict. */
function LoadDialog({ id, until, onClose }: { id: string; until: string; onClose: () => void }) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const [inspected] = useState(until);
  return (
    <ChangeDialog
      title={t('recovery.inspection.load')}
      submitLabel={t('recovery.inspection.load')}
      request={(options) => changeRecovery({ path: { ...path, id }, body: { load: true, inspected }, ...options })}
      onClose={onClose}
    />
  );
}

function MoveDialog({ id, list, accidents, onClose }: Props & { onClose: () => void }) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const time = usePointInTime(list);
  const stop = useAccidentChoice(accidents);
  const { values, bind } = useForm({ to: 'time' });
  const before = values.to === 'accident' ? stop.accident : undefined;
  const body = before ? { before } : { until: time.until };
  return (
    <ChangeDialog
      title={t('recovery.inspection.move')}
      description={t('recovery.inspection.moveHelp')}
      submitLabel={t('recovery.inspection.move')}
      incomplete={!before && time.error}
      request={(options) => changeRecovery({ path: { ...path, id }, body, ...options })}
      onClose={onClose}
    >
      {stop.accident && (
        <ChoiceField
          {...bind('to')}
          label={t('recovery.inspection.target')}
          choices={['time', 'accident'].map((value) => ({ value, label: t(`recovery.inspection.to.${value}`) }))}
        />
      )}
      {before ? stop.field : time.fields}
    </ChangeDialog>
  );
}
