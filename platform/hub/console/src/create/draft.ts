import type { BackupStore, Engine, EngineMode, NewUnitSet } from '../api';
import { findEdition } from '../shared/editions';
import { optional, toMap, type Pair } from '../shared/form';
import { canWriteTo } from '../shared/stores';

/** What the user has typed into the wizard. */
export const EMPTY_DRAFT = {
  project: '',
  engine: '',
  /** Empty for the engine's standard edition. */
  edition: '',
  name: '',
  /** The project and name whose existing declarations the user has chosen to reuse. */
  reusedFrom: '',
  version: '',
  /** Empty until the user picks one. Until then it follows the number of units. */
  mode: '',
  units: '1',
  /** The values of the modes' required settings, by variable. */
  settings: {} as Record<string, string>,
  cpu: '',
  memory: '',
  storageSize: '10Gi',
  storageClass: '',
  antiAffinity: 'soft' as NonNullable<NewUnitSet['antiAffinity']>,
  serviceType: 'ClusterIP' as NonNullable<NewUnitSet['serviceType']>,
  nodeSelector: [] as Pair[],
  backup: true,
  store: '',
  schedule: '',
  timeZone: '',
  keepFor: '14d',
  archiveLogs: true,
  verify: false,
  database: '',
  owner: '',
  proxy: '',
  parameters: [] as Pair[],
  spec: '',
};

export type Draft = typeof EMPTY_DRAFT;

/** The fields of each step, under the names that the API reports errors for. */
export const STEPS = {
  basics: ['project', 'engine', 'name', 'reuseDeclarations', 'edition', 'version'],
  size: ['mode', 'settings', 'units', 'cpu', 'memory', 'storageSize', 'storageClass'],
  placement: ['antiAffinity', 'nodeSelector', 'serviceType'],
  backup: ['backup'],
  options: ['database', 'owner', 'proxy', 'parameters', 'spec'],
  review: [],
} satisfies Record<string, string[]>;

export type Step = keyof typeof STEPS;

/** Returns the changes for picking an engine: its defaults, and nothing that belonged to the previous one. */
export function selectEngine({ type, defaults, minimumMemory, stateless }: Engine): Partial<Draft> {
  return {
    engine: type,
    edition: '',
    version: defaults?.version ?? '',
    cpu: defaults?.cpu ?? '',
    memory: defaults?.memory ?? minimumMemory ?? '',
    storageSize: stateless ? '' : EMPTY_DRAFT.storageSize,
    mode: '',
    settings: {},
    database: '',
    owner: '',
    proxy: '',
    parameters: [],
  };
}

/** Returns the changes for picking an edition, whose versions are its own. */
export function selectEdition(engine: Engine, edition: string): Partial<Draft> {
  return { edition, version: findEdition(engine, edition)?.defaultVersion ?? engine.defaults?.version ?? '' };
}

export function selectMode(mode: EngineMode, draft: Draft): Partial<Draft> {
  return { mode: mode.name, units: String(Math.max(mode.minimumUnits, parseUnits(draft.units) ?? 1)) };
}

export function findMode({ modes, defaults }: Engine, draft: Draft): EngineMode | undefined {
  const preferred = (parseUnits(draft.units) ?? 1) > 1 ? defaults?.replicatedMode : defaults?.singleUnitMode;
  return modes.find(({ name }) => name === (draft.mode || preferred)) ?? modes[0];
}

export const qualifiedName = ({ project, name }: Draft) => `${project}/${name.trim()}`;

/** The choice doesn't pass to another name, whose declarations the user hasn't seen. */
export const reusesDeclarations = (draft: Draft) => draft.reusedFrom === qualifiedName(draft);

export const parseUnits = (text: string) => (/^\d{1,6}$/.test(text.trim()) ? Number(text) : undefined);

/** Returns the further fields of the spec, or undefined if the text is not a JSON object. */
export function parseSpec(text: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text.trim() || '{}');
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}

