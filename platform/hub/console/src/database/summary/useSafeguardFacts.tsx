import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../../shared/ActionButton';
import { useDatabase, useOperations } from '../context';
import { useOfferDenial } from '../operations/offers';

interface Safeguards {
  deletionProtection?: boolean;
  finalBackup?: boolean;
  disposable?: boolean;
  maintenanceWindow?: { schedule: string; duration: string; timeZone?: string };
  storagePolicy?: { growUpTo?: string };
}

/** Returns the rows of the safeguards. Each value opens the operation that changes it. */
export function useSafeguardFacts(): [string, ReactNode][] {
  const { t } = useTranslation('database');
  const { detail, open } = useDatabase();
  const offers = useOperations().data?.offers;
  const denialOf = useOfferDenial();
  const spec: Safeguards = detail.spec;
  const times = spec.maintenanceWindow;
  const guards = (['deletionProtection', 'finalBackup'] as const)
    .filter((field) => spec[field])
    .map((field) => t(`operation.deletion-protection.${field}.label`));
  const fact = (label: string, operation: string, value = ''): [string, ReactNode] => {
    const offer = offers?.find(({ id }) => id === operation);
    const text = value || t('summary.off');
    return [
      label,
      offer && (
        <ActionButton
          key={operation}
          variant="link"
          isInline
          aria-label={`${label}: ${text}`}
          disabledReason={denialOf(offer)}
          onClick={() => open({ kind: 'operation', operation })}
        >
          {text}
        </ActionButton>
      ),
    ];
  };
  return [
    fact(t('summary.protection'), 'deletion-protection', guards.join(', ')),
    fact(t('summary.disposable'), 'disposable', spec.disposable ? t('summary.isDisposable') : ''),
    fact(
      t('summary.window'),
      'maintenance-window',
      times && `${times.schedule} (${times.timeZone ?? 'UTC'}), ${times.duration}`,
    ),
    fact(
      t('summary.growth'),
      'storage-policy',
      spec.storagePolicy?.growUpTo && t('summary.upTo', { size: spec.storagePolicy.growUpTo }),
    ),
  ];
}
