import { Alert, Button, Label } from '@patternfly/react-core';
import SlidersHIcon from '@patternfly/react-icons/dist/esm/icons/sliders-h-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  changeParameters,
  listParameters,
  type ParameterList,
  type ParameterState,
  type UnitSetDetail,
} from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { DataTable } from '../../shared/DataTable';
import { TextField } from '../../shared/Field';
import { useForm } from '../../shared/form';
import { NONE } from '../../shared/format';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { Empty, QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { SearchBox } from '../../shared/Toolbar';
import { useDatabase, useDenial, useOperations } from '../context';
import { Toggle } from '../controls';
import { useOfferDenial } from '../operations/offers';
import { useUrlSetting } from '../useUrlSetting';
import { ParameterInput } from './ParameterInput';
import { isChanged, isPattern, listedParameters, withEdit, type Edits } from './parameterRules';
import './parameters.css';
import { useEdit } from '../../shared/edit';

const PAGE = 30;

export default function ParametersTab() {
  const { path } = useDatabase();
  const query = useApi(keys.unitSet(path, 'parameters'), (signal) => listParameters({ path, signal }));
  return <QueryState query={query}>{(list) => <Parameters list={list} />}</QueryState>;
}

function Parameters({ list }: { list: ParameterList }) {
  const { t } = useTranslation('database');
  const denial = useDenial('own');
  const [search, setSearch] = useUrlSetting('q');
  const [show, setShow] = useUrlSetting('show');
  const [limit, setLimit] = useState(PAGE);
  const [edits, setEdits] = useState<Edits>({});
  const { detail } = useDatabase();
  // The version that the user saw at the first edit.
  const [seen, setSeen] = useState(detail);
  const [dialog, setDialog] = useState<'add' | 'save'>();
  const close = () => setDialog(undefined);
  const edited = Object.keys(edits);
  const listed = listedParameters(list.items, search).filter(
    (one) => !show || isChanged(one) || edited.includes(one.name),
  );
  const desired = (parameter: ParameterState) =>
    denial ? (
      <Value text={parameter.desired} />
    ) : (
      <ParameterInput
        parameter={parameter}
        edit={edits[parameter.name]}
        onChange={(value) => {
          if (edited.length === 0) setSeen(detail);
          setEdits(withEdit(edits, parameter, value));
        }}
      />
    );
  return (
    <>
      <Notices parameters={list.items} />
      <Section>
        <div className="upm-db-toolbar">
          <SearchBox label={t('parameters.search')} value={search} onChange={setSearch} />
          <Toggle
            label={t('parameters.onlyChanged', { changed: list.items.filter(isChanged).length })}
            value={show !== ''}
            onChange={(on) => setShow(on ? 'changed' : '')}
          />
          {(list.open || list.items.some(isPattern)) && (
            <ActionButton
              variant="secondary"
              className="upm-db-end"
              disabledReason={denial}
              onClick={() => setDialog('add')}
            >
              {t('parameters.add')}
            </ActionButton>
          )}
        </div>
        {denial && <p className="upm-subtle upm-small">{denial}</p>}
        {listed.length === 0 ? (
          <Empty title={t(search || show ? 'noMatches' : 'parameters.none')} icon={SlidersHIcon} />
        ) : (
          <div className="upm-db-parameters">
            <DataTable
              label={t('tab.parameters')}
              rows={listed.slice(0, limit)}
              rowKey={({ name }) => name}
              columns={[
                { title: t('parameters.parameter'), cell: (parameter) => <Name parameter={parameter} /> },
                { title: t('parameters.desired'), cell: desired },
                { title: t('parameters.effective'), cell: (parameter) => <Effective parameter={parameter} /> },
                { title: t('parameters.default'), cell: ({ definition }) => <Value text={definition?.defaultValue} /> },
                {
                  title: t('parameters.applies'),
                  cell: ({ definition }) => (
                    <span className="upm-nowrap">
                      {definition ? t(`parameters.impact.${definition.impact}`) : NONE}
                    </span>
                  ),
                },
              ]}
            />
          </div>
        )}
        {listed.length > limit && (
          <Button variant="link" onClick={() => setLimit(limit + 2 * PAGE)}>
            {t('showMore', { remaining: listed.length - limit })}
          </Button>
        )}
      </Section>
      {edited.length > 0 && (
        <div className="upm-card upm-row upm-db-savebar">
          <Button onClick={() => setDialog('save')}>{t('parameters.review')}</Button>
          <Button variant="link" onClick={() => setEdits({})}>
            {t('parameters.discard')}
          </Button>
          <span role="status" className="upm-break">
            {t('parameters.unsaved', { names: edited.join(', ') })}
          </span>
        </div>
      )}
      {dialog === 'save' && <SaveDialog seen={seen} edits={edits} onDone={() => setEdits({})} onClose={close} />}
      {dialog === 'add' && <AddDialog initialName={search} onClose={close} />}
    </>
  );
}

function Notices({ parameters }: { parameters: ParameterState[] }) {
  const { t } = useTranslation('database');
  const { open } = useDatabase();
  const restart = useOperations().data?.offers.find(({ id }) => id === 'restart');
  const denialOf = useOfferDenial();
  const names = (field: 'pendingRestart' | 'drifted') =>
    parameters
      .filter((one) => one[field].length > 0)
      .map(({ name }) => name)
      .join(', ');
  const restartButton = restart && (
    <ActionButton
      variant="secondary"
      size="sm"
      disabledReason={denialOf(restart)}
      onClick={() => open({ kind: 'operation', operation: 'restart' })}
    >
      {t('parameters.restart')}
    </ActionButton>
  );
  return (
    <>
      {names('pendingRestart') && (
        <Alert
          variant="warning"
          isInline
          component="p"
          title={t('parameters.restartNeeded', { names: names('pendingRestart') })}
          actionLinks={restartButton}
        />
      )}
      {names('drifted') && (
        <Alert
          variant="warning"
          isInline
          component="p"
          title={t('parameters.driftedTitle', { names: names('drifted') })}
        >
          {t('parameters.driftedHelp')}
        </Alert>
      )}
    </>
  );
}

function Name({ parameter: { name, definition } }: { parameter: ParameterState }) {
  return (
    <>
      <code className="upm-break upm-db-strong">{name}</code>
      <p className="upm-subtle upm-small">
        {definition?.description} {definition?.unit && `(${definition.unit})`}
      </p>
    </>
  );
}

function Value({ text }: { text?: string }) {
  return text ? (
    <code className="upm-db-clamp" title={text}>
      {text}
    </code>
  ) : (
    NONE
  );
}

function Effective({ parameter }: { parameter: ParameterState }) {
  const { t } = useTranslation('database');
  const flag = (field: 'pendingRestart' | 'drifted') =>
    parameter[field].length > 0 && (
      <div className="upm-small">
        <Label isCompact color={field === 'drifted' ? 'orange' : 'yellow'}>
          {t(`parameters.${field}`)}
        </Label>
        <div className="upm-subtle">{parameter[field].join(', ')}</div>
      </div>
    );
  return (
    <>
      <Value text={parameter.effective} />
      {flag('pendingRestart')}
      {flag('drifted')}
    </>
  );
}

function SaveDialog({
  seen,
  edits,
  onDone,
  onClose,
}: {
  seen: UnitSetDetail;
  edits: Edits;
  onDone: () => void;
  onClose: () => void;
}) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  return (
    <ChangeDialog
      title={t('parameters.saveTitle', { name: path.name })}
      submitLabel={t('common.save')}
      edit={useEdit(seen)}
      request={(options) => changeParameters({ path, body: { parameters: edits }, ...options })}
      onDone={onDone}
      onClose={onClose}
    />
  );
}

function AddDialog({ initialName, onClose }: { initialName: string; onClose: () => void }) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const { values, bind } = useForm({ name: initialName, value: '' });
  const name = values.name.trim();
  return (
    <ChangeDialog
      title={t('parameters.add')}
      description={t('parameters.addHelp')}
      submitLabel={t('common.save')}
      incomplete={!name && t('nameRequired')}
      edit={useEdit(detail)}
      request={(options) => changeParameters({ path, body: { parameters: { [name]: values.value } }, ...options })}
      onClose={onClose}
    >
      <div className="upm-fields">
        <TextField {...bind('name')} label={t('common.name')} required />
        <TextField {...bind('value')} name={['parameters', 'spec.parameters']} label={t('common.value')} />
      </div>
    </ChangeDialog>
  );
}
