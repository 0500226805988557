import i18next from 'i18next';
import type { FieldError, Problem, Remedy } from '../api';

/** A failed request. The status is 0 if the hub did not answer. */
export class ApiError extends Error {
  readonly status: number;
  /** The end of the problem's type, such as not-found. */
  readonly reason: string;
  readonly errors: FieldError[];
  /** If the request was for another version: the current one, and its editable fields. */
  readonly etag?: string;
  readonly current?: Record<string, unknown>;
  readonly remedy?: Remedy;

  constructor(problem: Problem) {
    super(problem.detail);
    this.status = problem.status;
    this.reason = problem.type.split(':').at(-1) ?? '';
    this.errors = problem.errors ?? [];
    this.etag = problem.etag;
    this.current = problem.current;
    this.remedy = problem.remedy;
  }
}

/** Converts whatever a request failed with, including a proxy's error page, to an ApiError. */
export function toApiError(body: unknown, status = 0): ApiError {
  if (body instanceof ApiError) return body;
  if (typeof body === 'object' && body !== null && 'detail' in body && 'type' in body) {
    return new ApiError(body as Problem);
  }
  const detail = status ? i18next.t('problem.unexpected', { status }) : i18next.t('problem.noAnswer');
  return new ApiError({ type: 'unreachable', title: '', status, detail });
}

/** Returns the messages about the named fields, and about anything inside of them. */
export function fieldMessages(errors: readonly FieldError[], ...names: string[]): string[] {
  const concerns = (field: string, name: string) =>
    field === name || field.startsWith(`${name}.`) || field.startsWith(`${name}[`);
  return errors.filter(({ field }) => names.some((name) => concerns(field, name))).map(({ detail }) => detail);
}
