import { isRecord } from '../../lib/isRecord';

/** One key on the path to a changed value, with the value under that key. */
export interface Segment {
  key: string;
  value: unknown;
}

const SECTIONS = new Map([
  ['environment', 'Environment'],
  ['forEachTarget', 'Steps run for each target'],
  ['stepOrder', 'Order of steps'],
  ['steps', 'Steps'],
  ['targets', 'Targets'],
  ['artifacts', 'Artifacts'],
  ['sourceHead', 'Renders the head of the source'],
  ['vars', 'Variables'],
  ['verification', 'Verification tasks'],
  ['promotionTasks', 'Promotion tasks'],
]);

/** Labels of one item of a section. */
const ITEMS = new Map([
  ['steps', 'Step'],
  ['targets', 'Target'],
  ['artifacts', 'Artifact'],
  ['vars', 'Variable'],
  ['verification', 'Verification task'],
  ['promotionTasks', 'Promotion task'],
]);

/** Labels of the variables that expressions read. */
const VARIABLES = new Map([
  ['freight', 'Version'],
  ['entity', 'Catalog entity'],
  ['stage', 'Stage'],
  ['pipeline', 'Pipeline'],
]);

/** Describes a changed value of a plan, such as `Step 3 (git-commit): message`. */
export function changeLabel([section, item, ...rest]: Segment[]): string {
  const noun = ITEMS.get(section.key);
  if (!noun || !item) {
    const path = pathOf([section, ...(item ? [item] : []), ...rest]);
    const [variable, ...fields] = path.split('.');
    const name = VARIABLES.get(variable);
    return name ? join(name, fields.join('.')) : (SECTIONS.get(path) ?? path);
  }
  const name = `${noun} ${itemName(section.key, item)}`;
  const [field] = rest;
  if (field?.key === 'steps' || field?.key === 'stepOrder') {
    return `${name} › ${changeLabel(rest)}`;
  }
  const isInput = field?.key === 'with' && rest.length > 1;
  return join(name, pathOf(isInput ? rest.slice(1) : rest));
}

function itemName(section: string, { key, value }: Segment): string {
  const { uses, name } = isRecord(value) ? value : { uses: '', name: key };
  if (section === 'steps') {
    // A step without an ID gets `step-<number>`.
    return `${key.replace(/(^|\/)step-(?=\d+(\/|$))/g, '$1')} (${uses})`;
  }
  return section === 'targets' || section === 'artifacts' ? String(name) : key;
}

export function pathOf(segments: Segment[]): string {
  return segments.map(({ key }) => key).join('.');
}

function join(name: string, detail: string): string {
  return detail ? `${name}: ${detail}` : name;
}
