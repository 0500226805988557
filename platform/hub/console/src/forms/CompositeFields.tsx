import { Button, HelperText, HelperTextItem } from '@patternfly/react-core';
import MinusCircleIcon from '@patternfly/react-icons/dist/esm/icons/minus-circle-icon';
import PlusCircleIcon from '@patternfly/react-icons/dist/esm/icons/plus-circle-icon';
import { useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { TextField } from '../shared/Field';
import { useFieldProblem, type ValueProps } from './fieldState';
import { asList, asText, asValues, initialValues, isEmpty, kindOf, mapValueSchema } from './schema';
import { childPath } from './validate';

/** Groups fields under one label. The form itself has none. */
export function FieldGroup({ framed, children, ...field }: ValueProps & { framed?: boolean; children: ReactNode }) {
  const problem = useFieldProblem(field.path);
  const { label, hideLabel, required, schema } = field;
  if (!label) return children;
  return (
    <fieldset className={framed ? 'upm-form-group upm-form-frame' : 'upm-form-group'}>
      <legend className={hideLabel ? 'pf-v6-screen-reader' : undefined}>
        {label}
        {required && !framed && <span aria-hidden="true"> *</span>}
      </legend>
      {(problem ?? schema.description) && (
        <HelperText>
          {schema.description && <HelperTextItem>{schema.description}</HelperTextItem>}
          {problem && (
            <HelperTextItem variant="error" screenReaderText="">
              {problem}
            </HelperTextItem>
          )}
        </HelperText>
      )}
      {framed ? <div className="upm-form-fields">{children}</div> : children}
    </fieldset>
  );
}

interface Row {
  id: number;
  name: string;
  value: unknown;
}

type CollectionProps = ValueProps & { renderItem: (item: ValueProps) => ReactNode };

interface RowsProps {
  field: ValueProps;
  initial: Omit<Row, 'id'>[];
  newValue?: unknown;
  onChange: (rows: Row[]) => void;
  children: (row: Row, update: (changes: Partial<Row>) => void, rows: Row[]) => ReactNode;
}

/** Rows that can be added and removed. It holds the empty ones too, which the form's value omits. */
function Rows({ field, initial, newValue, onChange, children }: RowsProps) {
  const { t } = useTranslation('database');
  const list = useRef<HTMLDivElement>(null);
  const addButton = useRef<HTMLButtonElement>(null);
  const [rows, setRows] = useState<Row[]>(() =>
    (initial.length === 0 && field.required ? [{ name: '', value: newValue }] : initial).map((row, id) => ({
      ...row,
      id,
    })),
  );
  const change = (next: Row[]) => {
    setRows(next);
    onChange(next);
  };
  const add = () => {
    flushSync(() => change([...rows, { id: (rows.at(-1)?.id ?? 0) + 1, name: '', value: newValue }]));
    list.current?.lastElementChild?.querySelector<HTMLElement>('input, select')?.focus();
  };
  const remove = (row: Row) => {
    flushSync(() => change(rows.filter((other) => other !== row)));
    addButton.current?.focus();
  };
  const label = field.label || t('form.entries');
  return (
    <FieldGroup {...field} label={label}>
      <div ref={list} className="upm-form-rows">
        {rows.map((row, index) => (
          <div key={row.id} className="upm-form-row">
            {children(row, (changes) => change(rows.with(index, { ...row, ...changes })), rows)}
            <Button
              variant="plain"
              icon={<MinusCircleIcon />}
              aria-label={t('form.remove', { label, number: index + 1 })}
              onClick={() => remove(row)}
            />
          </div>
        ))}
      </div>
      <div>
        <Button
          ref={addButton}
          variant="link"
          isInline
          icon={<PlusCircleIcon />}
          aria-label={t('form.addTo', { label })}
          isDisabled={rows.length >= (field.schema.maxItems ?? Infinity)}
          onClick={add}
        >
          {t('form.add')}
        </Button>
      </div>
    </FieldGroup>
  );
}

export function ListField({ renderItem, ...field }: CollectionProps) {
  const schema = field.schema.items ?? {};
  const filled = (rows: Row[]) => rows.filter((row) => !isEmpty(row.value));
  return (
    <Rows
      field={field}
      initial={asList(field.value).map((value) => ({ name: '', value }))}
      newValue={kindOf(schema) === 'object' ? initialValues(schema) : undefined}
      onChange={(rows) => field.onChange(filled(rows).map((row) => row.value))}
    >
      {(row, update, rows) =>
        renderItem({
          path: `${field.path}[${filled(rows).indexOf(row)}]`,
          label: `${field.label} ${rows.indexOf(row) + 1}`,
          hideLabel: true,
          schema,
          value: row.value,
          onChange: (value) => update({ value }),
        })
      }
    </Rows>
  );
}

export function MapField({ renderItem, ...field }: CollectionProps) {
  const { t } = useTranslation('database');
  const schema = mapValueSchema(field.schema);
  const nameOf = (row: Row) => row.name.trim();
  const nameProblem = (row: Row, rows: Row[]) => {
    if (!nameOf(row)) return asText(row.value) ? t('form.rule.required') : undefined;
    return rows.findLast((other) => nameOf(other) === nameOf(row)) === row ? undefined : t('form.duplicate');
  };
  return (
    <Rows
      field={field}
      initial={Object.entries(asValues(field.value)).map(([name, value]) => ({ name, value }))}
      onChange={(rows) =>
        field.onChange(Object.fromEntries(rows.filter(nameOf).map((row) => [nameOf(row), row.value ?? ''])))
      }
    >
      {(row, update, rows) => (
        <div className="upm-form-entry">
          <div className="upm-form-unlabelled">
            <TextField
              name={[]}
              label={t('form.entryName', { number: rows.indexOf(row) + 1 })}
              placeholder={t('common.name')}
              error={nameProblem(row, rows)}
              value={row.name}
              onChange={(name) => update({ name })}
            />
          </div>
          <span aria-hidden="true">=</span>
          {renderItem({
            path: childPath(field.path, nameOf(row) || '?'),
            placeholder: t('common.value'),
            label: t('form.entryValue', { number: rows.indexOf(row) + 1 }),
            hideLabel: true,
            schema,
            value: row.value,
            onChange: (value) => update({ value }),
          })}
        </div>
      )}
    </Rows>
  );
}