export const hasLogBackups = (mode?: EngineMode) => Boolean(mode && (mode.archivesLogs || mode.logAction));

export const findBackupAction = (engine: Engine | undefined, draft: Draft) =>
  engine?.actions.find(({ name }) => name === findMode(engine, draft)?.backupAction);

export const canVerify = (engine: Engine, draft: Draft) =>
  Boolean(engine.verifiableModes?.includes(findMode(engine, draft)?.name ?? ''));

/** Returns the store that the user has picked, or else the first one that the engine can use. A new one may not be listed yet. */
export function findStore(stores: BackupStore[], engine: Engine | undefined, draft: Draft): string {
  const isUsable = (store: BackupStore) => canWriteTo(store, findBackupAction(engine, draft));
  const picked = stores.filter(({ name }) => name === draft.store).every(isUsable) && draft.store;
  return picked || (stores.find(isUsable)?.name ?? '');
}

export const requiredSettings = (engine: Engine, draft: Draft) =>
  (engine.requiredSettings ?? []).filter(({ mode }) => mode === (findMode(engine, draft)?.name ?? ''));

/** Returns the first step with a field that is missing, or that cannot be put into a request. */
export function firstIncompleteStep(draft: Draft, engine: Engine | undefined): Step | undefined {
  if (!engine || !draft.project || !draft.name.trim()) return 'basics';
  const lacksSetting = requiredSettings(engine, draft).some(({ variable }) => !draft.settings[variable]?.trim());
  if (parseUnits(draft.units) === undefined || lacksSetting) return 'size';
  return parseSpec(draft.spec) ? undefined : 'options';
}

/** Returns the request, or undefined while a step is incomplete. */
export function toRequest(draft: Draft, engine: Engine | undefined): NewUnitSet | undefined {
  if (!engine || firstIncompleteStep(draft, engine)) return undefined;
  const units = parseUnits(draft.units);
  const spec = parseSpec(draft.spec) ?? {};
  const mode = findMode(engine, draft);
  const backup = {
    store: draft.store,
    schedule: optional(draft.schedule),
    timeZone: optional(draft.timeZone),
    keepFor: optional(draft.keepFor),
    archiveLogs: hasLogBackups(mode) && !draft.archiveLogs ? false : undefined,
    verify: (draft.verify && canVerify(engine, draft)) || undefined,
  };
  return {
    name: draft.name.trim(),
    reuseDeclarations: reusesDeclarations(draft) || undefined,
    engine: engine.type,
    edition: optional(draft.edition),
    version: optional(draft.version),
    mode: mode?.name,
    units,
    settings: toMap(requiredSettings(engine, draft).map(({ variable }) => [variable, draft.settings[variable] ?? ''])),
    cpu: optional(draft.cpu),
    memory: optional(draft.memory),
    storageSize: optional(draft.storageSize),
    storageClass: optional(draft.storageClass),
    antiAffinity: draft.antiAffinity,
    serviceType: draft.serviceType,
    nodeSelector: toMap(draft.nodeSelector),
    backup: draft.backup && draft.store && mode?.backupAction ? backup : undefined,
    database: optional(draft.database),
    owner: optional(draft.database) && engine.databases?.owner ? optional(draft.owner) : undefined,
    proxy: optional(draft.proxy),
    parameters: toMap(draft.parameters),
    spec: Object.keys(spec).length ? spec : undefined,
  };
}

/** Returns the engines to offer. Proxies are an option of their database, and companions of an engine come last. */
export function offeredEngines(engines: Engine[]): Engine[] {
  const isCompanion = (engine: Engine) => Number(!engine.modes.some((mode) => mode.topologyKind));
  return engines
    .filter((engine) => !engine.proxyFor)
    .toSorted((a, b) => isCompanion(a) - isCompanion(b) || a.displayName.localeCompare(b.displayName, 'en'));
}
