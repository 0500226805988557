import { Button } from '@patternfly/react-core';
import { useModeName } from '../shared/modes';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NewUnitSet } from '../api';
import { Alert } from '../shared/Alert';
import { BackupStoreDialog } from '../shared/BackupStoreDialog';
import { ChoiceField } from '../shared/ChoiceField';
import { useHasManyClusters } from '../shared/clusters';
import { CheckField, SelectField, TextField } from '../shared/Field';
import { PairsField } from '../shared/PairsField';
import { findEdition } from '../shared/editions';
import { useBackupStores, useEngine, useStorageClasses } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { Facts } from '../shared/Section';
import { bypassesAgent, canWriteTo } from '../shared/stores';
import type { StepProps } from './BasicsStep';
import {
  canVerify,
  findBackupAction,
  findMode,
  hasLogBackups,
  parseSpec,
  parseUnits,
  requiredSettings,
  selectMode,
} from './draft';
import { localZone } from '../shared/format';
import { SettingField } from './SettingField';

export function SizeStep(props: StepProps) {
  const { cluster, engine } = props;
  const { values, bind, update } = props.form;
  const { t } = useTranslation();
  const modeName = useModeName();
  const classes = useStorageClasses(cluster).data?.items ?? [];
  const defaultClass = classes.find(({ isDefault }) => isDefault)?.name;
  const units = parseUnits(values.units);
  return (
    <>
      <div className="upm-fields">
        <TextField
          {...bind('units')}
          label={t('create.units')}
          inputMode="numeric"
          required
          help={t('create.unitsHelp')}
          error={units === undefined ? t('create.unitsInvalid', { value: values.units }) : undefined}
        />
        <TextField {...bind('storageSize')} label={t('create.storageSize')} help={t('create.storageHelp')} />
        <TextField {...bind('cpu')} label="CPU" help={t('create.cpuHelp')} />
        <TextField
          {...bind('memory')}
          label={t('common.memory')}
          help={
            engine.minimumMemory ? t('create.memoryMinimum', { minimum: engine.minimumMemory }) : t('create.memoryHelp')
          }
        />
      </div>
      {engine.modes.length > 0 && (
        <ChoiceField
          name="mode"
          label={t('create.mode')}
          value={findMode(engine, values)?.name ?? ''}
          onChange={(name) =>
            update(
              selectMode(
                engine.modes.find((mode) => mode.name === name)!,
                values,
              ),
            )
          }
          choices={engine.modes.map(({ name, description, minimumUnits }) => ({
            value: name,
            label: modeName(name),
            description:
              minimumUnits > 1 ? `${description} ${t('create.minimumUnits', { minimum: minimumUnits })}` : description,
          }))}
        />
      )}
      {requiredSettings(engine, values).map((setting) => (
        <SettingField key={setting.variable} setting={setting} {...props} />
      ))}
      <SelectField
        {...bind('storageClass')}
        label={t('nodes.storageClass')}
        options={[
          {
            value: '',
            label: defaultClass ? t('create.defaultClassNamed', { name: defaultClass }) : t('create.defaultClass'),
          },
          ...classes.map(({ name }) => name),
        ]}
      />
    </>
  );
}

export function PlacementStep({ form: { bind } }: StepProps) {
  const { t } = useTranslation();
  return (
    <>
      <ChoiceField
        {...bind('antiAffinity')}
        label={t('create.antiAffinity')}
        choices={(['soft', 'hard'] as const).map((value) => ({
          value,
          label: t(`create.spread.${value}`),
          description: t(`create.spread.${value}Help`),
        }))}
      />
      <PairsField
        {...bind('nodeSelector')}
        label={t('create.nodeSelector')}
        help={t('create.nodeSelectorHelp')}
        keyLabel={t('create.label')}
        valueLabel={t('common.value')}
        addLabel={t('create.addLabel')}
        suggestions={['topology.kubernetes.io/zone', 'kubernetes.io/hostname', 'node.kubernetes.io/instance-type']}
      />
      <ChoiceField
        {...bind('serviceType')}
        label={t('create.serviceType')}
        choices={(['ClusterIP', 'NodePort', 'LoadBalancer'] as const).map((value) => ({
          value,
          label: value,
          description: t(`create.service.${value}`),
        }))}
      />
    </>
  );
}

