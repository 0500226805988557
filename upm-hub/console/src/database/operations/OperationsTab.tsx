import { Alert, Label, Spinner } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { OperationOffer } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { useDatabase, useOperations } from '../context';
import { useUrlState } from '../useUrlState';
import { ACTION_PREFIX, useOfferDenial, useOfferText } from './offers';
import { isActive, OperationHistory, OperationRun } from './OperationRuns';
import './operations.css';

const GROUPS = ['topology', 'lifecycle', 'capacity', 'engine'] as const;

export default function OperationsTab() {
  const { t } = useTranslation('database');
  const [chosen, setChosen] = useUrlState('run');
  return (
    <QueryState query={useOperations()}>
      {({ offers, items, progress }) => (
        <>
          {progress && (
            <Alert
              variant="info"
              isInline
              component="p"
              role="status"
              title={progress}
              customIcon={<Spinner size="md" aria-hidden />}
            />
          )}
          {items
            .filter((run) => isActive(run) || run.name === chosen)
            .map((run) => (
              <OperationRun
                key={run.name}
                run={run}
                chosen={run.name === chosen}
                onKeep={() => setChosen(run.name)}
                onClose={() => setChosen('')}
              />
            ))}
          {GROUPS.map((group) => ({ group, members: offers.filter((offer) => offer.group === group) }))
            .filter(({ members }) => members.length > 0)
            .map(({ group, members }) => (
              <Section key={group} title={t(`operations.group.${group}`)}>
                <ul className="upm-db-offers">
                  {members.map((offer) => (
                    <Offer key={offer.id} offer={offer} />
                  ))}
                </ul>
              </Section>
            ))}
          <OperationHistory runs={items} onChoose={setChosen} />
        </>
      )}
    </QueryState>
  );
}

function Offer({ offer }: { offer: OperationOffer }) {
  const { t } = useTranslation('database');
  const { open } = useDatabase();
  const { titleOf, descriptionOf } = useOfferText();
  const denial = useOfferDenial()(offer);
  return (
    <li>
      <div className="upm-row upm-spread">
        <ActionButton
          variant="secondary"
          size="sm"
          isDanger={offer.mayLoseData && !denial}
          disabledReason={denial}
          title={offer.id.startsWith(ACTION_PREFIX) && !denial ? offer.id.slice(ACTION_PREFIX.length) : undefined}
          onClick={() => open({ kind: 'operation', operation: offer.id })}
        >
          {titleOf(offer)}
        </ActionButton>
        {offer.mayLoseData && (
          <Label isCompact color="red">
            {t('operations.mayLoseData')}
          </Label>
        )}
      </div>
      <p className="upm-message">{descriptionOf(offer)}</p>
      {denial && <p className="upm-message upm-small upm-db-denial">{denial}</p>}
    </li>
  );
}
