import { useTranslation } from 'react-i18next';
import { recover, type Accident, type BackupList, type NewRecovery } from '../../api';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { ChoiceField } from '../../shared/ChoiceField';
import { TextField } from '../../shared/Field';
import { useForm } from '../../shared/form';
import { useFormat } from '../../shared/format';
import { useDatabase } from '../context';
import { useAccidentText } from './accidents';
import { usePointInTime } from './usePointInTime';

interface Props {
  list: BackupList;
  /** Without one, the user chooses a time. */
  accident?: Accident;
  onClose: () => void;
}

export function RecoverDialog({ list, accident, onClose }: Props) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const format = useFormat();
  const describe = useAccidentText();
  const time = usePointInTime(list);
  const { values, bind } = useForm({
    scope: accident?.kind === 'DROP_DATABASE' ? 'database' : 'table',
    database: accident?.database ?? '',
    table: accident?.qualifiedTable ?? '',
  });
  const body: NewRecovery = {
    // A name from the logs is exact, even if it ends with a space.
    database: values.database === accident?.database ? values.database : values.database.trim(),
    table: values.scope === 'table' ? values.table.trim() : undefined,
    ...(accident ? { before: accident } : { until: time.until }),
  };
  return (
    <ChangeDialog
      title={t('recovery.dialog', { name: path.name })}
      description={t('recovery.dialogHelp')}
      submitLabel={t('recovery.recover')}
      incomplete={
        (!body.database && t('recovery.needsDatabase')) ||
        (body.table === '' && t('recovery.needsTable')) ||
        (!accident && time.error)
      }
      request={(options) => recover({ path, body, ...options })}
      onClose={onClose}
    >
      {accident && (
        <p className="upm-break">
          {t('recovery.asBefore', { statement: describe(accident), time: format.time(accident.time) })}
        </p>
      )}
      <ChoiceField
        {...bind('scope')}
        label={t('recovery.what')}
        tiles
        choices={['table', 'database'].map((value) => ({
          value,
          label: t(`recovery.scope.${value}`),
          description: t(`recovery.scope.${value}Help`),
        }))}
      />
      <div className="upm-fields">
        <TextField
          {...bind('database')}
          label={t('recovery.database')}
          help={t('recovery.databaseHelp', { name: path.name })}
          required
        />
        {values.scope === 'table' && (
          <TextField {...bind('table')} label={t('recovery.table')} help={t('recovery.tableHelp')} required />
        )}
      </div>
      {!accident && time.fields}
    </ChangeDialog>
  );
}
