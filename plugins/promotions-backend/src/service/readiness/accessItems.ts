import { SYNC_STEPS } from '@promotions/backstage-plugin-promotions-common/internal';
import { DeclaredPush } from '../../execution/desiredState/declaredPushes';
import { CheckResult } from '../../execution/preflight/findProblems';
import { FileCheck } from '../../execution/preview/fileCheck';
import { Item, ok, open, Outcome, unchecked } from './items';

/** What the checks of a stage's steps have found. */
export interface AccessFacts {
  checks: CheckResult[];
  /** Why the grants do not allow the steps, or their writes. */
  missingGrants: string[];
  /** Absent without a version to try, or without the grant. */
  files?: FileCheck;
  pushes: DeclaredPush[];
  /** The repositories of those pushes for which there are no credentials. */
  withoutCredentials: string[];
  /** Why the fields of those pushes seem to be the wrong ones. */
  wrongFields: string[];
}

/** Lists the items that say whether the steps can reach and change what they name. */
export function listAccessItems(facts: AccessFacts): Item[] {
  const [note] = facts.checks
    .flatMap(it => it.problems ?? [])
    .filter(it => it.isUnchecked);
  const steps =
    open(findMessages(facts, 'steps')) ?? (note && unchecked(note.message));
  return [
    { check: 'grant', ...assessGrant(facts) },
    { check: 'credentials', ...assessCredentials(facts) },
    { check: 'annotations', ...assessAnnotations(facts) },
    { check: 'file', ...assessFile(facts) },
    ...(steps ? [{ check: 'steps', ...steps }] : []),
  ];
}

export function findMessages(
  { checks }: Pick<AccessFacts, 'checks'>,
  topic: CheckResult['topic'],
): string[] {
  return checks
    .filter(it => it.topic === topic)
    .flatMap(it => it.problems ?? [])
    .filter(it => !it.isUnchecked)
    .map(it => it.message);
}

function assessGrant(facts: AccessFacts): Outcome {
  return (
    open(facts.missingGrants) ??
    ok('The grants cover everything that is known before a promotion.')
  );
}

function assessCredentials(facts: AccessFacts): Outcome {
  const { checks, files, pushes, withoutCredentials } = facts;
  const problem = open([
    ...findMessages(facts, 'credentials'),
    files?.fails && !files.hasCloned && files.message,
    ...withoutCredentials.map(
      url =>
        `There are no credentials to push to ${url}. Add a token to the host's entry under \`integrations\`, or \`credentials\` to the grant.`,
    ),
  ]);
  const syncs = checks.filter(isSync);
  const maySync = syncs.length > 0 && syncs.every(it => it.isComplete);
  const verified = [
    files?.hasCloned && 'The repository can be read.',
    maySync && 'The account may sync.',
  ];
  const unverified = [
    pushes.length > 0 &&
      'Only a promotion shows whether the token may push, and whether a branch rule refuses it.',
    syncs.length > 0 && !maySync && 'The right to sync is not checked yet.',
  ].filter(Boolean);
  const message = [...verified, ...unverified].filter(Boolean).join(' ');
  if (problem || (maySync && unverified.length === 0)) {
    return problem ?? ok(message);
  }
  return unchecked(message || 'Only a promotion shows whether they work.');
}

function assessAnnotations(facts: AccessFacts): Outcome {
  const syncs = facts.checks.filter(isSync);
  const problem = open(findMessages(facts, 'annotations'));
  if (problem || syncs.length === 0) {
    return problem ?? ok('No step needs any.');
  }
  return syncs.every(it => it.isComplete)
    ? ok('The objects in the cluster name this component and stage.')
    : unchecked('The check of the cluster did not get that far.');
}

function assessFile(facts: AccessFacts): Outcome {
  const { checks, files, pushes, wrongFields } = facts;
  const problem =
    open([files?.hasCloned && files.fails && files.message]) ??
    open(checks.map(it => it.fileDoubt)) ??
    open(wrongFields);
  if (problem) {
    return problem;
  }
  if (files?.written && pushes.some(it => it.fields.length > 0)) {
    return ok(`Tried in a clone: ${files.written.join(' ')}`);
  }
  if (pushes.length === 0) {
    return ok('The steps change no file in git.');
  }
  if (files) {
    return unchecked(
      (!files.fails && files.message) ||
        (files.hasCloned
          ? 'Only the preview of a promotion runs these steps.'
          : 'The repository could not be read.'),
    );
  }
  return unchecked(
    facts.missingGrants.length > 0
      ? 'Fix the grant first.'
      : 'There is no version to try.',
  );
}

function isSync({ uses = '' }: CheckResult): boolean {
  return SYNC_STEPS.includes(uses);
}
