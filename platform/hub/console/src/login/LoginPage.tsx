import { Button, Form, Title } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useLocation, useNavigate, useSearchParams } from 'react-router';
import { signIn, signInWithLink, type Me, type SessionState } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { Alert } from '../shared/Alert';
import { CommandLine } from '../shared/CommandLine';
import { FieldErrors, TextField } from '../shared/Field';
import { useForm } from '../shared/form';
import { keys } from '../shared/keys';
import { useNewPassword } from '../shared/newPassword';
import { usePageTitle } from '../shared/PageHeader';
import { safeNextPath } from '../shared/paths';
import { fieldMessages, type ApiError } from '../shared/problem';
import { queryClient, useSession } from '../shared/queries';
import { Loading, ProblemAlert, QueryState } from '../shared/QueryState';
import { Switches } from '../shell/Switches';
import './login.css';
import { useWrite } from '../shared/write';

const OIDC_ERRORS = ['expired', 'denied', 'provider', 'conflict', 'disabled'];

function startSession(user: Me) {
  // The cache may hold what the previous user of this tab has seen.
  queryClient.removeQueries({ type: 'inactive' });
  queryClient.setQueryData<SessionState>(keys.session, (session) => ({ ...session, user }));
}

function LoginForm({
  title,
  error,
  onSubmit,
  children,
}: {
  title: string;
  error: ApiError | null;
  onSubmit: () => void;
  children: ReactNode;
}) {
  return (
    <Form
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      <Title headingLevel="h1" size="xl">
        {title}
      </Title>
      <ProblemAlert error={error} />
      <FieldErrors value={error?.errors ?? []}>{children}</FieldErrors>
    </Form>
  );
}

function PasswordLogin({ oidcProvider, next }: { oidcProvider?: string; next: string }) {
  const { t } = useTranslation();
  const oidcError = useSearchParams()[0].get('error');
  const { values, bind } = useForm({ name: '', password: '' });
  const login = useWrite({
    send: () => signIn({ body: values }),
    onSuccess: ({ data }) => startSession(data),
  });
  return (
    <LoginForm title={t('login.title')} error={login.error} onSubmit={() => !login.isPending && login.mutate()}>
      {oidcError && login.isIdle && (
        <Alert
          variant="danger"
          isInline
          component="p"
          role="alert"
          title={t(`login.oidcError.${OIDC_ERRORS.includes(oidcError) ? oidcError : 'provider'}`)}
        />
      )}
      {oidcProvider && (
        <>
          <Button component="a" isBlock href={`/api/v1/session/oidc?${new URLSearchParams({ next })}`}>
            {t('login.withProvider', { provider: oidcProvider })}
          </Button>
          <p className="upm-subtle">{t('login.orLocal')}</p>
        </>
      )}
      <TextField {...bind('name')} label={t('login.name')} autoComplete="username" autoFocus={!oidcProvider} />
      <TextField {...bind('password')} label={t('login.password')} type="password" autoComplete="current-password" />
      <Button
        type="submit"
        isBlock
        variant={oidcProvider ? 'secondary' : 'primary'}
        isLoading={login.isPending || undefined}
      >
        {t('login.title')}
      </Button>
      <details>
        <summary>{t('login.noPassword')}</summary>
        <div className="upm-stack upm-tight">
          <p>{t('login.noPasswordHelp')}</p>
          <CommandLine command="upm hub open" />
        </div>
      </details>
    </LoginForm>
  );
}

/** Uses a one-time link. The API refuses it without a password while admin has none, which does not use it up. */
function LinkLogin({ token, next }: { token: string; next: string }) {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const { password, mismatch, fields } = useNewPassword();
  const redeem = async (body: { token: string; password?: string }) => {
    startSession((await signInWithLink({ body })).data);
    // Replacing the entry takes the token out of the browser's history.
    await navigate(next, { replace: true });
    return true;
  };
  const first = useQuery({
    queryKey: ['login-link', token],
    queryFn: () => redeem({ token }),
    retry: false,
    gcTime: 0,
  });
  const second = useWrite({ send: () => redeem({ token, password }) });
  if (!first.error) return <Loading />;
  if (fieldMessages(first.error.errors, 'password').length === 0) {
    return (
      <>
        <Title headingLevel="h1" size="xl">
          {t('login.linkFailed')}
        </Title>
        <ProblemAlert error={first.error} />
        <p>{t('login.newLink')}</p>
        <CommandLine command="upm hub open" />
        <Link to="/login" replace>
          {t('login.withPassword')}
        </Link>
      </>
    );
  }
  return (
    <LoginForm
      title={t('login.welcome')}
      error={second.error}
      onSubmit={() => !mismatch && !second.isPending && second.mutate()}
    >
      <p>{t('login.choosePassword')}</p>
      {/* Lets a password manager store the account's name. */}
      <input hidden readOnly autoComplete="username" value="admin" />
      {fields}
      <ActionButton type="submit" isBlock isLoading={second.isPending || undefined} disabledReason={mismatch}>
        {t('login.setPassword')}
      </ActionButton>
    </LoginForm>
  );
}

export default function LoginPage() {
  const { t } = useTranslation();
  const session = useSession();
  const next = safeNextPath(useSearchParams()[0].get('next'));
  const token = new URLSearchParams(useLocation().hash.slice(1)).get('token');
  usePageTitle(t('login.title'));
  if (session.data?.user && !token) return <Navigate to={next} replace />;
  return (
    <div className="upm-login">
      <header>
        <Switches />
      </header>
      <main className="upm-stack">
        <span className="upm-brand">
          <img src="/favicon.svg" alt="" width={40} height={40} /> UPM
        </span>
        <p className="upm-subtle upm-tagline">{t('login.tagline')}</p>
        <div className="upm-card upm-stack">
          <QueryState query={session}>
            {({ oidcProvider }) =>
              token ? (
                <LinkLogin key={token} token={token} next={next} />
              ) : (
                <PasswordLogin oidcProvider={oidcProvider} next={next} />
              )
            }
          </QueryState>
        </div>
      </main>
    </div>
  );
}
