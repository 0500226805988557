import { useTranslation } from 'react-i18next';

/** Returns the standard term for a mode. One without a translation keeps the plugin's word. */
export function useModeName(): (mode?: string) => string {
  const { t, i18n } = useTranslation();
  return (mode = '') => (mode && i18n.exists(`mode.${mode}`) ? t(`mode.${mode}`) : mode);
}
