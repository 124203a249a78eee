import {
  Freeze,
  FreezeRequest,
  Policy,
  PolicyRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { assertPosition, orThrow } from './declarations';
import { ruleCommands } from './ruleCommands';
import { summarizePolicy } from './ruleEntries';
import { parseFreeze, parsePolicy } from './schemas';

/*
 * Policies and freezes managed through the API, in addition to those in the
 * configuration. A change immediately wakes the pipelines that matched before
 * or match now.
 */

export const {
  list: listPolicies,
  draft: draftPolicy,
  create: createPolicy,
  update: updatePolicy,
  delete: deletePolicy,
} = ruleCommands<Policy, PolicyRequest>({
  kind: 'policy',
  sources: ({ configured, store }) => ({
    configured: configured.policies,
    list: store.listPolicies,
    get: store.getPolicy,
    create: store.createPolicy,
    update: store.updatePolicy,
    delete: store.deletePolicy,
  }),
  parse({ position = 0, ...fields }, audit, { registry }) {
    assertPosition(position);
    const parsed = orThrow(parsePolicy(fields, { registry }));
    return { ...parsed, ...audit, position, source: 'database' };
  },
  summarize: summarizePolicy,
});

export const {
  list: listFreezes,
  draft: draftFreeze,
  create: createFreeze,
  update: updateFreeze,
  delete: deleteFreeze,
} = ruleCommands<Freeze, FreezeRequest>({
  kind: 'freeze',
  sources: ({ configured, store }) => ({
    configured: configured.freezes,
    list: store.listFreezes,
    get: store.getFreeze,
    create: store.createFreeze,
    update: store.updateFreeze,
    delete: store.deleteFreeze,
  }),
  parse: (request, audit) => ({
    ...orThrow(parseFreeze(request)),
    ...audit,
    source: 'database',
  }),
  summarize: freeze => freeze.reason,
});
