import { z } from 'zod';

const labels = z.record(z.string(), z.string()).default({});

/** An Alert of Flux, as far as it says what objects are. */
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

/** An object of Flux, as far as Alerts choose by it. */
interface Chosen {
  kind: string;
  namespace: string;
  name: string;
  labels: Record<string, string>;
}

/** The Alerts that say something for promotions. */
export function alertsIn(items: unknown[]): Alert[] {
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
 * What each Alert about the object adds to its events; where there is none,
 * nothing is added once.
 */
export function addedTo(
  { kind, namespace, name, labels: own }: Chosen,
  alerts: Alert[],
): Array<Record<string, string>> {
  const about = alerts.filter(({ metadata, spec }) =>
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
  return about.length > 0 ? about.map(({ spec }) => spec.eventMetadata) : [{}];
}
