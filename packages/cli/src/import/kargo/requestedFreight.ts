import type { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { Resource } from '../Format';
import { SourceNode } from '../SourceNode';

type Sources = NonNullable<
  NonNullable<StageDocument['freight']>[number]['sources']
>;

/** An entry of `requestedFreight`, with Kargo's names. */
export interface Request {
  node: SourceNode;
  warehouse: string;
  direct: boolean;
  upstreams: { name: string; node: SourceNode }[];
  options: Omit<Sources, 'direct' | 'stages'>;
}

/** Reads the freight that each stage can receive, by the name of the stage. */
export function readRequests(stages: Resource[]): Map<string, Request[]> {
  const specs = new Map(
    stages.map(({ name, node }) => [name, node.get('spec')]),
  );
  const requests = new Map<string, Request[]>();
  for (const [name, spec] of specs) {
    const old = spec.get('subscriptions');
    if (spec.get('requestedFreight').exists && old.value()) {
      old.changed('`requestedFreight` is used instead, as in Kargo.');
    }
    requests.set(
      name,
      old.exists && !spec.get('requestedFreight').exists
        ? readSubscriptions(name, specs)
        : spec.get('requestedFreight').required().items().flatMap(readRequest),
    );
  }
  return withoutDeadEnds(requests);
}

function readRequest(node: SourceNode): Request[] {
  const kind = node.get('origin', 'kind');
  if ((kind.string() ?? 'Warehouse') !== 'Warehouse') {
    kind.untranslated('Expected `Warehouse`.');
  }
  const warehouse = node.get('origin', 'name').required().string();
  const sources = node.get('sources');
  const soakTime = sources.get('requiredSoakTime').string();
  const direct = sources.get('direct').boolean() ?? false;
  const upstreams = sources.get('stages').items().flatMap(toUpstream);
  const options = {
    availabilityStrategy: readChoice(
      sources.get('availabilityStrategy'),
      'OneOf',
      'All',
    ),
    // Kargo's API writes `1h` as `1h0m0s`.
    requiredSoakTime: soakTime?.replace(/(?<![\d.])0+[hms]/g, '') || undefined,
    selection: readChoice(
      sources.get('autoPromotionOptions', 'selectionPolicy'),
      'NewestFreight',
      'MatchUpstream',
    ),
  };
  return warehouse ? [{ node, warehouse, direct, upstreams, options }] : [];
}

function toUpstream(node: SourceNode): Request['upstreams'] {
  const name = node.string();
  return name ? [{ name, node }] : [];
}

/** Returns undefined for the default. */
function readChoice<T extends string>(
  node: SourceNode,
  usual: string,
  other: T,
) {
  const value = node.string() || usual;
  if (value !== usual && value !== other) {
    node.untranslated(`Expected \`${usual}\` or \`${other}\`.`);
  }
  return value === other ? other : undefined;
}

/** Before Kargo 0.8, a stage had `subscriptions`, and took whatever its upstream stages had. */
function readSubscriptions(
  stage: string,
  specs: Map<string, SourceNode>,
): Request[] {
  const subscriptionsOf = (name: string) =>
    specs.get(name)?.get('subscriptions');
  const upstreamsOf = (name: string) =>
    subscriptionsOf(name)
      ?.get('upstreamStages')
      .items()
      .flatMap(item => toUpstream(item.get('name'))) ?? [];
  const warehouseOf = (name: string) =>
    subscriptionsOf(name)?.get('warehouse').string();
  const ancestors = new Set([stage]);
  ancestors.forEach(name =>
    upstreamsOf(name).forEach(each => ancestors.add(each.name)),
  );
  const node = subscriptionsOf(stage)!;
  const warehouses = new Set(
    [...ancestors].flatMap(
      name =>
        warehouseOf(name) ??
        // An upstream stage can already have the newer field.
        specs
          .get(name)
          ?.get('requestedFreight')
          .items()
          .flatMap(item => item.get('origin', 'name').string() ?? []) ??
        [],
    ),
  );
  if (warehouses.size === 0) {
    node.untranslated(
      node.get('repos').exists
        ? 'Kargo has not supported `repos` since 0.2. Move them to a Warehouse, name it in `warehouse`, and import again.'
        : 'Neither `warehouse` nor `upstreamStages` leads to a Warehouse in the input, so the stage takes no versions.',
    );
  }
  return [...warehouses].map(warehouse => ({
    node,
    warehouse,
    direct: warehouseOf(stage) === warehouse,
    upstreams: upstreamsOf(stage),
    options: {},
  }));
}

/**
 * Removes the upstream stages that never get the requested freight. Kargo
 * accepts them, but a pipeline document does not.
 */
function withoutDeadEnds(all: Map<string, Request[]>): Map<string, Request[]> {
  const live = new Set<Request>();
  const supplies = (stage: string, warehouse: string) =>
    all
      .get(stage)
      ?.some(each => each.warehouse === warehouse && live.has(each));
  for (let size = -1; size !== live.size;) {
    size = live.size;
    for (const request of [...all.values()].flat()) {
      const { direct, upstreams, warehouse, options } = request;
      const count = upstreams.filter(({ name }) =>
        supplies(name, warehouse),
      ).length;
      if (
        direct ||
        (count > 0 &&
          (!options.availabilityStrategy || count === upstreams.length))
      ) {
        live.add(request);
      }
    }
  }
  const prune = (request: Request): Request[] => {
    const { warehouse, node } = request;
    const upstreams = request.upstreams.filter(upstream => {
      if (!supplies(upstream.name, warehouse)) {
        upstream.node.untranslated(
          all.has(upstream.name)
            ? `Stage \`${upstream.name}\` never gets versions from \`${warehouse}\`, so it is left out as a source.`
            : `Stage \`${upstream.name}\` is not in the input, so it is left out as a source. Add its file and import again.`,
        );
      }
      return supplies(upstream.name, warehouse);
    });
    if (!request.direct && request.upstreams.length === 0) {
      node.untranslated(
        'The request has no source, so it gets no versions in Kargo either. Set `sources.direct` or `sources.stages`.',
      );
    }
    return live.has(request) ? [{ ...request, upstreams }] : [];
  };
  return new Map(
    [...all].map(([name, requests]) => [name, requests.flatMap(prune)]),
  );
}

/** Sorts stages so that each follows its upstream stages, and otherwise keeps their order. */
export function upstreamFirst(
  stages: Resource[],
  requests: Map<string, Request[]>,
): Resource[] {
  const byName = new Map(stages.map(stage => [stage.name, stage]));
  const visited = new Set<string>();
  const visit = (name: string): Resource[] => {
    const stage = byName.get(name);
    if (!stage || visited.has(name)) {
      return [];
    }
    visited.add(name);
    const upstreams = (requests.get(name) ?? []).flatMap(
      request => request.upstreams,
    );
    return [...upstreams.flatMap(upstream => visit(upstream.name)), stage];
  };
  return stages.flatMap(({ name }) => visit(name));
}
