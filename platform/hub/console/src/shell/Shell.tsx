import { Button } from '@patternfly/react-core';
import BarsIcon from '@patternfly/react-icons/dist/esm/icons/bars-icon';
import SignOutAltIcon from '@patternfly/react-icons/dist/esm/icons/sign-out-alt-icon';
import UserCircleIcon from '@patternfly/react-icons/dist/esm/icons/user-circle-icon';

import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, Outlet, useLocation } from 'react-router';
import { signOut, type Me } from '../api';
import { Alert } from '../shared/Alert';
import { loginPath } from '../shared/paths';
import { useSession } from '../shared/queries';
import { Loading, ProblemState } from '../shared/QueryState';
import { notify, Toasts } from '../shared/Toasts';
import { useLiveUpdates } from './liveUpdates';
import { Navigation } from './Navigation';
import { Switches } from './Switches';
import { useWrite } from '../shared/write';
import { Outcomes } from './Outcomes';

function SignOutButton() {
  const { t } = useTranslation();
  const { mutate } = useWrite({
    send: () => signOut(),
    // Loading the page again leaves none of the user's data in memory.
    onSuccess: () => location.assign('/login'),
    onError: (error) =>
      error.status === 401
        ? location.assign('/login')
        : notify({ variant: 'danger', title: t('shell.signOutFailed'), detail: error.message }),
  });
  return (
    <Button
      variant="plain"
      icon={<SignOutAltIcon />}
      aria-label={t('shell.signOut')}
      title={t('shell.signOut')}
      onClick={() => mutate()}
    />
  );
}

/** Starts each page at its top, for the eye and for the keyboard. Tabs within a page keep the focus. */
function useFocusOnNewPage() {
  const main = useRef<HTMLElement>(null);
  const { pathname, search } = useLocation();
  const segments = pathname.split('/');
  const path = segments.slice(0, ['users', 'approvals'].includes(segments[1] ?? '') ? 2 : 5).join('/');
  // Each workflow's form is a page of its own.
  const page = path === '/tickets/new' ? `${path}/${new URLSearchParams(search).get('workflow')}` : path;
  const previous = useRef(page);
  useEffect(() => {
    if (previous.current === page) return;
    previous.current = page;
    main.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [page]);
  return main;
}

function Frame({ user }: { user: Me }) {
  const { t } = useTranslation();
  const [menuOpen, setMenuOpen] = useState(false);
  const live = useLiveUpdates();
  const main = useFocusOnNewPage();
  return (
    <div className="upm-shell" data-menu-open={menuOpen}>
      <header className="upm-masthead">
        <a
          className="upm-skip"
          href="#main"
          onClick={(event) => {
            event.preventDefault();
            main.current?.focus();
          }}
        >
          {t('shell.skip')}
        </a>
        <Button
          className="upm-menu-toggle"
          variant="plain"
          icon={<BarsIcon />}
          aria-label={t('nav.label')}
          aria-expanded={menuOpen}
          aria-controls="navigation"
          onClick={() => setMenuOpen(!menuOpen)}
        />
        <Link to="/" className="upm-brand">
          <img src="/favicon.svg" alt="" width={28} height={28} /> UPM
        </Link>
        <Switches />
        <Link to="/account" className="upm-account" title={t('nav.account')}>
          <UserCircleIcon />
          <span className="pf-v6-screen-reader">{t('nav.account')}:</span>
          <span className="upm-wide-only">{user.displayName || user.name}</span>
        </Link>
        <SignOutButton />
      </header>
      <Navigation onNavigate={() => setMenuOpen(false)} />
      <main id="main" ref={main} tabIndex={-1} className="upm-main upm-stack">
        {!live && (
          <Alert variant="warning" isInline component="p" role="status" title={t('shell.streamLost')}>
            {t('shell.streamLostWhy')}
          </Alert>
        )}
        <Outlet />
      </main>
      <Outcomes />
      <Toasts />
    </div>
  );
}

/** Frames every page that needs a session, and sends everyone else to the login page. */
export function Shell() {
  const session = useSession();
  const { pathname, search } = useLocation();
  if (session.data?.user) return <Frame user={session.data.user} />;
  if (session.data) return <Navigate to={loginPath(pathname + search)} replace />;
  return (
    <main>
      {session.error ? <ProblemState error={session.error} onRetry={() => void session.refetch()} /> : <Loading />}
    </main>
  );
}
