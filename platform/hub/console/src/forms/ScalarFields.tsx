import { Checkbox, FormSelect, FormSelectOption, TextInput } from '@patternfly/react-core';
import { useId, useState, type ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckField, Field } from '../shared/Field';
import { FieldGroup } from './CompositeFields';
import { useFieldProblem, type ValueProps } from './fieldState';
import { asList, asText, choicesOf, kindOf, parseNumber, type Schema } from './schema';

type Control = ComponentProps<typeof Field>['children'];

function Labelled({ field, error, children }: { field: ValueProps; error?: string; children: Control }) {
  const help = useHelp(field.schema);
  return (
    <div className={field.hideLabel ? 'upm-form-unlabelled' : undefined}>
      <Field name={[]} label={field.label} required={field.required} help={field.hideLabel ? '' : help} error={error}>
        {children}
      </Field>
    </div>
  );
}

function useHelp({ description, minimum, maximum }: Schema): string {
  const { t } = useTranslation('database');
  const bounds = [minimum !== undefined && 'from', maximum !== undefined && 'upTo'].filter(Boolean).join('-');
  return [description, bounds && t(`form.bounds.${bounds}`, { minimum, maximum })].filter(Boolean).join(' ');
}

export function ScalarField(field: ValueProps) {
  const { schema, value, onChange } = field;
  const isNumber = kindOf(schema) === 'number';
  const parse = (text: string) => (isNumber ? parseNumber(text) : text.trim());
  // What was typed is kept beside the value, so that "1." and a trailing blank survive the next key.
  const [typed, setTyped] = useState('');
  const problem = useFieldProblem(field.path);
  // The first characters of a valid value often don't match its pattern, so a new field is checked when it is left.
  const [firstAttempt, setFirstAttempt] = useState(value === undefined);
  const suggestions = useId();
  const error = firstAttempt && typed ? undefined : problem;
  return (
    <Labelled field={field} error={error}>
      {(control) => (
        <>
          <TextInput
            {...control}
            type={schema.format === 'password' ? 'password' : 'text'}
            inputMode={isNumber && (schema.minimum ?? -1) >= 0 ? 'decimal' : undefined}
            list={schema.examples && suggestions}
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            placeholder={asText(schema.default) || field.placeholder}
            value={parse(typed) === (value ?? '') ? typed : asText(value)}
            onBlur={() => setFirstAttempt(value === undefined)}
            onKeyDown={(event) => event.key === 'Enter' && setFirstAttempt(false)}
            onChange={(_, text) => {
              setTyped(text);
              onChange(parse(text) === '' ? undefined : parse(text));
            }}
          />
          {schema.examples && (
            <datalist id={suggestions}>
              {schema.examples.map((example) => (
                <option key={example} value={example} />
              ))}
            </datalist>
          )}
        </>
      )}
    </Labelled>
  );
}

export function ChoiceField({ choices: given, ...field }: ValueProps & { choices?: unknown[] }) {
  const { t } = useTranslation('database');
  const { schema, value, required, onChange } = field;
  const choices = given ?? choicesOf(schema) ?? [];
  const labelOfChoice = (choice: unknown) => schema['x-labels']?.[asText(choice)] ?? asText(choice);
  const omitted =
    schema.default === undefined ? t('form.notSet') : t('form.default', { value: labelOfChoice(schema.default) });
  return (
    <Labelled field={field} error={useFieldProblem(field.path)}>
      {(control) => (
        <FormSelect
          {...control}
          value={asText(value)}
          onChange={(_, selected) => onChange(choices.find((choice) => asText(choice) === selected))}
        >
          {(!required || !choices.includes(value)) && (
            <FormSelectOption value="" label={required ? t('form.choose') : (schema['x-labels']?.[''] ?? omitted)} />
          )}
          {choices.map((choice) => (
            <FormSelectOption key={asText(choice)} value={asText(choice)} label={labelOfChoice(choice)} />
          ))}
        </FormSelect>
      )}
    </Labelled>
  );
}

export function BooleanField(field: ValueProps) {
  const { t } = useTranslation('database');
  const { schema, label, value, required, onChange } = field;
  if (!required && schema.default === undefined) {
    // A checkbox has no third state for "omitted", and what that means is unknown here.
    const labels = { true: t('common.yes'), false: t('common.no') };
    return <ChoiceField {...field} schema={{ ...schema, 'x-labels': labels }} choices={[true, false]} />;
  }
  return (
    <CheckField
      label={label}
      help={schema.description}
      value={(value ?? schema.default) === true}
      onChange={(checked) => onChange(!required && checked === schema.default ? undefined : checked)}
    />
  );
}

export function ChoicesField(field: ValueProps) {
  const id = useId();
  const choices = field.schema.items?.enum ?? [];
  const selected = asList(field.value);
  return (
    <FieldGroup {...field}>
      <div className="upm-form-choices">
        {choices.map((choice, index) => (
          <Checkbox
            key={choice}
            id={`${id}-${index}`}
            label={choice}
            isChecked={selected.includes(choice)}
            onChange={(_, checked) =>
              field.onChange(checked ? [...selected, choice] : selected.filter((one) => one !== choice))
            }
          />
        ))}
      </div>
    </FieldGroup>
  );
}
