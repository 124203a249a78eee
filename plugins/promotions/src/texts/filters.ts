/** Messages shared by the fleet pages. */
export const filterTexts = {
  filters: {
    label: 'Filters',
    mine: 'Owned by me',
    entityRef: 'Component',
    owner: 'Owner',
    system: 'System',
    domain: 'Domain',
    type: 'Type',
    tag: 'Tag',
    environment: 'Environment',
    search: 'Search',
    clear: 'Clear filters',
    reload: 'Reload filter options',
  },
  csv: { export: 'Export CSV', failed: 'Export failed' },
} as const;
