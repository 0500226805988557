import { Button } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { LinkButton } from '../shared/LinkButton';

interface Props {
  /** The name of the user or group. */
  subject: string;
  lockOutLabel: string;
  onLockOut: () => void;
}

/** What ends an access at once, and what lets a deletion pass if a revocation needs a ticket. */
export function DeletionAlternatives({ subject, lockOutLabel, onLockOut }: Props) {
  const { t } = useTranslation();
  return (
    <div className="upm-row">
      <Button variant="secondary" size="sm" onClick={onLockOut}>
        {lockOutLabel}
      </Button>
      <LinkButton variant="secondary" size="sm" to={`/users/roles?${new URLSearchParams({ q: subject })}`}>
        {t('users.showRoles')}
      </LinkButton>
    </div>
  );
}
