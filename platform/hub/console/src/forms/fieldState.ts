import { createContext, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { FieldError } from '../api';
import { labelOf, type Schema, type Values } from './schema';
import { isSameField, validate, type Violation } from './validate';

export interface ValueProps {
  path: string;
  label: string;
  /** For the rows of lists and maps, whose group has the visible label. */
  hideLabel?: boolean;
  placeholder?: string;
  schema: Schema;
  required?: boolean;
  value: unknown;
  onChange: (value: unknown) => void;
}

export const FormProblems = createContext<{ errors: readonly FieldError[]; violations: Violation[] }>({
  errors: [],
  violations: [],
});

/** Returns what is wrong with a field. An empty required field isn't shown as an error; it has an asterisk. */
export function useFieldProblem(path: string): string | undefined {
  const { t } = useTranslation('database');
  const { errors, violations } = use(FormProblems);
  const violation = violations.find((one) => one.path === path && one.rule !== 'required');
  if (violation) return t(`form.rule.${violation.rule}`, { ...violation });
  return errors.find(({ field }) => isSameField(field, path))?.detail;
}

/** Returns why a form cannot be submitted yet, or false if it can. */
export function useIncomplete(schema: Schema, values: Values): string | false {
  const { t } = useTranslation('database');
  const [violation] = validate(schema, values);
  if (!violation) return false;
  const name =
    violation.path
      .replace(/\[\d+]/g, '')
      .split('.')
      .at(-1) ?? '';
  const label = schema.properties?.[violation.path]?.title ?? labelOf(name);
  return t('form.incomplete', { label, problem: t(`form.rule.${violation.rule}`, { ...violation }) });
}
