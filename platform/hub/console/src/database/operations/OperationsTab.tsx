import { Alert, Label, Spinner } from '@patternfly/react-core';
import BanIcon from '@patternfly/react-icons/dist/esm/icons/ban-icon';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { OperationOffer } from '../../api';

import { QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { useDatabase, useOperations } from '../context';
import { RunningUpgradeNotice } from '../upgrade/notices';
import { useUrlSetting } from '../useUrlSetting';
import { useOfferDenial, useOfferText } from './offers';
import { isActive, OperationHistory, OperationRun } from './OperationRuns';
import './operations.css';
import { Message } from '../../shared/Message';

const GROUPS = ['topology', 'lifecycle', 'capacity', 'policy', 'engine'] as const;

export default function OperationsTab() {
  const { t } = useTranslation('database');
  const [chosen, setChosen] = useUrlSetting('run');
  return (
    <QueryState query={useOperations()}>
      {({ offers, items, progress }) => (
        <>
          <RunningUpgradeNotice />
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

/** A tile that opens an operation. One that is unavailable stays focusable, and says why. */
function Offer({ offer }: { offer: OperationOffer }) {
  const { t } = useTranslation('database');
  const { open } = useDatabase();
  const { titleOf, descriptionOf } = useOfferText();
  const denial = useOfferDenial()(offer);
  const id = useId();
  return (
    <li>
      <span className="upm-row upm-spread">
        <button
          type="button"
          aria-describedby={`${id}-risk ${id}-about ${id}-denial`}
          aria-disabled={Boolean(denial)}
          onClick={() => !denial && open({ kind: 'operation', operation: offer.id })}
        >
          {titleOf(offer)}
        </button>
        <span id={`${id}-risk`}>
          {offer.mayLoseData && (
            <Label isCompact color={denial ? 'grey' : 'red'}>
              {t('operations.mayLoseData')}
            </Label>
          )}
        </span>
      </span>
      <span id={`${id}-about`} className="upm-message upm-small upm-subtle">
        {descriptionOf(offer)}
      </span>
      <span id={`${id}-denial`} className="upm-message upm-small upm-db-denial">
        {denial && (
          <>
            <BanIcon /> <Message text={denial} />
          </>
        )}
      </span>
    </li>
  );
}
