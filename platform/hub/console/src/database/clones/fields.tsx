import { Button } from '@patternfly/react-core';
import UploadIcon from '@patternfly/react-icons/dist/esm/icons/upload-icon';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listBackups } from '../../api';
import { ChoiceField } from '../../shared/ChoiceField';
import { CheckField, TextField } from '../../shared/Field';
import { keys, type UnitSetRef } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { NO_BACKUPS, usePointInTime } from '../backups/usePointInTime';
import { MAX_SCRIPT_LENGTH, readScript } from './clones';

/** Lets a form choose the time of a clone's data. It has no fields if the source archives no logs. */
export function useDataTime(
  source: UnitSetRef,
  { enabled = true, proposed }: { enabled?: boolean; proposed?: Date } = {},
) {
  const { t } = useTranslation('database');
  const list =
    useApi(
      keys.unitSet(source, 'restorable-range'),
      (signal) => listBackups({ path: source, query: { limit: 1 }, signal }),
      { enabled },
    ).data ?? NO_BACKUPS;
  const [choice, setChoice] = useState<'now' | 'past'>(proposed ? 'past' : 'now');
  const time = usePointInTime(list, proposed);
  const isPast = choice === 'past';
  const fields = (list.pointInTime || isPast) && (
    <>
      <ChoiceField
        name="time"
        label={t('clones.dataAsOf')}
        value={choice}
        onChange={setChoice}
        choices={[
          { value: 'now', label: t('clones.now'), description: t('clones.nowHelp') },
          { value: 'past', label: t('restore.time'), description: t('clones.pastHelp') },
        ]}
        tiles
      />
      {isPast && time.fields}
    </>
  );
  return { until: isPast ? time.until : undefined, error: isPast && time.error, fields };
}

/** Lets a form take a masking script, typed or from a file. Once it is asked for, the form needs one. */
export function useScript(label: string, help: string) {
  const { t } = useTranslation('database');
  const [wanted, setWanted] = useState(false);
  const [text, setText] = useState('');
  const [fileError, setFileError] = useState<string>();
  const picker = useRef<HTMLInputElement>(null);
  const errorKey = fileError ?? (text.length > MAX_SCRIPT_LENGTH ? 'clones.scriptTooLong' : undefined);
  const error = errorKey && t(errorKey, { limit: MAX_SCRIPT_LENGTH });

  function change(script: string) {
    setText(script);
    setFileError(undefined);
  }

  async function load(input: HTMLInputElement) {
    const file = input.files?.[0];
    // The same file can be chosen again after it was edited.
    input.value = '';
    if (!file) return;
    const read = await readScript(file);
    if ('script' in read) change(read.script);
    else setFileError(read.error);
  }

  const fields = (
    <>
      <CheckField label={label} help={help} value={wanted} onChange={setWanted} />
      {wanted && (
        <div className="upm-editor upm-stack upm-tight">
          <TextField
            name="mask"
            label={t('clones.script')}
            help={t('clones.scriptHelp')}
            placeholder="UPDATE customers SET phone = NULL;"
            required
            rows={6}
            error={error}
            value={text}
            onChange={change}
          />
          <div>
            <Button variant="link" isInline icon={<UploadIcon />} onClick={() => picker.current?.click()}>
              {t('clones.fromFile')}
            </Button>
            <input ref={picker} type="file" hidden onChange={({ target }) => void load(target)} />
          </div>
        </div>
      )}
    </>
  );
  return {
    mask: wanted ? text : undefined,
    error: wanted && (error ?? (!text.trim() && t('clones.scriptMissing'))),
    fields,
  };
}
