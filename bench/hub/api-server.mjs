// A client for the benchmark's API server, as its administrator.
import { readFileSync } from 'node:fs';
import https from 'node:https';
import { json } from 'node:stream/consumers';

export const PROJECTS = 10;

export const projectOf = (number) => `project-${number % PROJECTS}`;

export const unitSetsIn = (project) => `/apis/upm.syntropycloud.io/v1alpha2/namespaces/${project}/unitsets`;

/** Returns a function that sends an object and returns the answer. A PATCH is a merge patch. */
export function apiServer(address, pkiFolder) {
  const [ca, cert, key] = ['ca.crt', 'admin.crt', 'admin.key'].map((name) => readFileSync(`${pkiFolder}/${name}`));
  const agent = new https.Agent({ ca, cert, key, keepAlive: true });
  return async (method, path, body) => {
    const headers = { 'Content-Type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
    const response = await new Promise((resolve, reject) =>
      https.request(address + path, { method, agent, headers }, resolve).on('error', reject).end(JSON.stringify(body)),
    );
    const answer = await json(response);
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${answer.message}`);
    return answer;
  };
}
