import { z } from 'zod';

const labels = z.record(z.string(), z.string()).default({});

/** The fields of a Flux Alert that select objects and add metadata. */
const alert = z.looseObject({
  metadata: z.looseObject({ namespace: z.string() }),
  spec: z.looseObject({
    suspend: z.boolean().default(false),
    eventMetadata: labels,
    eventSources: z.array(
      z.looseObject({
        kind: z.string(),
        name: z.string(),
        namespace: z.string().optional(),
        matchLabels: labels,
      }),
    ),
  }),
});

type Alert = z.output<typeof alert>;

/** The fields of a Flux object that Alerts select by. */
interface FluxObject {
  kind: string;
  namespace: string;
  name: string;
  labels: Record<string, string>;
}

/** Returns the active Alerts that add `promotions.*` metadata. */
export function parseAlerts(items: unknown[]): Alert[] {
  return items.flatMap(item => {
    const { data } = alert.safeParse(item);
    const adds = Object.keys(data?.spec.eventMetadata ?? {});
    return data &&
      !data.spec.suspend &&
      adds.some(key => key.startsWith('promotions.'))
      ? [data]
      : [];
  });
}

/**
 * Returns the event metadata of each Alert that selects the object, or one
 * empty record if none does.
 */
export function alertMetadataFor(
  { kind, namespace, name, labels: own }: FluxObject,
  alerts: Alert[],
): Array<Record<string, string>> {
  const matching = alerts.filter(({ metadata, spec }) =>
    spec.eventSources.some(
      source =>
        source.kind === kind &&
        (source.namespace ?? metadata.namespace) === namespace &&
        ['*', name].includes(source.name) &&
        Object.entries(source.matchLabels).every(
          ([key, value]) => own[key] === value,
        ),
    ),
  );
  return matching.length > 0
    ? matching.map(({ spec }) => spec.eventMetadata)
    : [{}];
}
