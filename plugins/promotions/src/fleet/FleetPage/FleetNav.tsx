import { useLocation } from 'react-router-dom';
import {
  RouteRef,
  SubRouteRef,
  useRouteRef,
} from '@backstage/frontend-plugin-api';
import { Link } from '@backstage/ui';
import {
  changeLogReadPermission,
  environmentManagePermission,
  freezeManagePermission,
  policyManagePermission,
  templateManagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { useIsAllowed } from '../../data/useIsAllowed';
import { Inbox } from '../../promotion/ApprovalsPage/useInbox';
import { useTexts } from '../../texts/useTexts';
import { FILTER_KEYS, queryOf } from '../../model/fleetFilter';
import {
  approvalsRouteRef,
  calendarRouteRef,
  changeLogRouteRef,
  environmentsRouteRef,
  freezesRouteRef,
  generationRouteRef,
  metricsRouteRef,
  policiesRouteRef,
  rootRouteRef,
  templatesRouteRef,
  versionsRouteRef,
  trainsRouteRef,
} from '../../routes';
import styles from './FleetPage.module.css';

/** Navigation that links only to the pages the user is permitted to see. */
export function FleetNav({ inbox }: { inbox: Inbox | undefined }) {
  const t = useTexts();
  const count = inbox?.items.length ?? 0;
  const approvals =
    count > 0
      ? t('nav.approvalsCount', {
          number: `${count}${inbox?.more ? '+' : ''}`,
        })
      : t('nav.approvals');
  const isAllowed = useIsAllowed();
  const mayAudit = isAllowed(changeLogReadPermission);
  const mayFreeze = isAllowed(freezeManagePermission);
  const maySetPolicies = isAllowed(policyManagePermission);
  const maySetEnvironments = isAllowed(environmentManagePermission);
  const maySetTemplates = isAllowed(templateManagePermission);
  return (
    <nav aria-label={t('nav.label')} className={styles.nav}>
      <ul>
        <NavLink to={rootRouteRef} label={t('nav.pipelines')} filtered />
        <NavLink to={trainsRouteRef} label={t('train.nav')} />
        <NavLink to={versionsRouteRef} label={t('versions.nav')} />
        <NavLink to={calendarRouteRef} label={t('calendar.title')} filtered />
        <NavLink to={approvalsRouteRef} label={approvals} />
        <NavLink to={metricsRouteRef} label={t('delivery.nav')} filtered />
        {mayAudit && (
          <NavLink to={changeLogRouteRef} label={t('changeLog.title')} />
        )}
      </ul>
      <ul>
        {mayFreeze && <NavLink to={freezesRouteRef} label={t('nav.freezes')} />}
        {maySetPolicies && (
          <NavLink to={policiesRouteRef} label={t('nav.policies')} />
        )}
        {maySetEnvironments && (
          <NavLink to={environmentsRouteRef} label={t('nav.environments')} />
        )}
        {maySetTemplates && maySetPolicies && (
          <NavLink to={templatesRouteRef} label={t('templates.title')} />
        )}
        {maySetTemplates && (
          <NavLink to={generationRouteRef} label={t('generationReport.nav')} />
        )}
      </ul>
    </nav>
  );
}

function NavLink(props: {
  to: RouteRef<undefined> | SubRouteRef<undefined>;
  label: string;
  /** Whether the link preserves the current fleet filter. */
  filtered?: boolean;
}) {
  const href = useRouteRef(props.to)?.();
  const { pathname, search } = useLocation();
  const filter = queryOf(new URLSearchParams(search), FILTER_KEYS);
  return (
    <li>
      <Link
        href={props.filtered && filter ? `${href}?${filter}` : href}
        standalone
        aria-current={isCurrent(href, pathname)}
      >
        {props.label}
      </Link>
    </li>
  );
}

function isCurrent(href: string | undefined, pathname: string) {
  const plain = (path: string) => path.replace(/\/$/, '');
  return href !== undefined && plain(href) === plain(pathname)
    ? 'page'
    : undefined;
}
