/** Messages for the fleet navigation and the approvals page. */
export const inboxTexts = {
  nav: {
    label: 'Promotions',
    pipelines: 'Pipelines',
    approvals: 'Needs my approval',
    approvalsCount: 'Needs my approval ({{number}})',
    freezes: 'Freezes',
    policies: 'Policies',
    environments: 'Environments',
  },
  inbox: {
    title: 'Needs my approval',
    empty: 'Nothing needs your approval',
    emptyHint: 'Promotions that need your approval appear here.',
    notWaiting: 'This does not wait for you',
    notWaitingHint:
      'It has been decided or withdrawn, or other people are asked.',
    all: 'Show all that needs my approval',
    heading: '{{freight}} to {{stage}}',
    show: 'Show on the page of its pipeline',
    showOf:
      'Show on the page of its pipeline: {{freight}} for {{stage}} of {{pipeline}}',
    requestedBy: 'Requested by',
    shipsWith: 'Ships together with {{freight}}',
    alsoMissing: 'You can already decide. It also waits for:',
    byPolicy: 'A policy promotes it once it is approved.',
    changes: 'What changes',
    decision: 'Decision',
    approved: 'You approved {{freight}} for {{stage}}.',
    rejected: 'You rejected {{freight}} for {{stage}}.',
    waitsFor_one: 'It waits for {{count}} more approval.',
    waitsFor_other: 'It waits for {{count}} more approvals.',
    takeBack: 'Withdraw my decision',
    takeBackOf: 'Withdraw my decision about {{freight}} for {{stage}}',
    takenBack: 'Your decision about {{freight}} for {{stage}} is withdrawn.',
    more: 'Load more',
  },
} as const;
