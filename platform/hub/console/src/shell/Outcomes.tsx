import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { getChangeOutcome } from '../api';
import { unfollow, useFollowedChanges, type FollowedChange } from '../shared/followed';
import { useApi } from '../shared/queries';
import { notify } from '../shared/Toasts';

const VARIANTS = { succeeded: 'success', deferred: 'info', failed: 'danger', unknown: 'warning' } as const;
const QUICK_POLLS = 20;

function Outcome({ change: { id, summary } }: { change: FollowedChange }) {
  const { t } = useTranslation();
  const { data, error } = useApi(['outcome', id], (signal) => getChangeOutcome({ path: { id: String(id) }, signal }), {
    refetchInterval: ({ state }) => (state.dataUpdateCount < QUICK_POLLS ? 1000 : 5000),
  });
  useEffect(() => {
    // Another user has signed in.
    if (error?.status === 404) unfollow(id);
    if (!data || data.state === 'running' || !unfollow(id)) return;
    notify({
      variant: VARIANTS[data.state],
      title: t(`change.outcome.${data.state}`),
      detail: `${summary}\n${data.message}`,
      stays: data.state !== 'succeeded',
    });
  }, [data, error, id, summary, t]);
  return null;
}

/** Reports how each of the user's changes has ended, on whichever page they are by then. */
export function Outcomes() {
  return useFollowedChanges().map((change) => <Outcome key={change.id} change={change} />);
}
