import { Button, Switch, ToggleGroup, ToggleGroupItem } from '@patternfly/react-core';
import DownloadIcon from '@patternfly/react-icons/dist/esm/icons/download-icon';
import FileAltIcon from '@patternfly/react-icons/dist/esm/icons/file-alt-icon';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Empty, Loading } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { SearchBox } from '../../shared/Toolbar';
import { useDatabase } from '../context';
import { CompactSelect, Toggle, UnitErrors } from '../controls';
import { UnitPicker, useSelectedUnits } from '../UnitPicker';
import { useUrlSetting } from '../useUrlSetting';
import { MAX_LINES, searchLines, toPlainText } from './logBuffer';
import { LogView } from './LogView';
import { useLogs } from './useLogs';
import './logs.css';

const SOURCES = ['all', 'engine', 'agent'];
const TAILS = [100, 500, 2000, MAX_LINES];

function download(name: string, text: string) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain' }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

export default function LogsTab() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const seesData = detail.permissions.includes('operate') || detail.permissions.includes('develop');
  const followId = useId();
  const [units, setUnits] = useSelectedUnits(3);
  const [search, setSearch] = useUrlSetting('q');
  const [source, setSource] = useUrlSetting('source', 'all');
  const [container, setContainer] = useUrlSetting('container');
  const [layout, setLayout] = useUrlSetting('layout', 'merged');
  const [tailText, setTail] = useUrlSetting('tail', '500');
  const [follow, setFollow] = useState(true);
  const previous = container === 'previous';
  const tail = TAILS.find((one) => String(one) === tailText) ?? 500;
  const { lines, errors, isPending } = useLogs(path, { units, source, previous, tail, follow });
  const found = searchLines(lines, search);
  const sources = [...new Set([...SOURCES, source, ...lines.map((line) => line.source)])];
  if (units.length === 0) return <Empty title={t('unit.none')} />;
  return (
    <Section>
      <div className="upm-row upm-spread">
        <UnitPicker selected={units} onChange={setUnits} />
        {units.length > 1 && (
          <ToggleGroup isCompact aria-label={t('logs.layout')}>
            {['merged', 'columns'].map((one) => (
              <ToggleGroupItem
                key={one}
                text={t(`logs.${one}`)}
                isSelected={layout === one}
                onChange={() => setLayout(one)}
              />
            ))}
          </ToggleGroup>
        )}
      </div>
      <div className="upm-db-toolbar">
        <SearchBox label={t('logs.search')} value={search} onChange={setSearch} />
        <CompactSelect
          label={t('logs.sourceLabel')}
          value={source}
          onChange={setSource}
          options={sources.map((value) => ({
            value,
            label: SOURCES.includes(value) ? t(`logs.source.${value}`) : value,
          }))}
        />
        <CompactSelect
          label={t('logs.tailLabel')}
          value={String(tail)}
          onChange={setTail}
          options={TAILS.map((one) => ({ value: String(one), label: t('logs.tail', { lines: one }) }))}
        />
        <Toggle label={t('logs.previous')} value={previous} onChange={(on) => setContainer(on ? 'previous' : '')} />
        <Switch
          id={followId}
          label={t('logs.follow')}
          isChecked={follow && !previous}
          isDisabled={previous}
          onChange={(_, on) => setFollow(on)}
        />
        <Button
          variant="link"
          className="upm-db-end"
          icon={<DownloadIcon />}
          isDisabled={found.length === 0}
          onClick={() => download(`${units.length === 1 ? units.join() : path.name}.log`, toPlainText(found))}
        >
          {t('logs.download')}
        </Button>
      </div>
      {!seesData && <p className="upm-subtle">{t('logs.masked')}</p>}
      <UnitErrors units={units} errors={errors} />
      {found.length > 0 && (
        <LogView lines={found} units={units} sideBySide={layout === 'columns' && units.length > 1} search={search} />
      )}
      {found.length === 0 && isPending && <Loading />}
      {found.length === 0 && !isPending && (
        <Empty title={t(lines.length > 0 ? 'noMatches' : 'logs.none')} icon={FileAltIcon} />
      )}
    </Section>
  );
}
