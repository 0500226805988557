import { useTranslation } from 'react-i18next';
import type { Workflow, WorkflowStep } from '../api';
import { labelOf, type Schema } from '../forms/schema';
import chinese from './workflows.zh.json';

interface WorkflowTranslation {
  title?: string;
  description?: string;
  parameters?: Record<string, Pick<Schema, 'title' | 'description' | 'x-labels'>>;
  steps?: Record<string, string>;
}

/** By language and workflow. English has none, since the workflow files are in English. */
const TRANSLATIONS: Record<string, Record<string, WorkflowTranslation>> = { zh: chinese };

/** Has the steps that the hub inserts into every workflow, and the parameters that most of them have. */
const ANY_WORKFLOW = '*';

/** Translates the built-in workflows. Any other workflow, and any step that is new, keeps the server's words. */
export function useWorkflowText() {
  const translations = TRANSLATIONS[useTranslation().i18n.language] ?? {};
  const common = translations[ANY_WORKFLOW];
  const fieldOf = (workflow: string, name: string, field: Schema = {}): Schema => {
    const isOwnTitle = field.title !== undefined && field.title !== labelOf(name);
    const translated = translations[workflow]?.parameters?.[name] ?? (isOwnTitle ? {} : common?.parameters?.[name]);
    return { title: labelOf(name), ...field, ...translated };
  };
  return {
    titleOf: ({ name, title }: Pick<Workflow, 'name' | 'title'>) => translations[name]?.title ?? title,
    descriptionOf: ({ name, description }: Workflow) => translations[name]?.description ?? description,
    stepTitleOf: (workflow: string, { name, title }: WorkflowStep) =>
      translations[workflow]?.steps?.[name] ?? common?.steps?.[name] ?? title,
    fieldOf,
    schemaOf: (workflow: Workflow): Schema => {
      const schema: Schema = workflow.schema;
      const fields = Object.entries(schema.properties ?? {});
      return {
        ...schema,
        properties: Object.fromEntries(fields.map(([name, field]) => [name, fieldOf(workflow.name, name, field)])),
      };
    },
  };
}
