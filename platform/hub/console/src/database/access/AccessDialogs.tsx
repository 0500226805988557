import { useState } from 'react';
import { useEngineTranslation } from '../terms';
import {
  changeDatabaseUser,
  createDatabase,
  createDatabaseUser,
  deleteDatabase,
  deleteDatabaseUser,
  type Database,
  type DatabaseUser,
  type Grant,
  type Provisioning,
} from '../../api';
import { useIncomplete } from '../../forms/fieldState';
import { asList, asText, asValues, kindOf, type Schema, type Values } from '../../forms/schema';
import { SchemaForm } from '../../forms/SchemaForm';
import type { ChangeOptions } from '../../shared/change';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { optional } from '../../shared/form';
import { useDatabase, useOwnEngine } from '../context';
import { ChoiceField } from '../../shared/ChoiceField';
import { useEditForm } from '../../shared/edit';

interface Props {
  provisioning: Provisioning;
  onClose: () => void;
}

/** Builds a form from the fields that the engine has, in this order. */
function formOf(required: string[], fields: Record<string, Schema | false | undefined>): Schema {
  const present = Object.entries(fields).flatMap(([name, field], order) =>
    field ? [[name, { ...field, 'x-order': order }] as const] : [],
  );
  const needsOptions = fields.options && fields.options.required?.length;
  return {
    type: 'object',
    required: needsOptions ? [...required, 'options'] : required,
    properties: Object.fromEntries(present),
  };
}

/**
 * The description lists the options, which only helps if they aren't fields of their own. The field Owner also sets an
 * option of that name.
 */
function optionsField({ options, owner }: Provisioning, title: string): Schema | undefined {
  if (!options || kindOf(options) !== 'object') return options && { ...options, title };
  const properties = Object.entries((options as Schema).properties ?? {}).filter(
    ([name]) => !owner || name !== 'owner',
  );
  return { ...options, title, description: undefined, properties: Object.fromEntries(properties) };
}

/** The options of a Database or DatabaseUser are text. */
function optionsOf(values: Values): Record<string, string> {
  return Object.fromEntries(Object.entries(asValues(values.options)).map(([name, value]) => [name, asText(value)]));
}

export function DatabaseDialog({ provisioning, onClose }: Props) {
  const { t } = useEngineTranslation();
  const { path } = useDatabase();
  const engine = useOwnEngine().data?.displayName;
  const [values, setValues] = useState<Values>({});
  const schema = formOf(['name'], {
    name: { title: t('common.name') },
    owner: provisioning.owner && { title: t('access.owner'), description: t('access.ownerHelp') },
    options: optionsField(provisioning, t('access.options')),
  });
  const body = { name: asText(values.name), owner: optional(asText(values.owner)), options: optionsOf(values) };
  return (
    <ChangeDialog
      title={t('access.createDatabase')}
      description={engine && t('access.createDatabaseHelp', { engine })}
      submitLabel={t('common.create')}
      incomplete={useIncomplete(schema, values)}
      request={(options) => createDatabase({ path, body, ...options })}
      onClose={onClose}
    >
      {(errors) => <SchemaForm schema={schema} value={values} onChange={setValues} errors={errors} />}
    </ChangeDialog>
  );
}

export function UserDialog({
  provisioning,
  user,
  databases,
  onClose,
}: Props & { user?: DatabaseUser; databases: string[] }) {
  const { t } = useEngineTranslation();
  const { path } = useDatabase();
  const {
    values,
    replace: setValues,
    edit,
  } = useEditForm(user, (saved): Values => (saved ? { grants: saved.grants, options: saved.options } : {}));
  // A manifest may spell a privilege in another way, which must not be lost by an edit.
  const privileges = [
    ...new Set([...provisioning.privileges, ...(user?.grants.flatMap((grant) => grant.privileges) ?? [])]),
  ];
  const grant = formOf(['database', 'privileges'], {
    database: { title: t('access.database'), examples: databases },
    privileges: {
      type: 'array',
      title: t('access.privileges'),
      items: provisioning.privileges.length > 0 ? { enum: privileges } : {},
    },
  });
  const schema = formOf(['name'], {
    name: !user && { title: t('common.name') },
    host: !user && provisioning.host && { title: t('access.host'), description: t('access.hostHelp') },
    grants: provisioning.grants && {
      type: 'array',
      title: t('access.grants'),
      description: t('access.grantsHelp'),
      items: grant,
    },
    options: optionsField(provisioning, t('access.options')),
  });
  const change = { grants: asList(values.grants) as Grant[], options: optionsOf(values) };
  const request = (options: ChangeOptions) =>
    user
      ? changeDatabaseUser({ path: { ...path, id: user.name }, body: change, ...options })
      : createDatabaseUser({
          path,
          body: { ...change, name: asText(values.name), host: optional(asText(values.host)) },
          ...options,
        });
  return (
    <ChangeDialog
      title={user ? t('access.editUser', { name: user.inEngine }) : t('access.createUser')}
      description={!user && t('access.passwordHelp')}
      submitLabel={t(user ? 'common.save' : 'common.create')}
      incomplete={useIncomplete(schema, values)}
      edit={user && edit}
      request={request}
      onClose={onClose}
    >
      {(errors) => <SchemaForm schema={schema} value={values} onChange={setValues} errors={errors} />}
    </ChangeDialog>
  );
}

interface RemoveProps {
  kind: 'Database' | 'DatabaseUser';
  object: Database | DatabaseUser;
  onClose: () => void;
}

export function RemoveDialog({ kind, object, onClose }: RemoveProps) {
  const { t } = useEngineTranslation();
  const { path } = useDatabase();
  // Whoever deletes a user expects its access to end. Data are only dropped by choice.
  const [choice, setChoice] = useState<'keep' | 'drop' | ''>(
    object.deleting ? 'keep' : object.dropsOnDelete || kind === 'DatabaseUser' ? 'drop' : '',
  );
  const keep = { value: 'keep' as const, label: t('access.keep'), description: t(`access.keep${kind}Help`) };
  const drop = { value: 'drop' as const, label: t('access.drop'), description: t(`access.drop${kind}Help`) };
  const remove = kind === 'Database' ? deleteDatabase : deleteDatabaseUser;
  return (
    <ChangeDialog
      title={t(object.deleting ? 'access.cancelDropOf' : `access.delete${kind}`, { name: object.inEngine })}
      submitLabel={choice === 'keep' ? t('access.keep') : t('common.delete')}
      incomplete={!choice && t('access.choose')}
      description={object.dropsOnDelete && !object.deleting && t('access.alwaysDrops')}
      danger={choice === 'drop'}
      request={({ query, headers }) =>
        remove({ path: { ...path, id: object.name }, headers, query: { ...query, drop: choice === 'drop' } })
      }
      onClose={onClose}
    >
      <ChoiceField
        name="drop"
        label={t('access.inEngine')}
        value={choice}
        onChange={setChoice}
        choices={object.deleting ? [keep] : [drop, keep]}
      />
    </ChangeDialog>
  );
}
