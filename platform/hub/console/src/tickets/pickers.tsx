import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ValueProps } from '../forms/fieldState';
import { ChoiceField, ScalarField } from '../forms/ScalarFields';
import { asText, withProperty, type Schema, type Values } from '../forms/schema';
import { useClusterOptions } from '../shared/clusters';
import { TextField } from '../shared/Field';
import { toInstant, toLocalInput } from '../shared/localTime';
import { useBackupStores, usePlugins, useProjects } from '../shared/queries';
import { backupPickerOf, scopeOf } from './parameters';
import { useBackupsOfName, useProjectDatabases } from './queries';
import { localZone } from '../shared/format';
import { findDeletedDatabases } from '../projects/orphans';
import { NamesakeField } from '../shared/NamesakeField';
import { lastRestorable, LATEST_STATE, latestStateAfter } from '../shared/namesakes';
import { useSettled } from '../shared/useSettled';

/** Returns what a picker offers, or undefined if that can't be listed. */
function useChoices(picker: string | undefined, cluster: string, project: string): string[] | undefined {
  const only = (kind: string, value: string) => (picker === kind && cluster ? value : '');
  const clusters = useClusterOptions().map(({ value }) => value);
  const projects = useProjects();
  const databases = useProjectDatabases(cluster, only('database', project));
  const stores = useBackupStores(cluster, only('backupStore', project));
  const plugins = usePlugins(only('plugin', cluster));
  const names = (items: { name: string }[] = []) => items.map(({ name }) => name);
  switch (picker) {
    case 'cluster':
      return clusters;
    case 'project':
      return projects.error ? undefined : names(projects.data?.items.filter((one) => one.cluster === cluster));
    case 'database':
      return names(databases.data?.items);
    case 'backupStore':
      return stores.error ? undefined : names(stores.data?.items);
    case 'plugin':
      return plugins.error ? undefined : (plugins.data?.items.map(({ id }) => id) ?? []);
    default:
      return undefined;
  }
}

/** Offers the clusters, or what a cluster or project has. Where there is no list, the user types the name. */
export function PickerField({ values, ...field }: ValueProps & { values: Values }) {
  const scope = scopeOf(field.schema);
  const valueOf = (name?: string) => (name ? asText(values[name]) : '');
  const choices = useChoices(field.schema['x-picker'], valueOf(scope.cluster), valueOf(scope.project));
  const clusterLabels = Object.fromEntries(useClusterOptions().map(({ value, label }) => [value, label]));
  // A workflow may also accept a database that has been deleted, so these are only suggestions.
  if (field.schema['x-picker'] === 'database')
    return <ScalarField {...field} schema={{ ...field.schema, examples: choices }} />;
  // The workflow may have a default for an omitted cluster or project, which is unknown here.
  const lacksScope = Object.values(scope).some((name) => name && !valueOf(name));
  if (!choices || (lacksScope && !field.required)) return <ScalarField {...field} />;
  const schema = scope.cluster ? field.schema : { ...field.schema, 'x-labels': clusterLabels };
  const current = field.value === undefined ? [] : [field.value];
  return <ChoiceField {...field} schema={schema} choices={[...new Set([...choices, ...current])]} />;
}

interface NamesakeProps {
  schema: Schema;
  values: Values;
  onChange: (values: Values) => void;
}

/** Asks which database is meant, if several have had the name whose backup a workflow takes. A time says so itself. */
export function NamesakePicker({ schema, values, onChange }: NamesakeProps) {
  const picker = schema.properties?.until && backupPickerOf(schema);
  const scope = scopeOf(picker?.schema ?? {});
  const valueOf = (name?: string) => (name ? asText(values[name]).trim().toLowerCase() : '');
  const path = { cluster: valueOf(scope.cluster), project: valueOf(scope.project), name: valueOf(scope.database) };
  const backups = useBackupsOfName(useSettled(path).settled).data ?? [];
  const databases = findDeletedDatabases(backups, []).flatMap(({ since, isEarlier, backups: own }) => {
    const last = lastRestorable(own);
    if (!since || !last) return [];
    const earlierSince = isEarlier ? since : undefined;
    return [{ backup: last.name, newest: last.ended ?? last.created, bytes: last.storedBytes ?? 0, earlierSince }];
  });
  if (!picker || databases.length === 0 || (values.until ?? LATEST_STATE) !== LATEST_STATE) return null;
  const choose = (chosen?: string) => {
    const { backup, until } = latestStateAfter(chosen);
    onChange(withProperty(withProperty(values, picker.name, backup), 'until', until));
  };
  return (
    <NamesakeField databases={databases} value={values.until ? asText(values[picker.name]) : ''} onChange={choose} />
  );
}

interface TimeProps {
  name: string;
  label: string;
  help?: string;
  required?: boolean;
  error?: string;
  /** In UTC, or empty. */
  value: string;
  onChange: (instant: string) => void;
}

/** A date and time in the browser's time zone. */
export function TimeField({ value, onChange, help, ...field }: TimeProps) {
  const { t } = useTranslation('tickets');
  // A half-typed year does not survive the round trip through UTC.
  const [typed, setTyped] = useState(() => toLocalInput(value));
  const zone = t('new.timeZone', { zone: localZone() });
  return (
    <TextField
      {...field}
      type="datetime-local"
      help={help ? `${help} ${zone}` : zone}
      value={typed}
      onChange={(text) => {
        setTyped(text);
        onChange(toInstant(text));
      }}
    />
  );
}
