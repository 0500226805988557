import CheckDoubleIcon from '@patternfly/react-icons/dist/esm/icons/check-double-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deleteApprovalRule, listApprovalRules, type ApprovalRule } from '../api';
import { useApproversText } from '../shared/ApprovalFields';
import { DataTable } from '../shared/DataTable';
import { keys } from '../shared/keys';
import { labelTexts } from '../shared/Labels';
import { useApi } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { useWindowText } from '../shared/timeWindow';
import { DeleteDialog, ListHeader, RowButton } from './controls';
import { RuleDialog } from './RuleDialog';
import { Matches } from './Matches';

const lines = (texts: (string | false | undefined)[]) =>
  texts.filter(Boolean).map((text, index) => (
    <div key={index} className="upm-break upm-wide-cell">
      {text}
    </div>
  ));

function Conditions({ rule }: { rule: ApprovalRule }) {
  const { t } = useTranslation('approvals');
  const windowText = useWindowText();
  const list = (label: string, values: string[] = []) =>
    values.length > 0 && t('rules.condition', { label, values: values.join(t('common.comma')) });
  const conditions = lines([
    list(t('nav.clusters'), rule.clusters),
    list(t('rules.clusterLabels'), labelTexts(rule.clusterLabels)),
    list(t('nav.projects'), rule.projects),
    list(t('rules.projectLabels'), labelTexts(rule.projectLabels)),
    list(t('rules.actions'), rule.actions),
    list(
      t('rules.risks'),
      rule.risks?.map((kind) => t(`risk.${kind}`)),
    ),
    rule.mayLoseData && t('rules.mayLoseData'),
    rule.replacesPods && t('rules.replacesPods'),
    rule.during && t('rules.requestedDuring', { window: windowText(rule.during) }),
  ]);
  return conditions.length > 0 ? conditions : t('rules.everyChange');
}

export function Rules() {
  const { t } = useTranslation('approvals');
  const approversText = useApproversText();
  const windowText = useWindowText();
  const rules = useApi(keys.approvals('rules'), (signal) => listApprovalRules({ signal }));
  const [editing, setEditing] = useState<{ rule?: ApprovalRule }>();
  const [deleting, setDeleting] = useState<ApprovalRule>();
  const needs = (rule: ApprovalRule) =>
    lines([
      approversText(rule),
      rule.window && t('approval.window', { window: windowText(rule.window) }),
      rule.allowEmergency === false && t('rules.noEmergency'),
    ]);
  return (
    <Section>
      <ListHeader kind="rules" onAdd={() => setEditing({})} />
      <QueryState
        query={rules}
        empty={
          <Empty title={t('rules.none')} icon={CheckDoubleIcon}>
            {t('rules.noneHelp')}
          </Empty>
        }
      >
        {({ items }) => (
          <DataTable
            label={t('rules.title')}
            rows={items}
            rowKey={({ name }) => name}
            columns={[
              {
                title: t('common.name'),
                cell: ({ name, description }) => (
                  <>
                    <strong className="upm-nowrap">{name}</strong>
                    <div className="upm-subtle upm-small upm-break">{description}</div>
                  </>
                ),
              },
              { title: t('rules.matches'), cell: (rule) => <Conditions rule={rule} /> },
              {
                title: t('rules.now'),
                cell: ({ matches, actions }) => <Matches matches={matches} actions={actions} />,
              },
              { title: t('rules.needs'), cell: needs },
              {
                title: t('common.actions'),
                kind: 'actions',
                cell: (rule) => (
                  <>
                    <RowButton label={t('common.edit')} onClick={() => setEditing({ rule })} />
                    <RowButton label={t('common.delete')} isDanger onClick={() => setDeleting(rule)} />
                  </>
                ),
              },
            ]}
          />
        )}
      </QueryState>
      {editing && (
        <RuleDialog
          rule={editing.rule}
          taken={rules.data?.items.map(({ name }) => name) ?? []}
          onClose={() => setEditing(undefined)}
        />
      )}
      {deleting && (
        <DeleteDialog kind="rules" item={deleting} remove={deleteApprovalRule} onClose={() => setDeleting(undefined)} />
      )}
    </Section>
  );
}
