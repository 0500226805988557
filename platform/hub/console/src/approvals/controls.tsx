import { Button } from '@patternfly/react-core';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import { useTranslation } from 'react-i18next';
import { CodeBlock, SameCommand } from '../shared/CommandLine';
import { CheckField, type Option } from '../shared/Field';
import { FormDialog } from '../shared/FormDialog';
import { useDeletion } from '../shared/edit';
import type { WriteHeaders } from '../shared/write';
import { upmCommand } from '../shared/shellWords';

export type Kind = 'rules' | 'workflows' | 'webhooks';

export function ListHeader({ kind, onAdd }: { kind: Kind; onAdd: () => void }) {
  const { t } = useTranslation('approvals');
  return (
    <div className="upm-row upm-spread">
      <p className="upm-subtle">{t(`${kind}.description`)}</p>
      <Button icon={<PlusIcon />} onClick={onAdd}>
        {t(`${kind}.add`)}
      </Button>
    </div>
  );
}

/** The command that saves the same from a file, and that file if the form isn't one already. */
export function ApplyCommand({ kind, file }: { kind: Kind; file?: object }) {
  const { t } = useTranslation('approvals');
  return (
    <div className="upm-stack upm-tight">
      <SameCommand command={upmCommand('ticket', kind, 'apply', '-f', 'FILE')} />
      {file && (
        <details>
          <summary>{t('file')}</summary>
          <CodeBlock text={JSON.stringify(file, null, 2)} label={t('file')} />
        </details>
      )}
    </div>
  );
}

export function RowButton({ label, isDanger, onClick }: { label: string; isDanger?: boolean; onClick: () => void }) {
  return (
    <Button variant="link" size="sm" isDanger={isDanger} onClick={onClick}>
      {label}
    </Button>
  );
}

interface DeleteProps {
  kind: Kind;
  item: { name: string; etag: string };
  remove: (options: { path: { id: string }; headers: WriteHeaders }) => Promise<{ data: unknown }>;
  onClose: () => void;
}

export function DeleteDialog({ kind, item, remove, onClose }: DeleteProps) {
  const { name } = item;
  const { t } = useTranslation('approvals');
  return (
    <FormDialog
      title={t(`${kind}.delete`, { name })}
      submitLabel={t('common.delete')}
      danger
      edit={useDeletion(item)}
      request={(headers) => remove({ path: { id: name }, headers })}
      doneMessage={t('removed', { name })}
      onClose={onClose}
    >
      <p>{t(`${kind}.deleteHelp`)}</p>
      <SameCommand command={upmCommand('ticket', kind, 'delete', name)} />
    </FormDialog>
  );
}

/** Returns why a new object can't have this name. */
export function useNameProblem(name: string, taken: string[]): { error?: string; incomplete: string | false } {
  const { t } = useTranslation('approvals');
  const error = taken.includes(name.toLowerCase()) ? t('exists', { name }) : undefined;
  return { error, incomplete: error ?? (!name && t('nameMissing')) };
}

interface ChecksProps<T extends string> {
  label: string;
  help: string;
  options: Option<T>[];
  value: T[];
  onChange: (value: T[]) => void;
}

/** Checkboxes for a list. The value keeps the order of the options. */
export function ChecksField<T extends string>({ label, help, options, value, onChange }: ChecksProps<T>) {
  const toggle = (toggled: T, checked: boolean) =>
    onChange(options.map((option) => option.value).filter((one) => (one === toggled ? checked : value.includes(one))));
  return (
    <fieldset className="upm-choices">
      <legend>{label}</legend>
      <div className="upm-checks">
        {options.map((option) => (
          <CheckField
            key={option.value}
            label={option.label}
            value={value.includes(option.value)}
            onChange={(checked) => toggle(option.value, checked)}
          />
        ))}
      </div>
      <p className="upm-subtle upm-small">{help}</p>
    </fieldset>
  );
}
