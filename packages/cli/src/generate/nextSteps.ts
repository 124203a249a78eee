import { FORGE_MODULES, Prerequisites } from './prerequisites';

/** The steps that install the modules, other than those that the app has. */
export function moduleSteps(
  { modules, hasUnknownForge }: Prerequisites,
  isInstalled: (module: string) => boolean = () => false,
): (string | false)[] {
  const missing = modules.filter(name => !isInstalled(name));
  return [
    missing.length > 0 &&
      `Add the backend modules that the app lacks. In its folder, run:\n  yarn promotions install --modules ${missing.join()}`,
    hasUnknownForge &&
      !FORGE_MODULES.every(isInstalled) &&
      "Add the module of your repository's forge, which opens the pull requests.",
  ];
}

export function administratorsSteps(
  configurationFile: string,
  prerequisites: Prerequisites,
): (string | false)[] {
  const { programs } = prerequisites;
  return [
    ...moduleSteps(prerequisites),
    programs.length > 0 &&
      `Install these programs where the backend runs: ${programs.join(', ')}.`,
    `Ask a Backstage administrator to review and apply ${configurationFile}, including the tasks in its comments.`,
    'Restart the backend.',
  ];
}

/** Numbers the steps that apply, below a heading. */
export function nextSteps(steps: (string | false)[]): string[] {
  return ['Next steps:', ...numbered(steps.filter(step => step !== false))];
}

function numbered(steps: string[]): string[] {
  return steps.map(
    (step, index) => `  ${index + 1}. ${step.replaceAll('\n', '\n     ')}`,
  );
}
