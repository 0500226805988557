import { useTranslation } from 'react-i18next';
import { useLoad } from '../../shared/load';
import { Section } from '../../shared/Section';
import { UsageMeter } from '../../shared/UsageMeter';
import { useDatabase } from '../context';

export function LoadSection() {
  const { t } = useTranslation();
  const { row } = useDatabase().detail;
  const load = useLoad([row])(row);
  if (!load) return null;
  return (
    <Section title={t('load.title')} description={load.message}>
      <dl className="upm-db-load">
        {(['cpu', 'memory', 'connections', 'storage'] as const)
          .filter((resource) => resource !== 'storage' || row.storageSize)
          .map((resource) => (
            <div key={resource}>
              <dt className="upm-subtle">{t(`load.${resource}`)}</dt>
              <dd>
                <UsageMeter {...{ load, resource }} detailed />
              </dd>
            </div>
          ))}
      </dl>
    </Section>
  );
}
