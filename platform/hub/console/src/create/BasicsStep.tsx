import { Button } from '@patternfly/react-core';
import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deleteLeftoverDeclarations, type Engine } from '../api';
import { CreateProjectDialog } from '../projects/CreateProjectDialog';
import { useAccess } from '../shared/access';
import { ChangeDialog } from '../shared/ChangeDialog';
import { ChoiceField } from '../shared/ChoiceField';
import { seriesOfEdition } from '../shared/editions';
import { Monogram } from '../shared/EngineName';
import { CheckField, FieldErrors, SelectField, TextField } from '../shared/Field';
import type { Form } from '../shared/form';
import { fieldMessages } from '../shared/problem';
import { offeredEngines, qualifiedName, reusesDeclarations, selectEdition, selectEngine, type Draft } from './draft';

export interface StepProps {
  cluster: string;
  form: Form<Draft>;
  engines: Engine[];
  engine: Engine;
}

export function BasicsStep({
  cluster,
  form: { values, bind, update },
  engines,
  engine,
  projects,
  onLeftoversDeleted,
}: Omit<StepProps, 'engine'> & { engine?: Engine; projects: string[]; onLeftoversDeleted: () => void }) {
  const { t } = useTranslation();
  const { can } = useAccess(cluster);
  const [creatingProject, setCreatingProject] = useState(false);
  const [deletingLeftovers, setDeletingLeftovers] = useState(false);
  const hasLeftovers = fieldMessages(use(FieldErrors), 'reuseDeclarations').length > 0;
  const newProject = (
    <Button variant="link" isInline onClick={() => setCreatingProject(true)}>
      {t('projects.create')}
    </Button>
  );
  const seriesHelp = (engine ? seriesOfEdition(engine, values.edition) : [])
    .map(({ name, since, until }) => t('create.series', { name, since, until }))
    .join(t('common.separator'));
  return (
    <>
      <ChoiceField
        name="engine"
        label={t('common.engine')}
        tiles
        value={values.engine}
        onChange={(type) => update(selectEngine(engines.find((candidate) => candidate.type === type)!))}
        choices={offeredEngines(engines).map(({ type, displayName, series }) => ({
          value: type,
          label: displayName,
          description: series.map(({ name }) => name).join(', '),
          icon: <Monogram type={type} name={displayName} />,
        }))}
      />
      <div className="upm-fields">
        <SelectField
          {...bind('project')}
          onChange={(project) => update({ project, store: '', settings: {} })}
          label={t('common.project')}
          required
          help={can('manageProjects') && newProject}
          options={[
            { value: '', label: projects.length ? t('create.pickProject') : t('projects.none'), disabled: true },
            ...new Set([...projects, values.project].filter(Boolean)),
          ]}
        />
        <TextField {...bind('name')} label={t('common.name')} help={t('create.nameHelp')} required />
      </div>
      {(hasLeftovers || reusesDeclarations(values)) && (
        <CheckField
          label={t('create.reuse')}
          help={t('create.reuseHelp')}
          value={reusesDeclarations(values)}
          onChange={(reuse) => update({ reusedFrom: reuse ? qualifiedName(values) : '' })}
        />
      )}
      {hasLeftovers && (
        <div>
          <Button variant="secondary" isDanger onClick={() => setDeletingLeftovers(true)}>
            {t('create.deleteLeftovers')}
          </Button>
        </div>
      )}
      {engine?.editions && engine.editions.length > 0 && (
        <SelectField
          {...bind('edition')}
          onChange={(edition) => update(selectEdition(engine, edition))}
          label={t('create.edition')}
          options={[
            { value: '', label: engine.displayName },
            ...engine.editions.map(({ name, displayName }) => ({ value: name, label: displayName })),
          ]}
        />
      )}
      {engine && (
        <TextField
          {...bind('version')}
          label={t('common.version')}
          required={!engine.defaults}
          help={t('create.versionHelp', { series: seriesHelp })}
        />
      )}
      {deletingLeftovers && (
        <ChangeDialog
          title={t('create.deleteLeftovers')}
          submitLabel={t('common.delete')}
          danger
          staysOnPage
          request={(options) =>
            deleteLeftoverDeclarations({
              path: { cluster, project: values.project, name: values.name.trim().toLowerCase() },
              ...options,
            })
          }
          onDone={onLeftoversDeleted}
          onClose={() => setDeletingLeftovers(false)}
        />
      )}
      {creatingProject && (
        <CreateProjectDialog
          cluster={cluster}
          onCreated={(project) => update({ project, store: '', settings: {} })}
          onClose={() => setCreatingProject(false)}
        />
      )}
    </>
  );
}
