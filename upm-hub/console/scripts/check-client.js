// Fails if src/api differs from what openapi.yaml generates.
import { execFileSync, spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import process from 'node:process';

const fresh = 'node_modules/.cache/api';
rmSync(fresh, { recursive: true, force: true });
execFileSync('node_modules/.bin/openapi-ts', { env: { ...process.env, UPM_CLIENT_OUTPUT: fresh }, stdio: 'inherit' });
if (spawnSync('diff', ['-ru', 'src/api', fresh], { stdio: 'inherit' }).status !== 0) {
  process.stderr.write('src/api does not match openapi.yaml. Run "npm run generate" and commit the result.\n');
  process.exitCode = 1;
}
