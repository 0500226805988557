// Browsers throw on localStorage when the user blocks site data. A choice then lasts until the next page load.

export function readPreference(name: string): string | undefined {
  try {
    return localStorage.getItem(`upm.${name}`) ?? undefined;
  } catch {
    return undefined;
  }
}

export function writePreference(name: string, value: string) {
  try {
    localStorage.setItem(`upm.${name}`, value);
  } catch {
    // See above.
  }
}
