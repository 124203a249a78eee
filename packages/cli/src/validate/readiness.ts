import { StageReadiness } from '@promotions/backstage-plugin-promotions-common';
import { READINESS_TITLES } from '@promotions/backstage-plugin-promotions-common/internal';
import { Io, print } from '../io';
import { connect, ServerOptions } from '../server/connect';

const STATUS_LABELS = { ok: 'ok', open: 'OPEN', unchecked: 'not checked' };

/** Asks the backend whether a document's new stages are ready. A failure changes no exit code. */
export async function checkReadiness(
  document: string,
  { entity: entityRef, ...options }: ServerOptions & { entity?: string },
  io: Io,
): Promise<StageReadiness[]> {
  if (entityRef === undefined) {
    return [];
  }
  try {
    const client = connect(options, io);
    return (await client.checkDocumentReadiness({ entityRef, document }))
      .stages;
  } catch (error) {
    const { message } = error as Error;
    print(io.stderr, `The stages' readiness was not checked. ${message}`);
    return [];
  }
}

export function formatReadiness({ pipeline, stage, items }: StageReadiness) {
  const count = items.filter(it => it.status === 'open').length;
  const answer =
    count > 0 ? `No, ${count} of ${items.length} open.` : 'No problems found.';
  return [
    `Is ${stage} of ${pipeline} ready? ${answer}`,
    ...items.map(({ check, status, message }) => {
      const title = READINESS_TITLES[check] ?? check;
      return `  ${STATUS_LABELS[status].padEnd(11)}  ${title}: ${message}`;
    }),
  ].join('\n');
}
