import { describe, expect, test } from 'vitest';
import { pickLanguage } from './i18n';

interface Bundle {
  [key: string]: string | Bundle;
}

const bundles = import.meta.glob<Bundle>('./**/locales/*.json', { eager: true, import: 'default' });
const sources = import.meta.glob<string>(['./**/*.{ts,tsx}', '!./api/**', '!./**/*.test.*'], {
  eager: true,
  query: '?raw',
  import: 'default',
});

const flatten = (bundle: Bundle, prefix = ''): [string, string][] =>
  Object.entries(bundle).flatMap(([key, value]): [string, string][] =>
    typeof value === 'string' ? [[prefix + key, value]] : flatten(value, `${prefix}${key}.`),
  );

const withoutPlural = (key: string) => key.replace(/_(one|other)$/, '');

/** Chinese has only the plural form "other". */
const placeholdersByKey = (bundle: Bundle) =>
  Object.fromEntries(
    flatten(bundle)
      .filter(([key]) => !key.endsWith('_one'))
      .map(([key, text]) => [key, [...new Set(text.match(/{{.*?}}/g))].sort()]),
  );

const englishFiles = Object.keys(bundles).filter((file) => file.endsWith('/en.json'));

describe('translations', () => {
  test.each(englishFiles)('%s has the same keys and placeholders in Chinese', (file) => {
    expect(placeholdersByKey(bundles[file.replace('en.json', 'zh.json')]!)).toEqual(placeholdersByKey(bundles[file]!));
  });

  test('every key that the sources name exists', () => {
    const known = new Set(englishFiles.flatMap((file) => flatten(bundles[file]!).map(([key]) => withoutPlural(key))));
    const used = Object.values(sources).flatMap((source) =>
      [...source.matchAll(/\bt\(\s*'(?:\w+:)?([\w.-]+)'/g)].map((match) => match[1]!),
    );
    expect(used.length).toBeGreaterThan(100);
    expect(used.filter((key) => !known.has(key))).toEqual([]);
  });

  test("the language is the first of the browser's that the console has", () => {
    expect(pickLanguage(['de-DE', 'zh-Hans-CN', 'en'])).toBe('zh');
    expect(pickLanguage(['', 'en-GB', 'zh'])).toBe('en');
    expect(pickLanguage(['fr', 'constructor'])).toBe('en');
  });
});

test('no source or translation names an engine', () => {
  const texts = [
    ...Object.entries(sources),
    ...Object.entries(bundles).map(([file, bundle]) => [file, JSON.stringify(bundle)] as const),
  ];
  const engines = /mysql|postgres|\bredis\b|kafka|zookeeper|elasticsearch|kibana|\betcd|pgbouncer|proxysql/i;
  expect(texts.filter(([, text]) => engines.test(text)).map(([file]) => file)).toEqual([]);
});
