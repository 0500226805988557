/** Quotes a word for a POSIX shell if it needs that. */
const quote = (word: string) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);

type Words = string | number | false | undefined | Words[];

/** Returns a upm command that can be pasted. Words that are false or undefined are left out. */
export function upmCommand(...words: Words[]): string {
  const flatten = (word: Words): string[] => {
    if (Array.isArray(word)) return word.flatMap(flatten);
    return word === false || word === undefined ? [] : [quote(String(word))];
  };
  return ['upm', ...flatten(words)].join(' ');
}

/** Returns an option with its value, or nothing if the value is blank. */
export const option = (name: string, value?: string) => (value?.trim() ? [name, value.trim()] : []);
