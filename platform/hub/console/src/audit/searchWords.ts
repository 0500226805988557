import { zoneName } from '../shared/format';

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const ENGLISH_DATE = new RegExp(`(?<!\\S)(${MONTHS.join('|')}) +(\\d\\d?)(?:,? +(\\d{4}))?,?(?: at)?(?!\\S)`, 'gi');
const CHINESE_DATE = /(?:(\d{4})年)?(\d\d?)月(\d\d?)日/g;
const CLOCK = /(?<!\S)\d\d:\d\d/;

/** A date without a year is the latest such day. */
function isoDate(year: string | undefined, month: number, day: string, now: Date) {
  const latest = now.getFullYear() - Number(new Date(now.getFullYear(), month - 1, Number(day)) > now);
  return ` ${year ?? latest}-${String(month).padStart(2, '0')}-${day.padStart(2, '0')} `;
}

/**
 * Translates what the table shows into the words that the hub searches: times into ISO 8601, and labels into their values.
 *
 * @param labels the label of each stored value
 */
export function toSearchWords(text: string, language: string, labels: Record<string, string>, now = new Date()) {
  let words = text
    .replace(/\s+/g, ' ')
    .replace(ENGLISH_DATE, (_, month: string, day: string, year?: string) =>
      isoDate(year, MONTHS.indexOf(month.toLowerCase()) + 1, day, now),
    )
    .replace(CHINESE_DATE, (_, year: string | undefined, month: string, day: string) =>
      isoDate(year, Number(month), day, now),
    );
  const replaceWord = (shown: string, stored: string) =>
    words.replace(new RegExp(`(?<!\\S)${shown.replace(/[^\p{L}\d ]/gu, '\\$&')}(?!\\S)`, 'gi'), stored);
  if (CLOCK.test(words)) {
    // In a sentence, punctuation follows the time or its zone.
    words = words.replace(/(?<=\d\d:\d\d(?: \S+)?)[,.;](?!\S)/g, '');
    // The zone has another name in summer.
    for (const month of [0, 6]) words = replaceWord(zoneName(new Date(now.getFullYear(), month), language), '');
  }
  for (const [stored, shown] of Object.entries(labels)) words = replaceWord(shown, stored);
  return words
    .replace(/(?<!\S)(\d{4}-\d\d-\d\d) +(?=\d\d:\d\d)/g, '$1T')
    .replace(/ +/g, ' ')
    .trim();
}
