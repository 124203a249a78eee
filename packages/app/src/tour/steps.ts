export interface TourStep {
  title: string;
  text: string;
  /** Each link has a path in this app, or in the simulated cluster. */
  links: Array<{ label: string; path: string; inCluster?: true }>;
}

const pipeline = (title: string) => ({
  label: `Open ${title}`,
  path: `/catalog/default/component/${title.toLowerCase()}/promotions`,
});

const page = (label: string, path: string) => ({
  label,
  path: `/promotions/${path}`,
});

const cluster = (component: string) => ({
  label: 'Open the simulated cluster',
  path: `/#${component}`,
  inCluster: true as const,
});

/** The steps start where the stories of the demo's history end. */
export const TOUR_STEPS: TourStep[] = [
  {
    title: 'Release an image with Argo CD',
    text: 'Orders follows the GitOps recipe; Source shows its 20-line pipeline. Its newest image is healthy in staging. In prod, select Review, and then Approve. Select View pull request, and then Merge. Argo CD, which is simulated, then deploys it.',
    links: [pipeline('Orders'), cluster('orders')],
  },
  {
    title: 'Promote to production',
    text: 'The newest version of Podinfo is in dev. Promote it to staging; the dialog lists its commits and previews the diff. Once staging has verified it, promote it to prod.',
    links: [pipeline('Podinfo')],
  },
  {
    title: 'Check whether a commit is in production',
    text: 'Search by a hash or by words of a title. Follow the link to the first version, and select Compare to get release notes.',
    links: [page('Search for “content type”', 'versions?search=content+type')],
  },
  {
    title: 'Handle an outside change',
    text: 'In the simulated cluster, select Revert in git next to prod of podinfo, as an engineer might during an incident. A few seconds later, the card shows what runs and who changed it. The revert counts as a rollback: select Keep to accept the earlier version.',
    links: [cluster('podinfo'), pipeline('Podinfo')],
  },
  {
    title: 'See why a version is blocked',
    text: 'Checkout needs both staging stages, and its newest version is unhealthy in staging-b. Select Fix next to that health check in the simulated cluster. A few seconds later, you can promote to prod.',
    links: [pipeline('Checkout'), cluster('checkout')],
  },
  {
    title: 'Approve a release',
    text: 'Billing needs two release managers. Ada has requested a promotion, and Rolf has approved it. Select Review, and then Approve to start it.',
    links: [page('Open your approvals', 'approvals')],
  },
  {
    title: 'Release a train',
    text: 'Rolf has requested the three components of Shop as one train. Open it, select Review and approve, and then Approve. Inventory goes first, and each of the others waits until the one that it depends on is verified.',
    links: [
      { label: 'Open Shop', path: '/catalog/default/system/shop/promotions' },
    ],
  },
  {
    title: 'Follow a rollback',
    text: 'The last release of Search failed a smoke test, so a policy rolled prod back. Find it in the history, and promote the fix from staging. The task that posts to the chat only warns, because the simulated chat is down.',
    links: [pipeline('Search')],
  },
  {
    title: 'Verify a version again',
    text: 'In the simulated cluster, break the smoke tests of search in staging, and release a new version. When verification has failed, fix the smoke tests, and select Investigate and then Verify again. Nothing is redeployed.',
    links: [cluster('search'), pipeline('Search')],
  },
  {
    title: 'Freeze production',
    text: 'Switch to Sam SRE in the sidebar, select New freeze, and freeze production from now on. To let one version of Accounts through, select Why not? in prod, and then Override requirements.',
    links: [page('Open the freezes', 'freezes'), pipeline('Accounts')],
  },
  {
    title: 'Review delivery',
    text: 'The metrics chart the last 30 days, including four rollbacks.',
    links: [page('Open the metrics', 'metrics')],
  },
  {
    title: 'See an invalid document',
    text: 'Newsletter shows each error in its pipeline document, with the position.',
    links: [pipeline('Newsletter')],
  },
  {
    title: 'Roll out a template',
    text: 'Four components share one template. Switch to Pia Platform, and preview version 2, which would break Mailer.',
    links: [page('Open the templates', 'templates')],
  },
];
