import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { saveApprovalRule, type ApprovalRule, type TimeWindow } from '../api';
import { Alert } from '../shared/Alert';
import { CheckField, SelectField, TextField } from '../shared/Field';
import { optional } from '../shared/form';
import { FormDialog } from '../shared/FormDialog';
import { LabelsField } from '../shared/Labels';
import { RISK_KINDS } from '../shared/risks';
import { weekdayName, WEEKDAYS } from '../shared/timeWindow';
import { useGroups } from '../users/queries';
import { ApplyCommand, ChecksField, useNameProblem } from './controls';
import { toDraft, toSpec } from './ruleDraft';
import { localZone } from '../shared/format';
import { keepPreviousData } from '@tanstack/react-query';
import { useEditForm } from '../shared/edit';
import { useApi } from '../shared/queries';
import { notify } from '../shared/Toasts';
import { useSettled } from '../shared/useSettled';
import { Matches } from './Matches';

const APPROVAL_COUNTS = Array.from({ length: 11 }, (_, count) => String(count));

function Suggestions({ id, values }: { id: string; values: string[] }) {
  return (
    <datalist id={id}>
      {values.map((value) => (
        <option key={value} value={value} />
      ))}
    </datalist>
  );
}

interface WindowProps {
  name: string;
  label: string;
  help: string;
  value?: TimeWindow;
  onChange: (window?: TimeWindow) => void;
}

/** An optional time of the week. */
function WindowField({ name, label, help, value, onChange }: WindowProps) {
  const { t, i18n } = useTranslation('approvals');
  const zones = useId();
  const initial = { from: '22:00', to: '04:00', timeZone: localZone() };
  return (
    <>
      <CheckField
        label={label}
        help={help}
        value={Boolean(value)}
        onChange={(on) => onChange(on ? initial : undefined)}
      />
      {value && (
        <div className="upm-stack" role="group" aria-label={label}>
          <ChecksField
            label={t('window.days')}
            help={t('window.daysHelp')}
            options={WEEKDAYS.map((day) => ({ value: day, label: weekdayName(day, i18n.language) }))}
            value={value.days ?? []}
            onChange={(days) => onChange({ ...value, days: days.length > 0 ? days : undefined })}
          />
          <div className="upm-fields">
            <TextField
              name={`${name}.from`}
              label={t('window.from')}
              placeholder="22:00"
              required
              value={value.from}
              onChange={(from) => onChange({ ...value, from })}
            />
            <TextField
              name={`${name}.to`}
              label={t('window.to')}
              placeholder="04:00"
              help={t('window.toHelp')}
              required
              value={value.to}
              onChange={(to) => onChange({ ...value, to })}
            />
            <TextField
              name={`${name}.timeZone`}
              label={t('create.timeZone')}
              placeholder="UTC"
              list={zones}
              value={value.timeZone ?? ''}
              onChange={(zone) => onChange({ ...value, timeZone: optional(zone) })}
            />
          </div>
          <Suggestions id={zones} values={Intl.supportedValuesOf('timeZone')} />
        </div>
      )}
    </>
  );
}

export function RuleDialog({ rule, taken, onClose }: { rule?: ApprovalRule; taken: string[]; onClose: () => void }) {
  const { t } = useTranslation('approvals');
  const groupList = useId();
  const groups = useGroups().data?.items ?? [];
  const { values, bind, update, edit } = useEditForm(rule, toDraft, ['clusters', 'projects', 'actions']);
  const name = values.name.trim();
  const { error, incomplete } = useNameProblem(name, rule ? [] : taken);
  // The name doesn't affect what a rule matches, and may still be missing.
  const { settled } = useSettled(toSpec(values));
  const preview = useApi(
    ['dry-run', settled],
    (signal) => saveApprovalRule({ path: { id: 'preview' }, body: settled, query: { dryRun: true }, signal }),
    { placeholderData: keepPreviousData, gcTime: 0 },
  );
  return (
    <FormDialog
      title={rule ? t('rules.edit', { name }) : t('rules.add')}
      size="large"
      submitLabel={t('common.save')}
      incomplete={incomplete}
      edit={edit}
      request={(headers) => saveApprovalRule({ path: { id: name }, body: toSpec(values), headers })}
      doneMessage={t('saved', { name })}
      onDone={({ matches: { warnings } }) =>
        warnings.length > 0 &&
        notify({
          variant: 'warning',
          title: t('rules.hasWarnings', { name }),
          detail: warnings.join('\n'),
          stays: true,
        })
      }
      onClose={onClose}
    >
      <div className="upm-fields">
        {!rule && <TextField {...bind('name')} name={['name', 'id']} label={t('common.name')} error={error} required />}
        <TextField {...bind('description')} label={t('rules.about')} />
      </div>
      <fieldset className="upm-rule-part">
        <legend>{t('rules.matches')}</legend>
        <p className="upm-subtle">{t('rules.matchesHelp')}</p>
        <div className="upm-fields">
          <TextField {...bind('clusters')} label={t('nav.clusters')} help={t('rules.namesHelp')} />
          <TextField {...bind('projects')} label={t('nav.projects')} help={t('rules.namesHelp')} />
          <TextField {...bind('actions')} label={t('rules.actions')} help={t('rules.actionsHelp')} />
        </div>
        <div className="upm-grid">
          <LabelsField {...bind('clusterLabels')} label={t('rules.clusterLabels')} help={t('rules.labelsHelp')} />
          <LabelsField {...bind('projectLabels')} label={t('rules.projectLabels')} help={t('rules.labelsHelp')} />
        </div>
        <div className="upm-checks">
          <ChecksField
            {...bind('risks')}
            label={t('rules.risks')}
            help={t('rules.risksHelp')}
            options={RISK_KINDS.map((value) => ({ value, label: t(`risk.${value}`) }))}
          />
          <CheckField {...bind('mayLoseData')} label={t('rules.mayLoseData')} />
          <CheckField {...bind('replacesPods')} label={t('rules.replacesPods')} />
        </div>
        <WindowField {...bind('during')} label={t('rules.during')} help={t('rules.duringHelp')} />
      </fieldset>
      <fieldset className="upm-rule-part">
        <legend>{t('rules.needs')}</legend>
        <div className="upm-fields">
          <SelectField
            name="approvals"
            label={t('rules.approvals')}
            help={t('rules.approvalsHelp')}
            options={APPROVAL_COUNTS}
            value={String(values.approvals)}
            onChange={(count) => update({ approvals: Number(count) })}
          />
          <TextField {...bind('group')} label={t('rules.group')} help={t('rules.groupHelp')} list={groupList} />
        </div>
        <Suggestions id={groupList} values={groups.map((group) => group.name)} />
        <WindowField {...bind('window')} label={t('rules.window')} help={t('rules.windowHelp')} />
        <CheckField {...bind('allowEmergency')} label={t('rules.allowEmergency')} help={t('approval.emergencyHelp')} />
      </fieldset>
      <div role="status">
        {preview.error ? (
          <Alert variant="warning" isInline isPlain component="p" title={preview.error.message} />
        ) : (
          preview.data && <Matches matches={preview.data.matches} actions={preview.data.actions} />
        )}
      </div>
      <ApplyCommand kind="rules" file={{ name, ...toSpec(values) }} />
    </FormDialog>
  );
}
