import { recover, type BackupList, type NewRecovery } from '../../api';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { ChoiceField } from '../../shared/ChoiceField';
import { CheckField, TextField } from '../../shared/Field';
import { useForm } from '../../shared/form';
import { useFormat } from '../../shared/format';
import { useDatabase } from '../context';
import { useAccidentText, type WholeAccident } from './accidents';
import { useAccidentChoice } from './useAccidentChoice';
import { usePointInTime } from './usePointInTime';
import { useRecoveryTexts } from './useRecoveries';

type Scope = 'accident' | 'table' | 'schema' | 'database';

interface Props {
  list: BackupList;
  /** Without one, the user chooses a time. */
  accident?: WholeAccident;
  hasSchemas: boolean;
  onClose: () => void;
}

const toLines = (text: string) =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

/** A whole accident is offered if it has hit more than one table, and the logs have all its names. */
function scopesOf(accident: WholeAccident | undefined, hasSchemas: boolean): Scope[] {
  const isSeveral = accident?.isComplete && (accident.schemas.length > 0 || accident.tables.length > 1);
  return [...(isSeveral ? ['accident' as const] : []), 'table', ...(hasSchemas ? ['schema' as const] : []), 'database'];
}

export function RecoverDialog({ list, accident, hasSchemas, onClose }: Props) {
  const { t, isDirect } = useRecoveryTexts();
  const { path } = useDatabase();
  const format = useFormat();
  const describe = useAccidentText();
  const time = usePointInTime(list);
  const first = accident?.statements[0];
  const stops = accident?.statements.filter((one, index, all) => all[index - 1]?.target !== one.target) ?? [];
  const stop = useAccidentChoice(stops);
  const scopes = scopesOf(accident, hasSchemas);
  const { values, bind } = useForm({
    scope: isDirect || first?.kind === 'DROP_DATABASE' ? 'database' : (scopes[0] ?? 'table'),
    database: accident?.database ?? '',
    tables: accident?.tables.join('\n') ?? '',
    schemas: accident?.schemas.join('\n') ?? '',
    inspect: false,
  });
  const whole = values.scope === 'accident' ? accident : undefined;
  const before = whole ? first : stop.accident;
  const tables = whole?.tables ?? (values.scope === 'table' ? toLines(values.tables) : []);
  const schemas = whole?.schemas ?? (values.scope === 'schema' ? toLines(values.schemas) : []);
  const body: NewRecovery = {
    // A name from the logs is exact, even if it ends with a space.
    database: whole?.database ?? (values.database === accident?.database ? values.database : values.database.trim()),
    tables: tables.length > 0 ? tables : undefined,
    schemas: schemas.length > 0 ? schemas : undefined,
    skipMissing: whole && (stops.length > 1 || first?.kind === 'RESTORE_POINT') ? true : undefined,
    inspect: values.inspect || undefined,
    ...(before ? { before } : { until: time.until }),
  };
  return (
    <ChangeDialog
      title={t('recovery.dialog', { name: path.name })}
      description={t('recovery.dialogHelp')}
      submitLabel={t('recovery.recover')}
      incomplete={
        (!body.database && t('recovery.needsDatabase')) ||
        (values.scope === 'table' && !body.tables && t('recovery.needsTable')) ||
        (values.scope === 'schema' && !body.schemas && t('recovery.needsSchema')) ||
        (!accident && time.error)
      }
      request={(options) => recover({ path, body, ...options })}
      onClose={onClose}
    >
      {before && (
        <p className="upm-break">
          {t(before.kind === 'RESTORE_POINT' ? 'recovery.asAtPoint' : 'recovery.asBefore', {
            statement: describe(before),
            name: before.detail,
            time: format.time(before.time),
          })}{' '}
          {whole && stops.length > 1 && t('recovery.beforeAll', { number: stops.length })}
          {accident && !accident.isComplete && t('recovery.maybePartial')}
        </p>
      )}
      {!isDirect && (
        <ChoiceField
          {...bind('scope')}
          label={t('recovery.what')}
          tiles
          choices={scopes.map((value) => ({
            value,
            label: t(`recovery.scope.${value}`),
            description: t(`recovery.scope.${value}Help`),
          }))}
        />
      )}
      {whole ? (
        <p className="upm-break">
          {t('recovery.wholeOf', { database: whole.database })}{' '}
          {[...schemas.map((name) => t('recovery.schemaNamed', { name })), ...tables].join(', ')}
        </p>
      ) : (
        <div className="upm-fields">
          <TextField
            {...bind('database')}
            label={t('recovery.database')}
            help={t('recovery.databaseHelp', { name: path.name })}
            required
          />
          {values.scope === 'table' && (
            <TextField
              {...bind('tables')}
              label={t('recovery.table')}
              help={t('recovery.tableHelp')}
              rows={2}
              required
            />
          )}
          {values.scope === 'schema' && (
            <TextField
              {...bind('schemas')}
              label={t('recovery.schema')}
              help={t('recovery.schemaHelp')}
              rows={2}
              required
            />
          )}
        </div>
      )}
      {!whole && stops.length > 1 && stop.field}
      {!accident && time.fields}
      {!isDirect && (
        <CheckField {...bind('inspect')} label={t('recovery.inspectFirst')} help={t('recovery.inspectFirstHelp')} />
      )}
    </ChangeDialog>
  );
}
