import { Button } from '@patternfly/react-core';
import EyeIcon from '@patternfly/react-icons/dist/esm/icons/eye-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { revealCredentials } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { CopyButton } from '../shared/CommandLine';
import { Dialog } from '../shared/Dialog';
import { Loading } from '../shared/QueryState';
import { Facts } from '../shared/Section';
import { useDatabase } from './context';
import { useWrite } from '../shared/write';

const ORDER = ['host', 'port', 'database', 'username', 'password', 'uri'];
/** Any other entry may contain the password, and is masked. */
const PLAIN = ['host', 'port', 'database', 'username', 'type', 'provider', 'ca.crt'];
const MASK = '••••••••••••';

/** Reads a connection Secret, which the hub audits. It is forgotten when the dialog closes. */
export function RevealButton({ secret, denial }: { secret: string; denial: string | false }) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const reveal = useWrite({ send: async () => (await revealCredentials({ path, body: { secret } })).data });
  return (
    <>
      <ActionButton
        variant="link"
        size="sm"
        icon={<EyeIcon />}
        aria-label={t('connection.revealOf', { secret })}
        disabledReason={denial}
        onClick={() => reveal.mutate()}
      >
        {t('connection.reveal')}
      </ActionButton>
      {!reveal.isIdle && (
        <Dialog
          title={t('connection.credentials', { secret })}
          description={t('connection.audited')}
          error={reveal.error}
          onClose={reveal.reset}
          footer={() => <Button onClick={reveal.reset}>{t('common.close')}</Button>}
        >
          {reveal.isPending && <Loading />}
          {reveal.data && <Entries entries={reveal.data.entries} />}
        </Dialog>
      )}
    </>
  );
}

function Entries({ entries }: { entries: Record<string, string> }) {
  const { t } = useTranslation('database');
  const [visible, setVisible] = useState(false);
  const rank = (name: string) => (ORDER.includes(name) ? ORDER.indexOf(name) : ORDER.length);
  const shown = (name: string, value: string) => {
    if (!visible && !PLAIN.includes(name)) return MASK;
    return value.trim().includes('\n') ? `${value.split('\n')[0]} …` : value;
  };
  return (
    <div className="upm-stack upm-db-credentials">
      <Facts
        items={Object.entries(entries)
          .sort(([a], [b]) => rank(a) - rank(b) || a.localeCompare(b))
          .map(([name, value]) => [
            name,
            <div key={name} className="upm-code">
              <code>{shown(name, value)}</code>
              <CopyButton text={value} label={name} />
            </div>,
          ])}
      />
      {Object.keys(entries).some((name) => !PLAIN.includes(name)) && (
        <div>
          <Button variant="secondary" size="sm" icon={<EyeIcon />} onClick={() => setVisible(!visible)}>
            {t(visible ? 'connection.hide' : 'connection.show')}
          </Button>
        </div>
      )}
    </div>
  );
}
