import { AppFileEdit } from './App';
import { POLICY_MODULE } from './backend';
import { VENDOR } from './manifests';
import { BACKEND, FRONTEND, PackedPackage } from './packages';

/** Lists each file with its added and removed lines. */
export function describeChanges(changes: AppFileEdit[]): string[] {
  const edited = changes.filter(({ file }) => !file.startsWith(VENDOR));
  const copied = changes.length - edited.length;
  const linesOf = (content?: Buffer) =>
    content?.toString().trimEnd().split(/\r?\n/) ?? [];
  return [
    ...(copied > 0 ? [`${VENDOR}: ${copied} packed files`, ''] : []),
    ...edited.flatMap(({ file, before, after }) => [
      before ? file : `${file} (new)`,
      ...diff(linesOf(before), linesOf(after)),
      '',
    ]),
  ];
}

/** Not minimal in general, but short for insertions and replaced lines. */
function diff(before: string[], after: string[]): string[] {
  const result: string[] = [];
  const rest = [...after];
  for (const line of before) {
    const index = rest.indexOf(line);
    if (index < 0) {
      result.push(`  - ${line}`);
    } else {
      const added = rest.splice(0, index + 1).slice(0, -1);
      result.push(...added.map(each => `  + ${each}`));
    }
  }
  return [...result, ...rest.map(each => `  + ${each}`)];
}

/** The whole installation, for an app that the command cannot edit. */
export function allManualSteps(backendPackages: PackedPackage[]): string[] {
  const lines = backendPackages.map(
    ({ name }) => `  backend.add(import('${name}'));`,
  );
  return [
    `Copy the packed files to ${VENDOR}, and add a resolution for each to the root package.json, such as:\n  "${BACKEND}": "file:./${VENDOR}/${backendPackages[0].file}"`,
    `Add these packages to the backend's dependencies, and these lines before it starts:\n${lines.join(
      '\n',
    )}`,
    `Replace the allow-all policy with ${POLICY_MODULE}, and list groups under permission.promotions.`,
    `Add ${FRONTEND} to the frontend's dependencies, and its default export to the features of createApp.`,
    'Run `yarn install`. For older apps and Docker images, see docs/operations/install.md.',
  ];
}
