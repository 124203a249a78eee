import {
  instantName,
  Investigation,
  personName,
  StageChange,
} from '@promotions/backstage-plugin-promotions-common/internal';

const TIME_WIDTH = '2026-01-12 14:01 UTC'.length;

/** Lists what changed, and what speaks against a rollback. */
export function formatInvestigation(
  stage: string,
  { changes, gaps, answers }: Investigation,
): string[] {
  const open = answers.filter(it => it.status !== 'Met');
  const verdict = open.some(it => it.status === 'Unmet')
    ? 'Reasons against a rollback:'
    : 'It is not yet known whether a rollback is justified:';
  return [
    '',
    `What changed in ${stage}, newest first:`,
    ...changes.flatMap(formatChange),
    ...gaps.map(gap => `  Note: ${oneLine(gap)}`),
    ...(open.length > 0 ? ['', verdict] : []),
    ...open.map(it => `  ${oneLine(it.message)}`),
  ];
}

function formatChange(change: StageChange): string[] {
  const { kind, at, title, target, by, commit, detail, url } = change;
  const heading = [
    kind === 'failure' && '!',
    kind === 'commit' ? `'${title}'` : title,
    target && `on ${target}`,
    by && `by ${personName(by)}`,
    commit && `(${commit.slice(0, 8)})`,
  ];
  const time = at ? instantName(at) : 'Time unknown';
  return [heading.filter(Boolean).join(' '), detail, url]
    .flatMap(text => (text ? oneLine(text) : []))
    .map((text, n) => `  ${(n > 0 ? '' : time).padEnd(TIME_WIDTH)}  ${text}`);
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ');
}
