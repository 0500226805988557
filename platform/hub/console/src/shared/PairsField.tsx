import { Button, TextInput } from '@patternfly/react-core';
import MinusCircleIcon from '@patternfly/react-icons/dist/esm/icons/minus-circle-icon';
import PlusCircleIcon from '@patternfly/react-icons/dist/esm/icons/plus-circle-icon';
import { use, useId } from 'react';
import { useTranslation } from 'react-i18next';
import { FieldErrors } from './Field';
import type { Pair } from './form';
import { fieldMessages } from './problem';
import { Message } from './Message';

interface Props {
  name: string;
  label: string;
  help: string;
  keyLabel: string;
  valueLabel: string;
  addLabel: string;
  suggestions?: string[];
  value: Pair[];
  onChange: (pairs: Pair[]) => void;
}

/** Edits a map as rows of key and value. */
export function PairsField({
  name,
  label,
  help,
  keyLabel,
  valueLabel,
  addLabel,
  suggestions = [],
  value: pairs,
  onChange,
}: Props) {
  const { t } = useTranslation();
  const id = useId();
  const messages = fieldMessages(use(FieldErrors), name);
  return (
    <fieldset className="upm-choices">
      <legend>{label}</legend>
      <p className="upm-subtle upm-small">{help}</p>
      {pairs.map(([key, value], index) => (
        <div key={index} className="upm-pair">
          <TextInput
            aria-label={`${keyLabel} ${index + 1}`}
            placeholder={keyLabel}
            list={id}
            spellCheck={false}
            value={key}
            onChange={(_, text) => onChange(pairs.with(index, [text, value]))}
          />
          <TextInput
            aria-label={`${valueLabel} ${index + 1}`}
            placeholder={valueLabel}
            spellCheck={false}
            value={value}
            onChange={(_, text) => onChange(pairs.with(index, [key, text]))}
          />
          <Button
            variant="plain"
            icon={<MinusCircleIcon />}
            aria-label={t('common.removeRow', { row: index + 1 })}
            onClick={() => onChange(pairs.toSpliced(index, 1))}
          />
        </div>
      ))}
      <datalist id={id}>
        {suggestions.map((suggestion) => (
          <option key={suggestion} value={suggestion} />
        ))}
      </datalist>
      {messages.map((message) => (
        <p key={message} className="upm-error">
          <Message text={message} />
        </p>
      ))}
      <div>
        <Button variant="link" isInline icon={<PlusCircleIcon />} onClick={() => onChange([...pairs, ['', '']])}>
          {addLabel}
        </Button>
      </div>
    </fieldset>
  );
}
