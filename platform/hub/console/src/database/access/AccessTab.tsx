import UsersIcon from '@patternfly/react-icons/dist/esm/icons/users-icon';
import { useState } from 'react';
import { useEngineTranslation } from '../terms';
import {
  getConnection,
  listDatabases,
  listDatabaseUsers,
  rotatePassword,
  type Database,
  type DatabaseUser,
  type Engine,
  type Provisioning,
} from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { NONE } from '../../shared/format';
import { keys } from '../../shared/keys';
import { LongTable } from '../../shared/LongTable';
import { useApi } from '../../shared/queries';
import { Empty, QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { useDatabase, useDenial, useOwnEngine } from '../context';
import { Readiness } from '../controls';
import { RevealButton } from '../RevealButton';
import { DatabaseDialog, RemoveDialog, UserDialog } from './AccessDialogs';
import { Message } from '../../shared/Message';

export default function AccessTab() {
  const { t } = useEngineTranslation();
  return (
    <QueryState
      query={useOwnEngine()}
      isEmpty={({ databases, users }) => !databases && !users}
      empty={<Empty title={t('access.unsupported')} icon={UsersIcon} />}
    >
      {(engine) => (
        <>
          {engine.databases && <Databases engine={engine} provisioning={engine.databases} />}
          {engine.users && <Users engine={engine} provisioning={engine.users} />}
        </>
      )}
    </QueryState>
  );
}

interface Props {
  engine: Engine;
  provisioning: Provisioning;
}

function useDeclaredDatabases(enabled: boolean) {
  const { path } = useDatabase();
  return useApi(keys.unitSet(path, 'databases'), (signal) => listDatabases({ path, signal }), { enabled });
}

function Databases({ provisioning }: Props) {
  const { t } = useEngineTranslation();
  const denial = useDenial('develop');
  const [creating, setCreating] = useState(false);
  const [removing, setRemoving] = useState<Database>();
  return (
    <Section
      title={t('access.databases')}
      description={t('access.databasesHelp')}
      actions={
        <ActionButton disabledReason={denial} onClick={() => setCreating(true)}>
          {t('access.createDatabase')}
        </ActionButton>
      }
    >
      <QueryState query={useDeclaredDatabases(true)} empty={<Empty title={t('access.noDatabases')} />}>
        {({ items }) => (
          <LongTable
            label={t('access.databases')}
            rows={items}
            rowKey={({ name }) => name}
            nameOf={({ inEngine }) => inEngine}
            columns={[
              {
                title: t('common.name'),
                cell: ({ inEngine }) => <strong className="upm-db-strong">{inEngine}</strong>,
              },
              { title: t('column.status'), cell: (row) => <State {...row} /> },
              provisioning.owner && { title: t('access.owner'), cell: ({ owner }) => owner ?? NONE },
              provisioning.options !== undefined && {
                title: t('access.options'),
                cell: ({ options }) => <Options options={options} />,
              },
              {
                title: t('common.actions'),
                kind: 'actions',
                cell: (row) => (
                  <ActionButton
                    variant="link"
                    size="sm"
                    aria-label={t(row.deleting ? 'access.cancelDropOf' : 'access.deleteDatabase', {
                      name: row.inEngine,
                    })}
                    disabledReason={denial}
                    onClick={() => setRemoving(row)}
                  >
                    {t(row.deleting ? 'access.cancelDrop' : 'common.delete')}
                  </ActionButton>
                ),
              },
            ]}
          />
        )}
      </QueryState>
      {creating && <DatabaseDialog provisioning={provisioning} onClose={() => setCreating(false)} />}
      {removing && <RemoveDialog kind="Database" object={removing} onClose={() => setRemoving(undefined)} />}
    </Section>
  );
}

function Users({ engine, provisioning }: Props) {
  const { t } = useEngineTranslation();
  const { path } = useDatabase();
  const denial = useDenial('develop');
  const users = useApi(keys.unitSet(path, 'database-users'), (signal) => listDatabaseUsers({ path, signal }));
  const logins = useApi(keys.unitSet(path, 'connection'), (signal) => getConnection({ path, signal })).data?.logins;
  const databases = useDeclaredDatabases(engine.databases !== undefined).data?.items ?? [];
  const [editing, setEditing] = useState<{ user?: DatabaseUser }>();
  const [removing, setRemoving] = useState<DatabaseUser>();
  const [rotating, setRotating] = useState<DatabaseUser>();
  const ownedBy = ({ ownerOf }: DatabaseUser) => databases.find(({ name }) => name === ownerOf)?.inEngine ?? ownerOf;
  const actions = (user: DatabaseUser) => {
    const locked = denial || (user.ownerOf !== undefined && t('access.ownerLocked', { database: ownedBy(user) }));
    const deleting = user.deleting && t('access.deleting');
    const login = logins?.find(({ secret }) => secret === user.connectionSecret);
    return (
      <>
        {user.connectionSecret && (
          <RevealButton
            secret={user.connectionSecret}
            denial={login?.revealable === false && t('connection.notRevealable')}
          />
        )}
        <ActionButton
          variant="link"
          size="sm"
          aria-label={t('access.rotateOf', { name: user.inEngine })}
          disabledReason={denial || deleting}
          onClick={() => setRotating(user)}
        >
          {t('access.rotate')}
        </ActionButton>
        {(provisioning.grants || provisioning.options) && (
          <ActionButton
            variant="link"
            size="sm"
            aria-label={t('access.editUser', { name: user.inEngine })}
            disabledReason={locked || deleting}
            onClick={() => setEditing({ user })}
          >
            {t('common.edit')}
          </ActionButton>
        )}
        <ActionButton
          variant="link"
          size="sm"
          aria-label={t(user.deleting ? 'access.cancelDropOf' : 'access.deleteDatabaseUser', { name: user.inEngine })}
          disabledReason={locked}
          onClick={() => setRemoving(user)}
        >
          {t(user.deleting ? 'access.cancelDrop' : 'common.delete')}
        </ActionButton>
      </>
    );
  };
  return (
    <Section
      title={t('access.users')}
      description={t('access.usersHelp')}
      actions={
        <ActionButton
          variant={engine.databases ? 'secondary' : 'primary'}
          disabledReason={denial}
          onClick={() => setEditing({})}
        >
          {t('access.createUser')}
        </ActionButton>
      }
    >
      <QueryState query={users} empty={<Empty title={t('access.noUsers')} icon={UsersIcon} />}>
        {({ items }) => (
          <LongTable
            label={t('access.users')}
            rows={items}
            rowKey={({ name }) => name}
            nameOf={({ inEngine }) => inEngine}
            columns={[
              {
                title: t('common.name'),
                cell: (user) => (
                  <>
                    <strong className="upm-db-strong">{user.inEngine}</strong>
                    {user.ownerOf && (
                      <div className="upm-subtle upm-small">{t('access.ownerOf', { database: ownedBy(user) })}</div>
                    )}
                  </>
                ),
              },
              { title: t('column.status'), cell: (user) => <State {...user} /> },
              provisioning.host && { title: t('access.host'), cell: ({ host }) => <code>{host ?? '%'}</code> },
              provisioning.grants && { title: t('access.privileges'), cell: (user) => <Grants user={user} /> },
              provisioning.options !== undefined && {
                title: t('access.options'),
                cell: ({ options }) => <Options options={options} />,
              },
              { title: t('common.actions'), kind: 'actions', cell: actions },
            ]}
          />
        )}
      </QueryState>
      {editing && (
        <UserDialog
          provisioning={provisioning}
          user={editing.user}
          databases={databases.map(({ inEngine }) => inEngine)}
          onClose={() => setEditing(undefined)}
        />
      )}
      {rotating && (
        <ChangeDialog
          title={t('access.rotateOf', { name: rotating.inEngine })}
          submitLabel={t('access.rotate')}
          request={(options) => rotatePassword({ path: { ...path, id: rotating.name }, ...options })}
          onClose={() => setRotating(undefined)}
        />
      )}
      {removing && <RemoveDialog kind="DatabaseUser" object={removing} onClose={() => setRemoving(undefined)} />}
    </Section>
  );
}

function State({ ready, message }: { ready: boolean; message: string }) {
  return (
    <>
      <Readiness ready={ready} />
      {!ready && (
        <p className="upm-small upm-message upm-db-note">
          <Message text={message} />
        </p>
      )}
    </>
  );
}

function Options({ options }: { options: Record<string, string> }) {
  const entries = Object.entries(options);
  if (entries.length === 0) return NONE;
  return entries.map(([name, value]) => (
    <div key={name} className="upm-break">
      <span className="upm-subtle">{name}:</span> {value}
    </div>
  ));
}

function Grants({ user }: { user: DatabaseUser }) {
  return (
    <Options
      options={Object.fromEntries(user.grants.map(({ database, privileges }) => [database, privileges.join(', ')]))}
    />
  );
}
