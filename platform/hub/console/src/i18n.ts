import i18next, { type BackendModule, type ResourceKey } from 'i18next';
import { initReactI18next } from 'react-i18next';
import { readPreference, writePreference } from './shared/preferences';

/** The names are in English, because a browser that shows English may have no Chinese font. */
export const LANGUAGES = { en: 'English', zh: 'Chinese' };
export type Language = keyof typeof LANGUAGES;

// The default namespace is in src/locales. Any other is in src/NAMESPACE/locales, and loads with its first use.
const bundles = import.meta.glob<ResourceKey>(['./locales/*.json', './*/locales/*.json'], { import: 'default' });

const lazyBundles: BackendModule = {
  type: 'backend',
  init() {},
  read(language, namespace, done) {
    const load = bundles[`./${namespace === 'console' ? '' : `${namespace}/`}locales/${language}.json`];
    (load?.() ?? Promise.reject(new Error(`There are no translations for ${namespace}.`))).then(
      (bundle) => done(null, bundle),
      (error: Error) => done(error, false),
    );
  },
};

/** Returns the first of the wanted languages that the console has. */
export function pickLanguage(wanted: readonly string[]): Language {
  const known = wanted.map((tag) => tag.toLowerCase().split('-')[0] ?? '').find((tag) => Object.hasOwn(LANGUAGES, tag));
  return (known ?? 'en') as Language;
}

export async function startI18n() {
  i18next.on('languageChanged', (language) => {
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : language;
  });
  await i18next
    .use(lazyBundles)
    .use(initReactI18next)
    .init({
      lng: pickLanguage([readPreference('language') ?? '', ...navigator.languages]),
      // A unit test ensures that all languages have all keys.
      fallbackLng: false,
      ns: ['console'],
      defaultNS: 'console',
      fallbackNS: 'console',
      // React escapes text.
      interpolation: { escapeValue: false },
      saveMissing: true,
      missingKeyHandler: (_languages, namespace, key, fallback) => {
        if (fallback === key) console.error(`The translation ${namespace}:${key} is missing.`);
      },
    });
}

export function chooseLanguage(language: Language) {
  writePreference('language', language);
  void i18next.changeLanguage(language);
}
