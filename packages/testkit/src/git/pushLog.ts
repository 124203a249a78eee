import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** One ref update of a push. */
export interface PushRecord {
  /** ISO 8601, to the second. */
  time: string;
  repo: string;
  ref: string;
  /** Previous hash; all zeros if the ref was created. */
  old: string;
  /** New hash; all zeros if the ref was deleted. */
  new: string;
}

// A post-receive hook, so that only successful updates are logged.
const HOOK = `#!/bin/sh
while read -r old new ref; do
  case $ref in *'"'*) ref=$(printf '%s' "$ref" | sed 's/"/\\\\"/g') ;; esac
  printf '{"time":"%s","repo":"%s","ref":"%s","old":"%s","new":"%s"}\\n' \\
    "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$PROMOTIONS_REPOSITORY" "$ref" "$old" "$new" \\
    >> "$PROMOTIONS_PUSH_LOG"
done
`;

/** A JSON Lines log of all pushes that changed a ref. */
export class PushLog {
  private readonly hooks: string;

  constructor(
    root: string,
    readonly file = join(root, 'pushes.jsonl'),
  ) {
    this.hooks = join(root, '.hooks');
  }

  /** Installs the hook. */
  async prepare(): Promise<void> {
    await mkdir(this.hooks, { recursive: true });
    const hook = join(this.hooks, 'post-receive');
    await writeFile(hook, HOOK);
    await chmod(hook, 0o755);
  }

  /** Environment that makes git log the pushes to this repository. */
  environment(repo: string): Record<string, string> {
    return {
      PROMOTIONS_PUSH_LOG: this.file,
      PROMOTIONS_REPOSITORY: repo,
      GIT_CONFIG_COUNT: '1',
      GIT_CONFIG_KEY_0: 'core.hooksPath',
      GIT_CONFIG_VALUE_0: this.hooks,
    };
  }

  /** All pushes so far, oldest first. */
  async read(repo?: string): Promise<PushRecord[]> {
    const text = await readFile(this.file, 'utf8').catch(() => '');
    return text
      .split('\n')
      .filter(Boolean)
      .map(line => JSON.parse(line) as PushRecord)
      .filter(record => repo === undefined || record.repo === repo);
  }
}
