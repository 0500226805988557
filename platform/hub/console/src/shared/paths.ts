import type { UnitSetRef } from './keys';

const join = (...segments: string[]) => `/${segments.map(encodeURIComponent).join('/')}`;

/** Returns the console's path of a database, or of one of its tabs. */
export const databasePath = ({ cluster, project, name }: UnitSetRef, ...tab: string[]) =>
  join('databases', cluster, project, name, ...tab);

export const projectPath = (cluster: string, project: string) => join('projects', cluster, project);

export const ticketPath = (number: number) => join('tickets', String(number));

/** Returns the path of the form that requests a workflow, with some of its parameters filled in. */
export function newTicketPath(workflow: string, parameters: Record<string, string> = {}) {
  const values = Object.entries(parameters).map(([name, value]) => [`set.${name}`, value]);
  return `/tickets/new?${new URLSearchParams([['workflow', workflow], ...values])}`;
}

export const loginPath = (next: string) => (next === '/' ? '/login' : `/login?${new URLSearchParams({ next })}`);

/** Returns where to go after a login. Anything but a page of the console becomes the overview. */
export function safeNextPath(next: string | null): string {
  return next && /^\/(?![/\\]|login\b|api\/)[^\s\\]*$/.test(next) ? next : '/';
}
