import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ValueProps } from '../forms/fieldState';
import { ChoiceField, ScalarField } from '../forms/ScalarFields';
import { asText, type Values } from '../forms/schema';
import { useClusterOptions } from '../shared/clusters';
import { TextField } from '../shared/Field';
import { toInstant, toLocalInput } from '../shared/localTime';
import { useBackupStores, usePlugins, useProjects } from '../shared/queries';
import { scopeOf } from './parameters';
import { useProjectDatabases } from './queries';
import { localZone } from '../shared/format';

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
