import { FormGroup, Radio } from '@patternfly/react-core';
import { useId } from 'react';

interface Props<T> {
  label: string;
  value: T;
  onChange: (value: T) => void;
  options: { value: T; label: string; help?: string; disabled?: boolean }[];
}

export function RadioField<T extends string>({ label, value, onChange, options }: Props<T>) {
  const id = useId();
  return (
    <FormGroup role="radiogroup" label={label} fieldId={id} isStack>
      {options.map((option) => (
        <Radio
          key={option.value}
          id={`${id}-${option.value}`}
          name={id}
          label={option.label}
          description={option.help}
          isDisabled={option.disabled}
          isChecked={option.value === value}
          onChange={() => onChange(option.value)}
        />
      ))}
    </FormGroup>
  );
}
