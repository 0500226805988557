import { useTranslation } from 'react-i18next';
import type { FieldChange } from '../api';
import { DataTable } from './DataTable';
import { NONE } from './format';

/** A table of fields with their values before and after a change. */
export function FieldChanges({ label, changes }: { label: string; changes: FieldChange[] }) {
  const { t } = useTranslation();
  const value = (text: string) => (text ? <code className="upm-break upm-message">{text}</code> : NONE);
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
