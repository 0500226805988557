import { useTranslation } from 'react-i18next';
import { changeProject, type Project } from '../api';
import { ChangeDialog } from '../shared/ChangeDialog';
import { CheckField } from '../shared/Field';
import { toMap } from '../shared/form';
import { LabelsField } from '../shared/Labels';
import { differences } from '../shared/differences';
import { useEditForm } from '../shared/edit';

const toValues = (project: Project) => ({
  protected: project.protected ?? false,
  limitEmergencies: !project.protected || (project.limitEmergencies ?? false),
  labels: Object.entries(project.labels ?? {}),
});

export function ProjectSettingsDialog({ project, onClose }: { project: Project; onClose: () => void }) {
  const { t } = useTranslation();
  const { values, bind, edit } = useEditForm(project, toValues);
  const original = toValues(edit.base);
  const body = {
    protected: values.protected === original.protected ? undefined : values.protected,
    limitEmergencies:
      values.protected && values.limitEmergencies !== original.limitEmergencies ? values.limitEmergencies : undefined,
    labels: differences(original.labels, values.labels).length === 0 ? undefined : (toMap(values.labels) ?? {}),
  };
  return (
    <ChangeDialog
      title={t('projects.settingsOf', { name: project.name })}
      submitLabel={t('common.save')}
      incomplete={Object.values(body).every((value) => value === undefined) && t('projects.unchanged')}
      edit={edit}
      request={(options) =>
        changeProject({ path: { cluster: project.cluster, project: project.name }, body, ...options })
      }
      onClose={onClose}
    >
      <CheckField {...bind('protected')} label={t('projects.protect')} help={t('projects.protectHelp')} />
      {values.protected && (
        <CheckField
          {...bind('limitEmergencies')}
          label={t('projects.limitEmergencies')}
          help={t('projects.limitEmergenciesHelp')}
        />
      )}
      <LabelsField {...bind('labels')} help={t('projects.labelsHelp')} />
    </ChangeDialog>
  );
}
