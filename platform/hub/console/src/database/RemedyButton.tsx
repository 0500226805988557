import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import type { StatusRemedy } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { databasePath } from '../shared/paths';
import { useDatabase, useDenial, useOperations } from './context';
import { useOfferDenial, useOfferText } from './operations/offers';

interface Props {
  /** That of a problem, a warning or a refusal. */
  remedy: Omit<StatusRemedy, 'page'> & { page?: StatusRemedy['page'] | 'events' };
  onOpen?: () => void;
}

/** Opens the operation or tab that solves a problem. */
export function RemedyButton({ remedy: { operation, page, parameters = {} }, onOpen }: Props) {
  const { t } = useTranslation('database');
  const { path, open, openClone } = useDatabase();
  const navigate = useNavigate();
  const offers = useOperations().data?.offers;
  const { titleOf } = useOfferText();
  const denialOf = useOfferDenial();
  const notOwner = useDenial('own');
  const button = (label: string, denial: string | false, onClick: () => void) => (
    <ActionButton
      variant="secondary"
      size="sm"
      disabledReason={denial}
      onClick={() => {
        onOpen?.();
        onClick();
      }}
    >
      {label}
    </ActionButton>
  );
  if (page === 'spec') return button(t('manifest.edit'), notOwner, () => open({ kind: 'spec' }));
  if (page === 'clone') return button(t('clones.refresh'), notOwner, () => openClone('refresh'));
  if (page) {
    const to = databasePath(path, page) + (parameters.unit ? `?units=${parameters.unit}` : '');
    return button(t(`remedy.${page}`), false, () => void navigate(to));
  }
  const offer = offers?.find(({ id }) => id === operation);
  return (
    offer &&
    button(`${titleOf(offer)} ${parameters.unit ?? parameters.to ?? ''}`.trim(), denialOf(offer), () =>
      open({ kind: 'operation', operation: offer.id, values: parameters }),
    )
  );
}
