import { Alert, Checkbox, FormSelect, FormSelectOption, Label, type LabelProps } from '@patternfly/react-core';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Option } from '../shared/Field';
import { NONE, useFormat } from '../shared/format';
import { useReadinessTone } from './context';
import { isFenced } from './roles';
import { Message } from '../shared/Message';

interface ControlProps<T> {
  label: string;
  value: T;
  onChange: (value: T) => void;
}

export function CompactSelect({ label, value, onChange, options }: ControlProps<string> & { options: Option[] }) {
  return (
    <div className="upm-db-select">
      <FormSelect aria-label={label} value={value} onChange={(_, selected) => onChange(selected)}>
        {options.map((option) => (
          <FormSelectOption key={option.value} value={option.value} label={option.label} isDisabled={option.disabled} />
        ))}
      </FormSelect>
    </div>
  );
}

export function Toggle({ label, value, onChange }: ControlProps<boolean>) {
  const id = useId();
  return (
    <div>
      <Checkbox id={id} label={label} isChecked={value} onChange={(_, checked) => onChange(checked)} />
    </div>
  );
}

const PHASE_COLORS: Record<string, LabelProps['color']> = { Succeeded: 'green', Failed: 'red', Running: 'blue' };

/** The phase of a backup or an action. */
export function PhaseLabel({ phase, percent }: { phase: string; percent?: number }) {
  const { t } = useTranslation('database');
  return (
    <Label isCompact color={PHASE_COLORS[phase] ?? 'grey'}>
      {t(`phase.${phase}`)}
      {phase === 'Running' && percent !== undefined && ` ${percent}%`}
    </Label>
  );
}

export function Readiness({ ready, text }: { ready: boolean; text?: string }) {
  const tone = useReadinessTone(ready && !isFenced(text));
  const { t } = useTranslation('database');
  return (
    <span className="upm-db-readiness">
      <span className={`upm-db-dot upm-db-${tone}`} />
      {ready ? t(isFenced(text) ? 'unit.fenced' : 'unit.ready') : text || t('unit.notReady')}
    </span>
  );
}

/** Names the units whose logs or metrics could not be read. The others are still shown. */
export function UnitErrors({ units, errors }: { units: string[]; errors: (string | undefined)[] }) {
  return [...new Set(errors)].map(
    (message) =>
      message && (
        <Alert
          key={message}
          variant="warning"
          isInline
          component="p"
          title={units.filter((_, index) => errors[index] === message).join(', ')}
        >
          <p className="upm-message">
            <Message text={message} />
          </p>
        </Alert>
      ),
  );
}

/** How long a backup or an action took. An object that was recreated from a bucket is younger than its end. */
export function Duration({ created, ended = '' }: { created: string; ended?: string }) {
  const format = useFormat();
  const millis = Date.parse(ended) - Date.parse(created);
  return millis >= 0 ? format.duration(millis) : NONE;
}
