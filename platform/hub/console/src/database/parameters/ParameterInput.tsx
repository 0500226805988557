import { Button, Checkbox, FormSelect, FormSelectOption, TextArea, TextInput } from '@patternfly/react-core';
import UndoIcon from '@patternfly/react-icons/dist/esm/icons/undo-icon';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { ParameterState } from '../../api';
import { choicesOf, isOutOfBounds } from './parameterRules';

interface Props {
  parameter: ParameterState;
  /** The unsaved value, null for a return to the default, or undefined if there is no edit. */
  edit: string | null | undefined;
  onChange: (value: string | null) => void;
}

/** The input for a parameter's type. An empty one stands for the default. */
export function ParameterInput({ parameter: { name, desired, definition }, edit, onChange }: Props) {
  const { t } = useTranslation('database');
  const id = useId();
  const value = edit === undefined ? (desired ?? null) : edit;
  const text = value ?? '';
  const choices = definition && choicesOf(definition);
  const invalid = definition !== undefined && isOutOfBounds(definition, text);
  const isDisabled = definition?.impact === 'immutable';
  const common = {
    'aria-label': name,
    'aria-describedby': id,
    validated: invalid ? ('error' as const) : ('default' as const),
    isDisabled,
    value: text,
    onChange: (_: unknown, typed: string) => onChange(typed === '' ? null : typed),
  };
  const typing = { placeholder: t('form.notSet'), spellCheck: false, autoComplete: 'off' };
  const input = choices ? (
    <FormSelect {...common}>
      <FormSelectOption value="" label={t('form.notSet')} />
      {[...new Set([...choices, text])].filter(Boolean).map((choice) => (
        <FormSelectOption key={choice} value={choice} label={choice} />
      ))}
    </FormSelect>
  ) : definition?.unit === 'lines' || desired?.includes('\n') ? (
    <TextArea {...common} {...typing} rows={2} resizeOrientation="vertical" />
  ) : (
    <TextInput {...common} {...typing} />
  );
  const isSet = definition?.type === 'set';
  return (
    <div className={edit === undefined ? 'upm-db-parameter' : 'upm-db-parameter upm-db-edited'}>
      {input}
      {value !== null && !isDisabled && (
        <Button
          variant="plain"
          size="sm"
          icon={<UndoIcon />}
          aria-label={t('parameters.reset', { name })}
          title={t('parameters.reset', { name })}
          onClick={() => onChange(null)}
        />
      )}
      <p id={id} className={invalid ? 'upm-db-allowed upm-db-invalid' : 'upm-db-allowed'}>
        {definition && !choices && !isSet && t('parameters.allowed', { allowed: definition.allowed })}
      </p>
      {isSet && !isDisabled && (
        <SetMembers values={definition.values} text={value ?? definition.defaultValue} onChange={onChange} />
      )}
    </div>
  );
}

function SetMembers({ values, text, onChange }: { values: string[]; text: string; onChange: (value: string) => void }) {
  const { t } = useTranslation('database');
  const id = useId();
  const members = text
    .split(',')
    .map((member) => member.trim())
    .filter(Boolean);
  const same = (a: string, b: string) => a.toLowerCase() === b.toLowerCase();
  return (
    <details className="upm-small">
      <summary>{t('parameters.members')}</summary>
      {values.map((value, index) => (
        <Checkbox
          key={value}
          id={`${id}-${index}`}
          label={value}
          isChecked={members.some((member) => same(member, value))}
          onChange={(_, checked) =>
            onChange((checked ? [...members, value] : members.filter((member) => !same(member, value))).join(','))
          }
        />
      ))}
    </details>
  );
}
