import {
  Calendar,
  CalendarRule,
  Policy,
  TimeWindow,
  WindowGate,
} from '@promotions/backstage-plugin-promotions-common';
import {
  matchingStages,
  openSpans,
  RuledStage,
  Span,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { DatedFreeze } from '../../database/administration/pastFreezes';
import { toIso } from '../../database/sql/rows';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { Reach } from './Reach';
import { isWindow, RuledPipeline } from './RuledPipelines';

const MAX_RULES = 200;
const MAX_LISTED_PIPELINES = 20;

type Times = Pick<CalendarRule, 'spans' | 'cutAt' | 'timeZones'>;

/** Gates that have identical windows. */
interface Group {
  gate: WindowGate;
  policies: Set<string>;
  reach: Reach;
}

/**
 * Collects the freezes and window gates that apply to pipelines in one month.
 */
export class MonthRules {
  readonly #freezes: Array<{ freeze: DatedFreeze; times: Times; reach: Reach }>;
  readonly #policies: Policy[];
  readonly #groups = new Map<string, Group>();

  constructor(
    rules: { policies: Policy[]; freezes: DatedFreeze[] },
    private readonly month: Span,
  ) {
    this.#policies = rules.policies.filter(({ gates }) => gates.some(isWindow));
    this.#freezes = rules.freezes
      .map(freeze => ({
        freeze,
        times: timesOf(freeze.windows, [], effectiveSpan(freeze, month)),
        reach: new Reach(MAX_LISTED_PIPELINES),
      }))
      .filter(({ times }) => times.spans.length > 0);
  }

  add(pipeline: RuledPipeline): void {
    const { entity, stages } = pipeline;
    for (const { freeze, reach } of this.#freezes) {
      reach.add(pipeline, matchingStages(freeze, entity, stages));
    }
    const gated = new Map<Group, Set<RuledStage>>();
    for (const { gate, stage, policy } of this.#gatesOf(pipeline)) {
      const group = this.#groupOf(gate);
      gated.set(group, (gated.get(group) ?? new Set<RuledStage>()).add(stage));
      if (policy) {
        group.policies.add(policy);
      }
    }
    gated.forEach((gatedStages, { reach }) =>
      reach.add(pipeline, [...gatedStages]),
    );
  }

  async result(): Promise<Pick<Calendar, 'rules' | 'moreRules'>> {
    const freezes = this.#freezes
      .filter(({ reach }) => reach.stages > 0)
      .map<CalendarRule>(({ freeze, times, reach }) => ({
        kind: 'freeze',
        name: freeze.name,
        title: freeze.title,
        reason: freeze.reason,
        endedAt: freeze.endedAt,
        policies: [],
        ...times,
        reach: reach.result(),
      }));
    const groups = [...this.#groups.values()].sort(
      (a, b) => b.reach.stages - a.reach.stages,
    );
    const windows = await runInSlices(
      mapInSlices(groups.slice(0, MAX_RULES), group => this.#ruleOf(group)),
    );
    // Editing a freeze ends its previous version. Ended freezes must not
    // displace active rules.
    const active = [...freezes.filter(item => !item.endedAt), ...windows];
    const ended = freezes.filter(item => item.endedAt).reverse();
    const included = new Set([...active, ...ended].slice(0, MAX_RULES));
    const rules = [...freezes, ...windows].filter(rule => included.has(rule));
    return { rules, moreRules: freezes.length + groups.length - rules.length };
  }

  #gatesOf({ entity, stages, windows }: RuledPipeline): Array<{
    gate: WindowGate;
    stage: RuledStage;
    policy?: string;
  }> {
    return [
      ...stages.flatMap(stage =>
        windows
          .filter(own => own.stage === stage.name)
          .map(({ gate }) => ({ gate, stage })),
      ),
      ...this.#policies.flatMap(policy =>
        matchingStages(policy, entity, stages).flatMap(stage =>
          policy.gates
            .filter(isWindow)
            .map(gate => ({ gate, stage, policy: policy.name })),
        ),
      ),
    ];
  }

  #groupOf(gate: WindowGate): Group {
    const key = [gate.allow, gate.deny]
      .map(windows => windows.map(keyOf).sort().join(';'))
      .join('|');
    const group = this.#groups.get(key) ?? {
      gate,
      policies: new Set<string>(),
      reach: new Reach(MAX_LISTED_PIPELINES),
    };
    this.#groups.set(key, group);
    return group;
  }

  #ruleOf({ gate, policies, reach }: Group): CalendarRule {
    const { name, allow, deny } = gate;
    const rule = { name, policies: [...policies], reach: reach.result() };
    return allow.length === 0 && deny.length > 0
      ? { kind: 'closed', ...rule, ...timesOf(deny, [], this.month) }
      : { kind: 'open', ...rule, ...timesOf(allow, deny, this.month) };
  }
}

function keyOf(window: TimeWindow): string {
  return 'schedule' in window
    ? `${window.schedule} ${window.duration} ${window.timeZone}`
    : `${window.from} ${window.to}`;
}

/**
 * A freeze only applies from its last update until it ends, regardless of its
 * windows.
 */
function effectiveSpan(freeze: DatedFreeze, { from, to }: Span): Span {
  const since = freeze.updatedAt ?? freeze.createdAt;
  return {
    from: since ? Math.max(from, Date.parse(since)) : from,
    to: freeze.endedAt ? Math.min(to, Date.parse(freeze.endedAt)) : to,
  };
}

function timesOf(allow: TimeWindow[], deny: TimeWindow[], range: Span): Times {
  const { spans, cutAt } = openSpans({ allow, deny }, range);
  const zones = [...allow, ...deny].flatMap(window =>
    'schedule' in window ? window.timeZone : [],
  );
  return {
    spans: spans.map(({ from, to }) => ({ from: toIso(from), to: toIso(to) })),
    cutAt: cutAt === undefined ? undefined : toIso(cutAt),
    timeZones: [...new Set(zones)],
  };
}