export function BackupStep({ cluster, form: { values, bind, update }, engine }: StepProps) {
  const { t } = useTranslation();
  const stores = useBackupStores(cluster, values.project);
  const [creatingStore, setCreatingStore] = useState(false);
  const mode = findMode(engine, values);
  if (!mode?.backupAction) {
    return (
      <Alert
        variant="info"
        isInline
        component="p"
        title={t('create.noScheduledBackups', { engine: engine.displayName })}
      />
    );
  }
  const open = () => setCreatingStore(true);
  const action = findBackupAction(engine, values);
  const noStore = (
    <Alert
      variant="warning"
      isInline
      component="p"
      title={t(stores.data?.items.length ? 'store.noneUsable' : 'create.noStore', { project: values.project })}
      actionLinks={
        <Button variant="secondary" onClick={open}>
          {t('store.create')}
        </Button>
      }
    >
      {bypassesAgent(action) && `${t('store.needsPlain')} `}
      {t('create.noStoreHelp')}
    </Alert>
  );
  return (
    <>
      <QueryState query={stores} empty={noStore}>
        {({ items }) =>
          !values.store ? (
            noStore
          ) : (
            <>
              <CheckField {...bind('backup')} label={t('create.backup')} help={t('create.backupHelp')} />
              {values.backup && (
                <>
                  <div className="upm-fields">
                    <SelectField
                      {...bind('store')}
                      name="backup.store"
                      label={t('create.store')}
                      options={items
                        .filter((store) => canWriteTo(store, action))
                        .map(({ name, bucket }) => ({ value: name, label: `${name} (${bucket})` }))}
                      help={
                        <Button variant="link" isInline onClick={open}>
                          {t('store.create')}
                        </Button>
                      }
                    />
                    <TextField
                      {...bind('keepFor')}
                      name="backup.keepFor"
                      label={t('create.keepFor')}
                      help={t('create.keepForHelp')}
                    />
                    <TextField
                      {...bind('schedule')}
                      name="backup.schedule"
                      label={t('create.schedule')}
                      placeholder={t('create.daily')}
                      help={t('create.scheduleHelp')}
                    />
                    <TextField
                      {...bind('timeZone')}
                      name="backup.timeZone"
                      label={t('create.timeZone')}
                      placeholder="Etc/UTC"
                      help={t('create.timeZoneHelp', { zone: localZone() })}
                    />
                  </div>
                  {hasLogBackups(mode) && (
                    <CheckField
                      {...bind('archiveLogs')}
                      label={t('create.archiveLogs')}
                      help={t('create.archiveLogsHelp')}
                    />
                  )}
                  {canVerify(engine, values) && (
                    <CheckField {...bind('verify')} label={t('create.verify')} help={t('create.verifyHelp')} />
                  )}
                </>
              )}
            </>
          )
        }
      </QueryState>
      {creatingStore && (
        <BackupStoreDialog
          cluster={cluster}
          project={values.project}
          action={action}
          onCreated={(store) => update({ store, backup: true })}
          onClose={() => setCreatingStore(false)}
        />
      )}
    </>
  );
}

export function OptionsStep({ cluster, form: { values, bind }, engine, engines }: StepProps) {
  const { t } = useTranslation();
  const parameters = useEngine(cluster, engine.type).data?.parameters ?? [];
  const proxies = engines.filter(({ proxyFor }) => proxyFor === engine.type);
  return (
    <>
      {engine.databases && (
        <div className="upm-fields">
          <TextField {...bind('database')} label={t('create.database')} help={t('create.databaseHelp')} />
          {engine.databases.owner && (
            <TextField
              {...bind('owner')}
              label={t('create.owner')}
              placeholder={values.database}
              isDisabled={!values.database.trim()}
              help={t('create.ownerHelp')}
            />
          )}
        </div>
      )}
      {proxies.length > 0 && (
        <SelectField
          {...bind('proxy')}
          label={t('create.proxy')}
          help={t('create.proxyHelp')}
          options={[
            { value: '', label: t('common.none') },
            ...proxies.map(({ type, displayName }) => ({ value: type, label: displayName })),
          ]}
        />
      )}
      <PairsField
        {...bind('parameters')}
        label={t('create.parameters')}
        help={t('create.parametersHelp')}
        keyLabel={t('create.parameter')}
        valueLabel={t('common.value')}
        addLabel={t('create.addParameter')}
        suggestions={[...new Set(parameters.map(({ name }) => name))]}
      />
      <TextField
        {...bind('spec')}
        label={t('create.spec')}
        rows={3}
        help={t('create.specHelp')}
        error={parseSpec(values.spec) ? undefined : t('create.specInvalid')}
      />
    </>
  );
}

export function ReviewStep({
  cluster,
  form: { values },
  engine,
  engines,
  request,
}: StepProps & { request: NewUnitSet }) {
  const { t } = useTranslation();
  const modeName = useModeName();
  const manyClusters = useHasManyClusters();
  const { backup } = request;
  const pairs = (map: Record<string, string> = {}) =>
    Object.entries(map)
      .map(([key, value]) => `${key}=${value}`)
      .join(', ');
  return (
    <>
      <Facts
        items={[
          [t('common.name'), request.name],
          [t('common.cluster'), manyClusters && cluster],
          [t('common.project'), values.project],
          [
            t('common.engine'),
            `${(findEdition(engine, request.edition) ?? engine).displayName} ${request.version ?? ''}`,
          ],
          [t('create.mode'), modeName(request.mode)],
          [t('create.settings'), pairs(request.settings)],
          [t('create.units'), request.units],
          ['CPU', request.cpu],
          [t('common.memory'), request.memory],
          [t('create.storageSize'), request.storageSize],
          [t('nodes.storageClass'), request.storageClass],
          [t('create.antiAffinity'), t(`create.spread.${values.antiAffinity}`)],
          [t('create.nodeSelector'), pairs(request.nodeSelector)],
          [t('create.serviceType'), request.serviceType],
          [
            t('create.steps.backup'),
            backup
              ? [backup.store, `${backup.schedule ?? t('create.daily')} (${backup.timeZone ?? 'UTC'})`, backup.keepFor]
                  .filter(Boolean)
                  .join(' · ')
              : t('common.none'),
          ],
          [t('create.database'), request.database],
          [t('create.proxy'), engines.find(({ type }) => type === request.proxy)?.displayName],
          [t('create.parameters'), pairs(request.parameters)],
        ]}
      />
      {request.units === 1 && <Alert variant="warning" isInline isPlain component="p" title={t('create.singleUnit')} />}
      {!backup && findMode(engine, values)?.backupAction && (
        <Alert variant="warning" isInline isPlain component="p" title={t('create.withoutBackup')} />
      )}
      <p className="upm-subtle">{t('create.passwords')}</p>
    </>
  );
}
