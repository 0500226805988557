import { use, useId, type ReactNode } from 'react';
import { FieldErrors } from './Field';
import { fieldMessages } from './problem';
import { Message } from './Message';

interface Props<T extends string> {
  name: string;
  label: string;
  value: T;
  onChange: (value: T) => void;
  choices: { value: T; label: string; description?: ReactNode; icon?: ReactNode }[];
  /** Puts the choices side by side. */
  tiles?: boolean;
}

/** Radio buttons as cards, for choices that need a description. */
export function ChoiceField<T extends string>({ name, label, value, onChange, choices, tiles }: Props<T>) {
  const id = useId();
  const messages = fieldMessages(use(FieldErrors), name);
  return (
    <fieldset className={`upm-choices ${tiles ? 'upm-tiles' : ''}`}>
      <legend>{label}</legend>
      {choices.map((choice, index) => (
        <label key={choice.value}>
          <input
            type="radio"
            name={id}
            checked={choice.value === value}
            onChange={() => onChange(choice.value)}
            aria-labelledby={`${id}-${index}`}
            aria-describedby={`${id}-${index}-about`}
          />
          {choice.icon}
          <span>
            <strong id={`${id}-${index}`}>{choice.label}</strong>
            <span id={`${id}-${index}-about`} className="upm-subtle upm-small">
              {choice.description}
            </span>
          </span>
        </label>
      ))}
      {messages.map((message) => (
        <p key={message} className="upm-error">
          <Message text={message} />
        </p>
      ))}
    </fieldset>
  );
}
