import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { deleteUnitSet, getUnitSet, patchUnitSet } from '../api';
import { asText, isEmpty } from '../forms/schema';
import { ChangeDialog } from '../shared/ChangeDialog';
import { CodeBlock } from '../shared/CommandLine';
import { Dialog } from '../shared/Dialog';
import { TextField } from '../shared/Field';
import { keys } from '../shared/keys';
import { useApi } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { useDatabase, type PageDialog } from './context';
import { OperationDialog } from './operations/OperationDialog';
import { ChoiceField } from '../shared/ChoiceField';
import { mergePatch, parseSpec } from './specPatch';
import { useDeletion, useEdit } from '../shared/edit';

interface Props {
  onClose: () => void;
}

export default function PageDialogs({ dialog, onClose }: Props & { dialog: PageDialog }) {
  switch (dialog.kind) {
    case 'operation':
      return (
        <OperationDialog key={dialog.operation} operation={dialog.operation} preset={dialog.values} onClose={onClose} />
      );
    case 'manifest':
      return <ManifestDialog onClose={onClose} />;
    case 'spec':
      return <SpecDialog onClose={onClose} />;
    case 'delete':
      return <DeleteDialog onClose={onClose} />;
  }
}

function ManifestDialog({ onClose }: Props) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const query = useApi(keys.unitSet(path, 'yaml'), (signal) =>
    getUnitSet({ path, signal, headers: { Accept: 'application/yaml' }, parseAs: 'text' }),
  );
  return (
    <Dialog
      title={`UnitSet ${path.project}/${path.name}`}
      size="large"
      onClose={onClose}
      footer={() => <Button onClick={onClose}>{t('common.close')}</Button>}
    >
      <QueryState query={query}>{(yaml) => <CodeBlock text={asText(yaml)} label="YAML" />}</QueryState>
    </Dialog>
  );
}

function SpecDialog({ onClose }: Props) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  // The patch is the difference to the spec that the user saw, so it keeps what others change meanwhile.
  const [original] = useState(detail.spec);
  const [text, setText] = useState(() => JSON.stringify(original, null, 2));
  const parsed = parseSpec(text);
  const error = 'error' in parsed ? t('manifest.invalid', parsed) : undefined;
  const spec = 'spec' in parsed ? mergePatch(original, parsed.spec) : {};
  return (
    <ChangeDialog
      title={t('manifest.editTitle', { name: path.name })}
      submitLabel={t('common.save')}
      incomplete={error ?? (isEmpty(spec) && t('manifest.unchanged'))}
      edit={useEdit(detail)}
      request={(options) => patchUnitSet({ path, body: { spec }, ...options })}
      onClose={onClose}
    >
      <div className="upm-editor">
        <TextField
          name="spec"
          label={t('manifest.spec')}
          help={t('manifest.help')}
          rows={18}
          error={error}
          value={text}
          onChange={setText}
        />
      </div>
    </ChangeDialog>
  );
}

function DeleteDialog({ onClose }: Props) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const navigate = useNavigate();
  const [volumes, setVolumes] = useState<'keep' | 'delete'>('keep');
  return (
    <ChangeDialog
      title={t('delete.title', { name: path.name })}
      description={t('delete.description')}
      submitLabel={t('common.delete')}
      danger
      edit={useDeletion(detail)}
      request={({ query, headers }) =>
        deleteUnitSet({ path, headers, query: { ...query, deleteVolumes: volumes === 'delete' } })
      }
      onDone={() => void navigate('/databases')}
      onClose={onClose}
    >
      <ChoiceField
        name="deleteVolumes"
        label={t('summary.volumes')}
        value={volumes}
        onChange={setVolumes}
        choices={[
          { value: 'keep', label: t('delete.keep'), description: t('delete.keepHelp') },
          { value: 'delete', label: t('delete.volumes'), description: t('delete.volumesHelp') },
        ]}
      />
    </ChangeDialog>
  );
}
