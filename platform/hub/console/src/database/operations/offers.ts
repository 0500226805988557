import { useTranslation } from 'react-i18next';
import type { OperationOffer } from '../../api';
import { labelOf, type Schema } from '../../forms/schema';
import { seriesOfEdition } from '../../shared/editions';
import { useDatabase, useOwnEngine } from '../context';
import { useRoleName } from '../roles';

export const ACTION_PREFIX = 'action:';

/** Translates the built-in operations. A plugin's action, or a field that is new, keeps the server's words. */
export function useOfferText() {
  const { t, i18n } = useTranslation('database');
  const { row, status, spec } = useDatabase().detail;
  const engine = useOwnEngine().data;
  const series = engine ? seriesOfEdition(engine, spec.edition) : [];
  const roleName = useRoleName();
  const translate = (...keys: string[]) => {
    const key = keys.find((one) => i18n.exists(one, { ns: 'database' }));
    return key && t(key, { version: row.version, series: series.map(({ name }) => name).join(', ') });
  };
  const prefixOf = ({ id }: OperationOffer) => `operation.${id.startsWith(ACTION_PREFIX) ? 'action' : id}`;
  const unitLabels = Object.fromEntries(
    status.units.map(({ name, role, ready, lagSeconds }) => {
      const lag = lagSeconds !== undefined && name !== row.primary && t('unit.lagOf', { seconds: lagSeconds });
      return [name, [name, roleName(role), ready ? lag : t('unit.notReady')].filter(Boolean).join(' · ')];
    }),
  );

  function translateField(offer: OperationOffer, name: string, field: Schema): Schema {
    const text = (part: string) => translate(`${prefixOf(offer)}.${name}.${part}`, `operation.field.${name}.${part}`);
    const omitted = text('omitted');
    return {
      ...field,
      title: text('label'),
      description: field.type === 'object' ? undefined : (text('help') ?? field.description),
      default: field.default ?? (field.type === 'boolean' ? false : undefined),
      'x-labels': omitted ? { ...unitLabels, '': omitted } : unitLabels,
    };
  }

  return {
    titleOf: (offer: OperationOffer) =>
      translate(`${prefixOf(offer)}.title`) ?? labelOf(offer.id.replace(ACTION_PREFIX, '')),
    descriptionOf: (offer: OperationOffer) => translate(`${prefixOf(offer)}.description`) ?? offer.description,
    schemaOf: (offer: OperationOffer): Schema => {
      const schema: Schema = offer.schema;
      const fields = Object.entries(schema.properties ?? {});
      return {
        ...schema,
        properties: Object.fromEntries(fields.map(([name, field]) => [name, translateField(offer, name, field)])),
      };
    },
  };
}

/** Returns why an operation cannot be started now, or false if it can. */
export function useOfferDenial(): (offer: OperationOffer) => string | false {
  const { t } = useTranslation('database');
  const { row } = useDatabase().detail;
  return (offer) => (row.stale ? t('denied.stale') : !offer.available && (offer.reason ?? t('operations.unavailable')));
}
