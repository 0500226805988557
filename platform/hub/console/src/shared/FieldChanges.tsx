import { useTranslation } from 'react-i18next';
import type { FieldChange } from '../api';
import { DataTable } from './DataTable';
import { NONE } from './format';

import { Message } from './Message';

interface Props {
  label: string;
  changes: FieldChange[];
  /** For values that the user doesn't compare with a manifest. */
  hasLocalTimes?: boolean;
}

/** A table of fields with their values before and after a change. */
export function FieldChanges({ label, changes, hasLocalTimes }: Props) {
  const { t } = useTranslation();
  const value = (text: string) =>
    text ? <code className="upm-break upm-message">{hasLocalTimes ? <Message text={text} /> : text}</code> : NONE;
  return (
    <DataTable
      label={label}
      rows={changes}
      rowKey={(field) => field.path}
      columns={[
        { title: t('change.field'), cell: (field) => value(field.path) },
        { title: t('change.before'), cell: (field) => value(field.before) },
        { title: t('change.after'), cell: (field) => value(field.after) },
      ]}
    />
  );
}
