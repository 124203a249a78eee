import { MAX_SET_SIZE } from '../../model';
import { checkGates } from '../gates/checkGates';
import { Work } from '../../lib/budget';
import { formatDuration } from '../../lib/time';
import { Cursor } from '../Cursor';
import { durationAt } from '../durations';
import { REPORTED_CONDITIONS } from '../names';
import { DEFAULT_EVERY } from '../normalize';
import { DocumentReach, DocumentRegistry } from '../registry';
import { Report } from '../Report';
import { formatList } from '../../lib/sentences';
import { didYouMean, formatValue } from '../../lib/suggest';
import { checkLinks } from './links';
import { checkPhases } from './phases';
import { checkTarget, targetNames } from './targets';

/**
 * Checks that the targets, conditions and gates of each stage are consistent.
 */
export function* checkStages(
  spec: Cursor,
  options: {
    registry: DocumentRegistry;
    reach?: DocumentReach;
    report: Report;
    environments?: ReadonlySet<string>;
  },
): Work {
  const { report, environments } = options;
  const stages = spec.get('stages').items();
  const targets = new Map(
    stages.flatMap(stage => {
      const { text } = stage.get('name');
      return text === undefined ? [] : [[text, targetNames(stage)] as const];
    }),
  );
  for (const [index, stage] of stages.entries()) {
    yield { path: stage.path };
    checkEnvironment(stage, environments, report);
    checkRequiredTargets(stage, report);
    checkConditions(stage, report);
    checkHealthy(stage, report);
    checkTogether(spec, stage, report);
    checkPhases(stage, report);
    yield* checkLinks(stage, report);
    yield* checkGates(stage.get('gates').items(), {
      ...options,
      targets,
      withoutUpstream: isWithoutUpstream(stage, index),
    });
  }
}

/** Whether the stage takes no freight from another stage. */
function isWithoutUpstream(stage: Cursor, index: number): boolean {
  const requests = stage.get('freight');
  return requests.exists
    ? requests
        .items()
        .every(request =>
          request.get('sources').exists
            ? request.get('sources').get('stages').items().length === 0
            : index === 0,
        )
    : index === 0;
}

function checkEnvironment(
  stage: Cursor,
  known: ReadonlySet<string> | undefined,
  report: Report,
) {
  const { text, path } = stage.get('environment');
  if (text !== undefined && known && !known.has(text)) {
    report.add(
      path,
      `Unknown environment ${formatValue(text)}.${didYouMean(text, known)} ${
        known.size > 0
          ? `Available environments: ${formatList(
              [...known].map(formatValue),
            )}.`
          : 'No environments are defined.'
      }`,
    );
  }
}

function checkRequiredTargets(stage: Cursor, report: Report) {
  const required = stage.get('requiredTargets');
  const count = stage.get('targets').items().length;
  if (Number.isInteger(required.number) && Number(required.number) > count) {
    report.add(
      required.path,
      `The stage requires ${required.number} targets but has only ${count} ${
        count === 1 ? 'target' : 'targets'
      }. ${
        count > 0 ? `Use at most ${count}, or add targets` : 'Add targets'
      }.`,
    );
  }
}

function checkTogether(spec: Cursor, stage: Cursor, report: Report) {
  const together = stage.get('promotion').get('together');
  const requests = stage.get('freight');
  const { length } = (requests.exists ? requests : spec.get('origins')).items();
  if (together.value === true && length > MAX_SET_SIZE) {
    report.add(
      together.path,
      `The stage takes ${length} origins, but at most ${MAX_SET_SIZE} can be promoted together. List fewer in its \`freight\`.`,
    );
  }
}

function checkConditions(stage: Cursor, report: Report) {
  const targets = targetNames(stage);
  for (const watch of stage.get('conditions').items()) {
    const type = watch.get('type');
    if (type.text !== undefined && REPORTED_CONDITIONS.includes(type.text)) {
      report.add(
        type.path,
        `The condition type ${formatValue(
          type.text,
        )} is reserved by Promotions. Use another type.`,
      );
    }
    checkTarget(watch.get('target'), targets, report);
    checkLifetime(watch, report);
  }
}

/** Checks that a condition does not expire before its next poll. */
function checkLifetime(watch: Cursor, report: Report) {
  const ttl = watch.get('ttl');
  const every = watch.get('every');
  if (ttl.exists && durationAt(ttl, 0) < durationAt(every, DEFAULT_EVERY)) {
    report.add(
      ttl.path,
      `The condition would expire before it is checked again. Set \`ttl\` to at least the value of \`every\` (${formatValue(
        every.text ?? formatDuration(DEFAULT_EVERY),
      )}).`,
    );
  }
}

/**
 * Conditions can also be reported externally, so an unknown type is an error
 * only if it looks like a typo of a known one.
 */
function checkHealthy(stage: Cursor, report: Report) {
  const watched = stage
    .get('conditions')
    .items()
    .flatMap(watch => watch.get('type').text ?? []);
  const known = new Set([...watched, ...REPORTED_CONDITIONS]);
  for (const type of stage.get('healthy').items()) {
    if (type.text === undefined || known.has(type.text)) {
      continue;
    }
    const suggestion = didYouMean(type.text, known);
    if (suggestion) {
      report.add(
        type.path,
        `Unknown condition ${formatValue(type.text)}.${suggestion}`,
      );
    }
  }
}
