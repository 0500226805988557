import { useTranslation } from 'react-i18next';

/** Returns the standard term for a mode. One without a translation keeps the plugin's word. */
export function useModeName(): (mode?: string, units?: number) => string {
  const { t, i18n } = useTranslation();
  return (mode = '', units) => {
    // One unit replicates nothing, whichever mode is ready for a second one.
    if (units === 1) return t('databases.singleUnit');
    return mode && i18n.exists(`mode.${mode}`) ? t(`mode.${mode}`) : mode;
  };
}
