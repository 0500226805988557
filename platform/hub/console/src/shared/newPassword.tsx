import { useTranslation } from 'react-i18next';
import { TextField } from './Field';
import { useForm } from './form';

/** A new password that is typed twice. `mismatch` is the reason not to submit it yet. */
export function useNewPassword() {
  const { t } = useTranslation();
  const { values, bind } = useForm({ password: '', repeated: '' });
  const mismatch = values.password !== values.repeated && t('password.mismatch');
  const fields = (
    <>
      <TextField
        {...bind('password')}
        label={t('password.new')}
        help={t('password.rule')}
        type="password"
        autoComplete="new-password"
        required
      />
      <TextField
        {...bind('repeated')}
        label={t('password.repeat')}
        error={(!values.password.startsWith(values.repeated) && mismatch) || undefined}
        type="password"
        autoComplete="new-password"
        required
      />
    </>
  );
  return { password: values.password, mismatch, fields };
}
