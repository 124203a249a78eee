/** Messages shared by the fleet pages. */
export const filterTexts = {
  filters: {
    label: 'Filters',
    mine: 'Mine',
    entityRef: 'Component',
    owner: 'Owner',
    system: 'System',
    domain: 'Domain',
    type: 'Type',
    tag: 'Tag',
    environment: 'Environment',
    search: 'Search',
    clear: 'Clear filters',
    reload: 'Choices not loaded: reload',
  },
  csv: { export: 'Export CSV', failed: 'Nothing was exported' },
} as const;
