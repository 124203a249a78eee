import { InputError } from '@backstage/errors';
import {
  Freeze,
  Page,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { isFreezeOver } from '@promotions/backstage-plugin-promotions-common/internal';
import { ulid } from 'ulid';
import { Precondition } from '../../database/administration/conflicts';
import { DescribeStage } from '../../database/Store';
import { environmentsNamedBy } from '../../outbound/environments/currentNames';
import { Environments } from '../../outbound/environments/Environments';
import { describeUnknownEnvironments } from '../../outbound/environments/unknownNames';
import { Actor } from '../callers';
import {
  assertNameIsFree,
  assertNotConfigured,
  AuditFields,
  orNotFound,
} from './declarations';
import { ruleEntries } from './ruleEntries';
import { PipelineAccess } from '../PipelineAccess';

type PageQuery = { limit: number; cursor?: string };

type Write<Subject> = (
  subject: Subject,
  now: Date,
  describeStage: DescribeStage,
  actor: string,
) => Promise<string[] | undefined>;

interface RuleKind<Rule, Request> {
  kind: 'policy' | 'freeze';
  sources(access: PipelineAccess): {
    configured: readonly Rule[];
    list(query: PageQuery): Promise<Page<Rule>>;
    get(id: string): Promise<Rule | undefined>;
    create: Write<Rule>;
    update: Write<Rule & Precondition>;
    delete: Write<string>;
  };
  /** @throws InputError that lists the invalid fields */
  parse(request: Request, audit: AuditFields, access: PipelineAccess): Rule;
  /** Describes the rule's effect for the timeline. */
  summarize(rule: Rule): string;
}

/**
 * Creates the commands for policies or freezes. They throw a ConflictError if
 * the name is taken, or if the rule is defined in the configuration.
 */
export function ruleCommands<
  Rule extends Policy | Freeze,
  Request extends Precondition,
>({ kind, sources, parse, summarize }: RuleKind<Rule, Request>) {
  const stored = async (access: PipelineAccess, id: string) => {
    assertNotConfigured(id, sources(access).configured, kind);
    return orNotFound(await sources(access).get(id), kind, id);
  };
  /** Returns the rule that a request would store, as a new one or in place of `id`. */
  const draft = async (
    access: PipelineAccess,
    request: Request,
    actor: Actor,
    id?: string,
  ) => {
    const replaced = id === undefined ? undefined : await stored(access, id);
    const { expectedUpdatedAt: _, ...fields } = request;
    const now = access.now();
    const audit = {
      id: id ?? ulid(now.getTime()),
      createdBy: replaced ? replaced.createdBy : actor.ref,
      createdAt: replaced ? replaced.createdAt : now.toISOString(),
      updatedBy: actor.ref,
      updatedAt: now.toISOString(),
    };
    const rule = parse(replaced ? (fields as Request) : request, audit, access);
    assertNameIsFree(rule, sources(access).configured);
    await assertEnvironmentsExist(access, rule, now);
    return rule;
  };
  const changeOf = (rule: Rule, now: Date, { ref: actor }: Actor) =>
    [
      now,
      ruleEntries(kind, rule, summarize(rule), { actor, now }),
      actor,
    ] as const;

  return {
    /** The first page starts with the configured rules. */
    async list(access: PipelineAccess, query: PageQuery): Promise<Page<Rule>> {
      const { configured, list } = sources(access);
      const page = await list(query);
      return query.cursor === undefined
        ? { ...page, items: [...configured, ...page.items] }
        : page;
    },

    draft,

    async create(access: PipelineAccess, request: Request, actor: Actor) {
      const rule = await draft(access, request, actor);
      const now = new Date(rule.updatedAt!);
      await sources(access).create(rule, ...changeOf(rule, now, actor));
      return rule;
    },

    async update(
      access: PipelineAccess,
      id: string,
      request: Request,
      actor: Actor,
    ) {
      const { expectedUpdatedAt } = request;
      const rule = await draft(access, request, actor, id);
      const now = new Date(rule.updatedAt!);
      const woken = await sources(access).update(
        { ...rule, expectedUpdatedAt },
        ...changeOf(rule, now, actor),
      );
      orNotFound(woken, kind, id);
      return rule;
    },

    async delete(access: PipelineAccess, id: string, actor: Actor) {
      const change = changeOf(await stored(access, id), access.now(), actor);
      orNotFound(await sources(access).delete(id, ...change), kind, id);
    },
  };
}

/** @throws InputError if the rule names an environment that does not exist */
async function assertEnvironmentsExist(
  { configured, store }: PipelineAccess,
  rule: Policy | Freeze,
  now: Date,
): Promise<void> {
  const names = environmentsNamedBy(rule);
  // An update must be able to end a freeze whose environment has been removed.
  if (names.length === 0 || ('windows' in rule && isFreezeOver(rule, now))) {
    return;
  }
  // Not from the cache, because another replica may just have created one.
  const environments = new Environments([
    ...(configured.environments ?? []),
    ...(await store.listEnvironments()),
  ]);
  const problems = describeUnknownEnvironments(environments, names);
  if (problems.length > 0) {
    throw new InputError(`environments: ${problems.join(' ')}`);
  }
}
