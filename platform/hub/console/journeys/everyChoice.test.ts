import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { Engine, EngineList, NewUnitSet, RequiredSetting, UnitSetDetail } from '../src/api';
import { button, field } from '../tests/browser';
import { link, navigate, openConsole, project, STEP_TIMEOUT } from './journey';

const SETS = `/api/v1/clusters/local/projects/${project}/unitsets`;
const headers = { 'X-Requested-With': 'tests' };

/** Returns a function that names a database which a setting can refer to, and creates it the first time. */
function relatedDatabases(page: Page, engines: Engine[]) {
  const names = new Map<string, string>();
  onTestFinished(async () => {
    for (const name of names.values())
      await page.request.delete(`${SETS}/${name}?confirm=${name}&deleteVolumes=true`, { headers });
  });
  return async ({ relatedEngine, relatedModes }: RequiredSetting, wantedEdition: string) => {
    const engine = engines.find(({ type }) => type === relatedEngine)!;
    const mode = engine.modes.find(({ name }) => name === relatedModes[0]);
    const edition = engine.editions?.find(({ name }) => name === wantedEdition)?.name;
    const key = [relatedEngine, mode?.name, edition].join();
    if (names.has(key)) return names.get(key)!;
    const name = `related-${names.size}`;
    // It only has to exist, so no node runs it.
    const data: NewUnitSet = {
      ...{ name, edition, engine: relatedEngine, mode: mode?.name },
      units: Math.max(1, mode?.minimumUnits ?? 1),
      nodeSelector: { 'upm.io/none': 'true' },
    };
    const answer = await page.request.post(SETS, { data, headers });
    expect(answer.status(), await answer.text()).toBe(202);
    names.set(key, name);
    const detail = async () => (await (await page.request.get(`${SETS}/${name}`)).json()) as UnitSetDetail;
    await expect.poll(async () => (await detail()).status.units, { timeout: STEP_TIMEOUT }).not.toEqual([]);
    return name;
  };
}

test('the dry run accepts every engine, edition and mode that the wizard offers', async () => {
  const page = await openConsole();
  const { items: engines } = (await (await page.request.get('/api/v1/clusters/local/engines')).json()) as EngineList;
  const relatedTo = relatedDatabases(page, engines);
  const step = (name: string) => page.getByRole('list', { name: 'Steps' }).getByRole('button', { name }).click();
  await navigate(page, 'Databases');
  await link(page, 'Create database').first().click();
  await field(page, 'Project').selectOption({ label: project });

  const refused: string[] = [];
  let tried = 0;
  for (const engine of engines.filter(({ proxyFor }) => !proxyFor)) {
    for (const edition of ['', ...(engine.editions ?? []).map(({ name }) => name)]) {
      for (let index = 0; index < Math.max(1, engine.modes.length); index++) {
        const mode = engine.modes[index]?.name ?? '';
        const name = `choice-${++tried}`;
        await field(page, 'Name').fill('choice');
        await page.getByRole('group', { name: 'Engine' }).getByText(engine.displayName, { exact: true }).click();
        if (engine.editions?.length) await field(page, 'Edition').selectOption(edition);
        await button(page, 'Next').click();
        if (mode) await page.getByRole('group', { name: 'Mode' }).getByRole('radio').nth(index).check();
        for (const setting of (engine.requiredSettings ?? []).filter((one) => one.mode === mode)) {
          const related = engines.find(({ type }) => type === setting.relatedEngine)!;
          await field(page, `${related.displayName} database`).selectOption(await relatedTo(setting, edition));
        }
        await step('Engine and name');
        const answered = page.waitForResponse(
          (response) => response.request().postData()?.includes(`"${name}"`) ?? false,
        );
        await field(page, 'Name').fill(name);
        const answer = await answered;
        expect(answer.request().postDataJSON()).toMatchObject({ engine: engine.type, ...(mode && { mode }) });
        if (!answer.ok()) refused.push(`${engine.type} ${edition} ${mode}: ${await answer.text()}`);
      }
    }
  }
  expect(refused).toEqual([]);
  expect(tried).toBeGreaterThan(40);
});
