import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { CommonOptions, parseDurationOption, runSession } from './session';

interface Options extends CommonOptions {
  environment: string[];
  pipeline?: string[];
  reason: string;
  for?: string;
}

/** Creates a freeze that begins now. */
export function run(
  [name]: string[],
  options: Options,
  io: Io,
): Promise<number> {
  const { environment: environments, pipeline: pipelines, reason } = options;
  const from = new Date(io.now()).toISOString();
  const to =
    options.for &&
    new Date(
      io.now() + parseDurationOption('--for', options.for),
    ).toISOString();
  return runSession('', options, io, async ({ client, result }) => {
    const selected = await Promise.all(
      (pipelines ?? []).map(it => client.getPipeline(it)),
    );
    const entityRefs = pipelines && [
      ...new Set(selected.map(it => it.entityRef)),
    ];
    const selection = { environments, entityRefs };
    const { stages } = await client.previewFreeze({ selection });
    if (stages === 0) {
      throw new CliError(
        'usage',
        `No selected stage is in ${formatList(environments, 'or')}, so nothing would be frozen. Check the names.`,
      );
    }
    result.freeze = await client.createFreeze({
      name,
      reason,
      selection,
      windows: [{ from, ...(to && { to }) }],
    });
    return `${stages} ${stages === 1 ? 'stage is' : 'stages are'} frozen until ${to || 'the freeze is ended on the Freezes page'}.`;
  });
}
