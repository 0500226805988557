import { Button, TextInput } from '@patternfly/react-core';
import DownloadIcon from '@patternfly/react-icons/dist/esm/icons/download-icon';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listAudit, verifyAudit, type AuditEntry, type AuditVerification } from '../api';
import { client } from '../api/client.gen';
import { Alert } from '../shared/Alert';
import { ClusterFilter } from '../shared/ClusterChoice';
import { useHasManyClusters } from '../shared/clusters';
import { CommandLine } from '../shared/CommandLine';
import { DataTable } from '../shared/DataTable';
import { buildFilter } from '../shared/filter';
import { localZone, NONE } from '../shared/format';
import { keys } from '../shared/keys';
import { toInstant, toLocalInput } from '../shared/localTime';
import { PageHeader } from '../shared/PageHeader';
import { useApi } from '../shared/queries';
import { Empty, ProblemAlert, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { Time } from '../shared/Time';
import { FilterSelect, Pager, SearchBox, useUrlState } from '../shared/Toolbar';
import { Guard } from '../shell/Guard';
import { AuditEntryDialog, OUTCOME_COLORS, OutcomeLabel } from './AuditEntryDialog';
import { toSearchWords } from './searchWords';
import { Message } from '../shared/Message';
import { useWrite } from '../shared/write';

function Verification({ result: { intact, message, head } }: { result: AuditVerification }) {
  const { t } = useTranslation();
  return (
    <Alert
      variant={intact ? 'success' : 'danger'}
      isInline
      component="p"
      role="status"
      title={intact ? t('audit.intact') : t('audit.broken')}
    >
      <div className="upm-stack upm-tight">
        <p className="upm-message">
          <Message text={message} />
        </p>
        {intact && head && (
          <>
            <p>{t('audit.head')}</p>
            <CommandLine command={head} label={t('audit.hash')} />
          </>
        )}
      </div>
    </Alert>
  );
}

/** Keeps what is being typed, since a half-typed year does not survive the round trip through the URL. */
function TimeFilter({ label, value, onChange }: { label: string; value: string; onChange: (instant: string) => void }) {
  const [draft, setDraft] = useState<string>();
  return (
    <label>
      {label}
      <TextInput
        type="datetime-local"
        aria-label={label}
        max="9999-12-31T23:59"
        value={draft ?? toLocalInput(value)}
        onBlur={() => setDraft(undefined)}
        onChange={(_, text) => {
          setDraft(text);
          onChange(toInstant(text));
        }}
      />
    </label>
  );
}

function AuditLog() {
  const { t, i18n } = useTranslation();
  const { get, bind, clear } = useUrlState();
  const manyClusters = useHasManyClusters();
  const [shown, setShown] = useState<AuditEntry>();
  const outcomes = Object.fromEntries(
    Object.keys(OUTCOME_COLORS).map((value) => [value, t(`audit.outcomes.${value}`)]),
  );
  const words = toSearchWords(get('q'), i18n.language, outcomes);
  const selection = {
    filter: buildFilter(words, { cluster: get('cluster'), outcome: get('outcome') }),
    zone: localZone(),
    from: get('from') || undefined,
    until: get('until') || undefined,
  };
  const query = { ...selection, cursor: get('cursor') || undefined, limit: 25 };
  const entries = useApi(keys.audit('list', query), (signal) => listAudit({ query, signal }), {
    placeholderData: keepPreviousData,
  });
  const verify = useWrite({ send: () => verifyAudit() });
  const exportLink = (format: string, label: string) => (
    <Button
      component="a"
      variant="secondary"
      icon={<DownloadIcon />}
      download
      href={client.buildUrl({ url: '/audit/export', query: { ...selection, format } })}
    >
      {label}
    </Button>
  );
  const actions = (
    <>
      {exportLink('csv', t('audit.exportCsv'))}
      {exportLink('jsonl', t('audit.exportJson'))}
      <Button isLoading={verify.isPending || undefined} onClick={() => verify.mutate()}>
        {t('audit.verify')}
      </Button>
    </>
  );
  return (
    <>
      <PageHeader title={t('nav.audit')} description={t('audit.description')} actions={actions} />
      <ProblemAlert error={verify.error} />
      {verify.data && <Verification result={verify.data.data} />}
      <Section>
        <div className="upm-toolbar" role="search">
          <SearchBox {...bind('q')} label={t('audit.search')} />
          <ClusterFilter />
          <FilterSelect
            {...bind('outcome')}
            label={t('audit.outcome')}
            all={t('audit.anyOutcome')}
            options={Object.entries(outcomes).map(([value, label]) => ({ value, label }))}
          />
          <TimeFilter {...bind('from')} label={t('audit.from')} />
          <TimeFilter {...bind('until')} label={t('audit.until')} />
          <span className="upm-subtle upm-small">{t('timesIn', { zone: localZone() })}</span>
        </div>
        <QueryState
          query={entries}
          empty={
            <Empty
              title={t('common.noMatch')}
              icon={SearchIcon}
              action={
                <Button variant="link" onClick={clear}>
                  {t('common.clearFilters')}
                </Button>
              }
            />
          }
        >
          {({ items, nextCursor }) => (
            <>
              <DataTable
                label={t('nav.audit')}
                rows={items}
                rowKey={({ sequence }) => sequence}
                columns={[
                  { title: t('audit.time'), cell: ({ time }) => <Time value={time} absolute /> },
                  { title: t('roles.kinds.user'), cell: ({ user }) => user || NONE },
                  {
                    title: t('audit.action'),
                    cell: ({ summary, action }) => (
                      <>
                        <div className="upm-break upm-wide-cell">
                          <Message text={summary} />
                        </div>
                        <div className="upm-subtle upm-small">{action}</div>
                      </>
                    ),
                  },
                  manyClusters && { title: t('common.cluster'), cell: ({ cluster }) => cluster || NONE },
                  {
                    title: t('audit.object'),
                    cell: ({ project, object }) => [project, object].filter(Boolean).join(' / ') || NONE,
                  },
                  { title: t('audit.outcome'), cell: ({ outcome }) => <OutcomeLabel outcome={outcome} /> },
                  {
                    title: t('common.actions'),
                    kind: 'actions',
                    cell: (entry) => (
                      <Button variant="link" size="sm" onClick={() => setShown(entry)}>
                        {t('audit.details')}
                      </Button>
                    ),
                  },
                ]}
              />
              <Pager nextCursor={nextCursor} />
            </>
          )}
        </QueryState>
      </Section>
      {shown && <AuditEntryDialog entry={shown} onClose={() => setShown(undefined)} />}
    </>
  );
}

export default function AuditPage() {
  const { t } = useTranslation();
  return (
    <Guard title={t('nav.audit')} permission="readAudit">
      <AuditLog />
    </Guard>
  );
}
