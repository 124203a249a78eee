import { renderKnown } from './checks/configuration';
import { PromotionDocument } from './schema/promotion';
import { StepDocument } from './schema/steps';

/** Tested in order, so that `.env.yaml` is YAML and `.env.toml` is TOML. */
const FILE_NAMES = Object.entries({
  yaml: /\.(ya?ml|json|gotmpl)(\.\w+)?$/i,
  toml: /\.toml$/i,
  tfvars: /\.tfvars$/i,
  properties: /\.properties$/i,
  env: /(\.env|(^|\/)\.env[._-][^/]*)$/i,
});

const STEP_KEYS = ['path', 'set', 'create', 'document'];

/** Returns the format that a file's name suggests. YAML includes JSON. */
export function formatOfFile(path: string): string {
  return FILE_NAMES.find(([, pattern]) => pattern.test(path))?.[0] ?? 'yaml';
}

/** The step for the `update` of a strategy, whose values may be invalid. */
export function updateStep({ update, vars }: PromotionDocument): StepDocument {
  const { format } = { ...update };
  // The strategy's schema reports unknown keys, so the step need not repeat it.
  const config = Object.fromEntries(
    Object.entries({ ...update }).filter(([key]) => STEP_KEYS.includes(key)),
  );
  const name = FILE_NAMES.some(([known]) => known === format)
    ? format
    : formatOfFile(String(renderKnown(config.path, { vars })));
  return { uses: `${name}-update`, id: 'update', with: config };
}
