import { useSyncExternalStore } from 'react';
import { readPreference, writePreference } from './preferences';

const system = matchMedia('(prefers-color-scheme: dark)');
const listeners = new Set<() => void>();
let chosen = readPreference('theme');

const isDark = () => (chosen ? chosen === 'dark' : system.matches);

function applyTheme() {
  document.documentElement.classList.toggle('pf-v6-theme-dark', isDark());
  listeners.forEach((listener) => listener());
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

system.addEventListener('change', applyTheme);
applyTheme();

export function chooseTheme(theme: 'light' | 'dark') {
  chosen = theme;
  writePreference('theme', theme);
  applyTheme();
}

/** Whether the dark theme is on. It follows the browser until the user chooses. */
export function useDarkTheme() {
  return useSyncExternalStore(subscribe, isDark);
}
