import { createContext, use, useState, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { FieldError } from '../api';
import { FieldGroup, ListField, MapField } from './CompositeFields';
import { FormProblems, type ValueProps } from './fieldState';
import './forms.css';
import { BooleanField, ChoiceField, ChoicesField, ScalarField } from './ScalarFields';
import {
  asValues,
  kindOf,
  labelOf,
  propertiesOf,
  withProperty,
  type Property,
  type Schema,
  type Values,
} from './schema';
import { childPath, isSameField, validate } from './validate';

interface Props {
  schema: Schema;
  value: Values;
  onChange: (value: Values) => void;
  /** The server's errors. Each is shown at its field. */
  errors?: readonly FieldError[];
  /** Returns a control of the caller's own for a field, or undefined for the usual one. */
  renderField?: (field: ValueProps) => ReactNode;
}

const CustomFields = createContext<Props['renderField']>(undefined);

/**
 * A form for any FormSchema. Fields that the user leaves empty are omitted from the value. Lists and maps keep their
 * empty rows to themselves, so give the form a new key when its schema changes.
 */
export function SchemaForm({ schema, value, onChange, errors = [], renderField }: Props) {
  return (
    <FormProblems value={{ errors, violations: validate(schema, value) }}>
      <CustomFields value={renderField}>
        <ValueField
          path=""
          label=""
          schema={schema}
          value={value}
          onChange={(next) => onChange(asValues(next))}
          errors={errors}
        />
      </CustomFields>
    </FormProblems>
  );
}

type FieldProps = ValueProps & { errors: readonly FieldError[] };

function ValueField({ errors, ...props }: FieldProps) {
  const custom = use(CustomFields)?.(props);
  if (custom) return custom;
  const renderItem = (item: ValueProps) => <ValueField {...item} errors={errors} />;
  switch (kindOf(props.schema)) {
    case 'object':
      return (
        <FieldGroup {...props} framed>
          <Properties {...props} errors={errors} />
        </FieldGroup>
      );
    case 'list':
      return <ListField {...props} renderItem={renderItem} />;
    case 'map':
      return <MapField {...props} renderItem={renderItem} />;
    case 'choice':
      return <ChoiceField {...props} />;
    case 'choices':
      return <ChoicesField {...props} />;
    case 'boolean':
      return <BooleanField {...props} />;
    case 'number':
    case 'text':
      return <ScalarField {...props} />;
  }
}

function Properties({ schema, path, value, onChange, errors }: FieldProps) {
  const { t } = useTranslation('database');
  const values = asValues(value);
  const properties = propertiesOf(schema);
  const advanced = properties.filter((property) => property.advanced);
  const [opened, setOpened] = useState(() => advanced.some(({ name }) => values[name] !== undefined));
  const refused = advanced.some(({ name }) => errors.some(({ field }) => isSameField(field, childPath(path, name))));
  const field = ({ name, schema: own, required }: Property) => (
    <ValueField
      key={name}
      path={childPath(path, name)}
      label={own.title ?? labelOf(name)}
      schema={own}
      required={required}
      value={values[name]}
      onChange={(next) => onChange(withProperty(values, name, next))}
      errors={errors}
    />
  );
  return (
    <>
      {properties.filter((property) => !property.advanced).map(field)}
      {advanced.length > 0 && (
        <details open={opened || refused} onToggle={(event) => setOpened(event.currentTarget.open)}>
          <summary>
            {t('form.advanced', { labels: advanced.map((one) => one.schema.title ?? labelOf(one.name)).join(', ') })}
          </summary>
          <div className="upm-form-fields">{advanced.map(field)}</div>
        </details>
      )}
    </>
  );
}
