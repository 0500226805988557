import { useTranslation } from 'react-i18next';
import { listUnitSets, type RequiredSetting } from '../api';
import { SelectField, TextField } from '../shared/Field';
import { buildFilter } from '../shared/filter';
import { keys } from '../shared/keys';
import { useModeName } from '../shared/modes';
import { useApi } from '../shared/queries';
import { ProblemAlert } from '../shared/QueryState';
import type { StepProps } from './BasicsStep';

const MAX_CHOICES = 500;

/** Asks for a setting that the mode requires: a text, or one of the project's databases. */
export function SettingField({
  setting,
  cluster,
  form: { values, update },
  engines,
}: StepProps & { setting: RequiredSetting }) {
  const { t } = useTranslation();
  const modeName = useModeName();
  const { variable, description, relatedEngine, relatedModes } = setting;
  const query = {
    filter: buildFilter('', { cluster, project: values.project, engine: relatedEngine }),
    sort: 'name',
    limit: MAX_CHOICES,
  };
  const sets = useApi(keys.fleet('related', query), (signal) => listUnitSets({ query, signal }), {
    enabled: relatedEngine !== '',
  });
  const field = {
    name: `settings.${variable}`,
    required: true,
    help: description,
    value: values.settings[variable] ?? '',
    onChange: (value: string) => update({ settings: { ...values.settings, [variable]: value } }),
  };
  if (!relatedEngine) return <TextField {...field} label={variable} />;

  const related = engines.find(({ type }) => type === relatedEngine);
  const engine = related?.displayName ?? relatedEngine;
  // A set without a topology has its engine's first mode.
  const choices = (sets.data?.items ?? [])
    .filter(({ mode }) => relatedModes.length === 0 || relatedModes.includes(mode || (related?.modes[0]?.name ?? '')))
    .map(({ name, version }) => ({ value: name, label: `${name} (${version})` }));
  const modes = relatedModes.map((mode) => modeName(mode)).join(t('common.comma'));
  const none = t(modes ? 'create.noRelatedInModes' : 'create.noRelated', { engine, project: values.project, modes });
  return (
    <>
      <ProblemAlert error={sets.error} />
      <SelectField
        {...field}
        label={t('create.related', { engine })}
        error={sets.data && choices.length === 0 ? none : undefined}
        options={[{ value: '', label: t('create.pickRelated'), disabled: true }, ...choices]}
      />
    </>
  );
}
