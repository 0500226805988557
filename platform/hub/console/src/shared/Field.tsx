import {
  Checkbox,
  FormGroup,
  FormHelperText,
  FormSelect,
  FormSelectOption,
  HelperText,
  HelperTextItem,
  TextArea,
  TextInput,
  type TextInputProps,
} from '@patternfly/react-core';
import { createContext, use, useId, type ReactNode } from 'react';
import type { FieldError } from '../api';
import { fieldMessages } from './problem';
import { Message } from './Message';

/** The field errors of the last request. ChangeDialog and FormDialog provide them. */
export const FieldErrors = createContext<readonly FieldError[]>([]);

interface FieldProps {
  /** The field's name in the request, or all names under which the API may report it. */
  name: string | string[];
  label: string;
  help?: ReactNode;
  required?: boolean;
  /** An error that the console found itself. */
  error?: string;
}

interface ControlProps {
  id: string;
  validated: 'error' | 'default';
  'aria-describedby'?: string;
  'aria-required'?: boolean;
}

/** Gives any control a label, a help text, and the API's errors about it. */
export function Field({
  name,
  label,
  help,
  required,
  error,
  children,
}: FieldProps & { children: (control: ControlProps) => ReactNode }) {
  const id = useId();
  const messages = error ? [error] : fieldMessages(use(FieldErrors), ...[name].flat());
  const described = messages.length > 0 || Boolean(help);
  return (
    <FormGroup label={label} fieldId={id} isRequired={required}>
      {children({
        id,
        validated: messages.length ? 'error' : 'default',
        'aria-describedby': described ? `${id}-help` : undefined,
        'aria-required': required,
      })}
      {described && (
        <FormHelperText>
          <HelperText id={`${id}-help`}>
            {messages.map((message) => (
              <HelperTextItem key={message} variant="error" className="upm-break" screenReaderText="">
                <Message text={message} />
              </HelperTextItem>
            ))}
            {help && <HelperTextItem>{help}</HelperTextItem>}
          </HelperText>
        </FormHelperText>
      )}
    </FormGroup>
  );
}

interface ValueProps<T> {
  value: T;
  onChange: (value: T) => void;
}

type TextProps = FieldProps &
  ValueProps<string> &
  Pick<TextInputProps, 'type' | 'placeholder' | 'autoComplete' | 'autoFocus' | 'inputMode' | 'list' | 'isDisabled'> & {
    /** Makes it a text area. */
    rows?: number;
  };

export function TextField({ name, label, help, required, error, value, onChange, rows, ...input }: TextProps) {
  return (
    <Field {...{ name, label, help, required, error }}>
      {(control) =>
        rows ? (
          <TextArea
            {...control}
            rows={rows}
            resizeOrientation="vertical"
            spellCheck={false}
            placeholder={input.placeholder}
            value={value}
            onChange={(_, text) => onChange(text)}
          />
        ) : (
          <TextInput
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            {...control}
            {...input}
            isRequired={required}
            value={value}
            onChange={(_, text) => onChange(text)}
          />
        )
      }
    </Field>
  );
}

export interface Option<T extends string = string> {
  value: T;
  label: string;
  disabled?: boolean;
}

export function SelectField<T extends string>({
  value,
  onChange,
  options,
  ...field
}: FieldProps & ValueProps<T> & { options: readonly (T | Option<T>)[] }) {
  return (
    <Field {...field}>
      {(control) => (
        <FormSelect {...control} value={value} onChange={(_, selected) => onChange(selected as T)}>
          {options
            .map((option): Option<T> => (typeof option === 'string' ? { value: option, label: option } : option))
            .map((option) => (
              <FormSelectOption
                key={option.value}
                value={option.value}
                label={option.label}
                isDisabled={option.disabled}
              />
            ))}
        </FormSelect>
      )}
    </Field>
  );
}

export function CheckField({
  label,
  help,
  value,
  onChange,
}: ValueProps<boolean> & { label: string; help?: ReactNode }) {
  const id = useId();
  return (
    <Checkbox id={id} label={label} description={help} isChecked={value} onChange={(_, checked) => onChange(checked)} />
  );
}
