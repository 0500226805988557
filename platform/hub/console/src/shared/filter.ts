/** Builds the API's parameter filter from search words and the terms that have a value. */
export function buildFilter(words: string, terms: Record<string, string>): string | undefined {
  const parts = Object.entries(terms)
    .filter(([, value]) => value)
    .map(([key, value]) => `${key}:${value}`);
  return [...parts, words.trim()].join(' ').trim() || undefined;
}

/** Whether each of the words occurs in one of the texts, for lists that the console filters itself. */
export function matchesWords(words: string, ...texts: (string | undefined)[]): boolean {
  const haystack = texts.join('\n').toLowerCase();
  return words
    .toLowerCase()
    .split(/\s+/)
    .every((word) => haystack.includes(word));
}
