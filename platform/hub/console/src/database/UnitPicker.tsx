import { useTranslation } from 'react-i18next';
import { primaryFirst, useDatabase } from './context';
import { useRoleName } from './roles';
import { useUrlSetting } from './useUrlSetting';

/** database.css has this many colors, as --upm-unit-0 and so on. */
const COLORS = 9;

/** Returns the class that gives a unit the same color in logs and charts, as --upm-unit. */
export function useUnitClass(): (unit: string) => string {
  const { units } = useDatabase().detail.status;
  return (unit) =>
    `upm-unit-${
      Math.max(
        0,
        units.findIndex(({ name }) => name === unit),
      ) % COLORS
    }`;
}

/** Returns the units that the URL selects. Each costs a request, so only the first few are selected by default. */
export function useSelectedUnits(byDefault: number): [string[], (units: string[]) => void] {
  const { detail } = useDatabase();
  const [text, setText] = useUrlSetting('units');
  const names = detail.status.units.map(({ name }) => name);
  const named = names.filter((name) => text.split(',').includes(name));
  const first = primaryFirst(detail).slice(0, byDefault);
  const selected = named.length > 0 ? named : names.filter((name) => first.some((unit) => unit.name === name));
  return [selected, (units) => setText(units.join(','))];
}

export function UnitPicker({ selected, onChange }: { selected: string[]; onChange: (units: string[]) => void }) {
  const { t } = useTranslation('database');
  const { units } = useDatabase().detail.status;
  const classOf = useUnitClass();
  const roleName = useRoleName();
  const toggle = (name: string) => {
    const next = selected.includes(name) ? selected.filter((other) => other !== name) : [...selected, name];
    if (next.length > 0) onChange(next);
  };
  return (
    <div role="group" aria-label={t('unit.units')} className="upm-db-chips">
      {units.map(({ name, role }) => (
        <button
          key={name}
          type="button"
          className={classOf(name)}
          aria-pressed={selected.includes(name)}
          onClick={() => toggle(name)}
        >
          <span className="upm-db-swatch" />
          {name} {role && <span className="upm-subtle">{roleName(role)}</span>}
        </button>
      ))}
    </div>
  );
}
