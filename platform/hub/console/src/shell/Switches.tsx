import { Button } from '@patternfly/react-core';
import GlobeIcon from '@patternfly/react-icons/dist/esm/icons/globe-icon';
import MoonIcon from '@patternfly/react-icons/dist/esm/icons/moon-icon';
import SunIcon from '@patternfly/react-icons/dist/esm/icons/sun-icon';
import { useTranslation } from 'react-i18next';
import { chooseLanguage, LANGUAGES } from '../i18n';
import { chooseTheme, useDarkTheme } from '../shared/theme';

/** The switches for language and theme. Each names what it switches to. */
export function Switches() {
  const { t, i18n } = useTranslation();
  const dark = useDarkTheme();
  const language = i18n.language === 'en' ? 'zh' : 'en';
  const themeLabel = dark ? t('shell.lightTheme') : t('shell.darkTheme');
  return (
    <>
      <Button variant="plain" icon={<GlobeIcon />} lang="en" onClick={() => chooseLanguage(language)}>
        <span className="upm-wide-only">{LANGUAGES[language]}</span>
      </Button>
      <Button
        variant="plain"
        icon={dark ? <SunIcon /> : <MoonIcon />}
        aria-label={themeLabel}
        title={themeLabel}
        onClick={() => chooseTheme(dark ? 'light' : 'dark')}
      />
    </>
  );
}
