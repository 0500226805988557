import { useTranslation } from 'react-i18next';
import type { RuleMatches } from '../api';
import { Alert } from '../shared/Alert';

/** Says which projects a rule matches now, and which of its names match nothing. */
export function Matches({
  matches: { projects, total, warnings },
  actions = [],
}: {
  matches: RuleMatches;
  actions?: string[];
}) {
  const { t } = useTranslation('approvals');
  const names = projects.join(t('common.comma')) + (total > projects.length ? ' …' : '');
  const isForPlugins = actions.length > 0 && actions.every((action) => action.startsWith('plugin'));
  return (
    <div className="upm-stack upm-tight upm-break">
      <p>
        {isForPlugins
          ? t('rules.matchesPlugins')
          : total > 0
            ? t('rules.matchesNow', { count: total, names })
            : t('rules.matchesNothing')}
      </p>
      {warnings.map((warning) => (
        <Alert key={warning} variant="warning" isInline isPlain component="p" title={warning} />
      ))}
    </div>
  );
}
