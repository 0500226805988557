import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright-core';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    browserEndpoint: string;
  }
}

/** Starts the one browser that all test files share. */
export default async function startBrowser(project: TestProject) {
  for (const name of ['UPM_HUB_TEST_URL', 'UPM_HUB_TEST_PASSWORD_FILE']) {
    if (!process.env[name])
      throw new Error(`${name} is not set. The browser tests need a hub on the recorded cluster; see README.md.`);
  }
  const executablePath = (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, 'chromium'))
    .find((file) => existsSync(file));
  if (!executablePath) throw new Error('The browser tests need chromium on PATH.');
  const server = await chromium.launchServer({
    executablePath,
    host: '127.0.0.1',
    args: ['--disable-quic', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
  });
  project.provide('browserEndpoint', server.wsEndpoint());
  return () => server.close();
}
