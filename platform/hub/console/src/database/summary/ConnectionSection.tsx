import { Label } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { getConnection, type ServiceStatus } from '../../api';
import { CommandLine } from '../../shared/CommandLine';
import { keys } from '../../shared/keys';
import { LongTable } from '../../shared/LongTable';
import { useApi } from '../../shared/queries';
import { QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { useDatabase } from '../context';
import { RevealButton } from '../RevealButton';
import { sharedServices } from './layout';

export function ConnectionSection() {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const query = useApi(keys.unitSet(path, 'connection'), (signal) => getConnection({ path, signal }));
  const tls = query.data && (
    <Label isCompact color={query.data.tls ? 'green' : 'grey'}>
      {t(query.data.tls ? 'connection.tls' : 'connection.noTls')}
    </Label>
  );
  return (
    <Section title={t('connection.title')} actions={tls}>
      <QueryState query={query}>
        {({ endpoints, settings = {}, logins, command }) => (
          <>
            <Endpoints endpoints={endpoints} />
            {Object.entries(settings).map(([name, value]) => (
              <ClientSetting key={name} name={name} value={value} />
            ))}
            {logins.length > 0 && (
              <LongTable
                label={t('connection.logins')}
                rows={logins}
                rowKey={(login) => login.secret}
                nameOf={(login) => login.user ?? login.secret}
                columns={[
                  {
                    title: t('connection.login'),
                    cell: (login) =>
                      login.user ?? t(login.administrator ? 'connection.administrator' : 'connection.application'),
                  },
                  { title: 'Secret', cell: (login) => <span className="upm-break">{login.secret}</span> },
                  {
                    title: t('common.actions'),
                    kind: 'actions',
                    cell: (login) => (
                      <RevealButton secret={login.secret} denial={!login.revealable && t('connection.notRevealable')} />
                    ),
                  },
                ]}
              />
            )}
            {command && (
              <div className="upm-stack upm-tight">
                <span className="upm-subtle upm-small">{t('connection.shell')}</span>
                <CommandLine command={command} />
              </div>
            )}
          </>
        )}
      </QueryState>
    </Section>
  );
}

/** A setting that has no translation keeps the plugin's name. */
function ClientSetting({ name, value }: { name: string; value: string }) {
  const { t } = useTranslation('database');
  const label = t(`connection.setting.${name}`, { defaultValue: name });
  return (
    <div className="upm-db-endpoint">
      <strong className="upm-small upm-break">{label}</strong>
      <CommandLine command={value} label={label} />
    </div>
  );
}

function Endpoints({ endpoints }: { endpoints: ServiceStatus[] }) {
  const { t } = useTranslation('database');
  const main = sharedServices(endpoints);
  const others = endpoints.filter((service) => !main.includes(service));
  if (endpoints.length === 0) return <p className="upm-subtle">{t('connection.none')}</p>;
  const list = (services: ServiceStatus[]) =>
    services.map((service) => <Endpoint key={service.name} service={service} />);
  return (
    <>
      {list(main)}
      {others.length > 0 && (
        <details>
          <summary>{t('connection.further', { count: others.length })}</summary>
          <div className="upm-stack">{list(others)}</div>
        </details>
      )}
    </>
  );
}

function Endpoint({ service }: { service: ServiceStatus }) {
  const { t } = useTranslation('database');
  // The node port and the external address follow the address inside the cluster.
  const [address = '', ...outside] = service.dnsAddress.split(', ');
  const purpose = /-(readwrite|readonly)$/.exec(service.name)?.[1];
  return (
    <div className="upm-db-endpoint">
      <div className="upm-row upm-small">
        <strong className="upm-break">{purpose ? t(`connection.${purpose}`) : service.name}</strong>
        <span className="upm-subtle upm-break">
          {[service.type, ...outside].join(', ')} →{' '}
          {service.endpoints.length > 3
            ? t('summary.endpointCount', { count: service.endpoints.length })
            : service.endpoints.join(', ') || t('summary.noEndpoints')}
        </span>
      </div>
      <CommandLine command={address} label={service.name} />
    </div>
  );
}
