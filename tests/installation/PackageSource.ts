import { blocksOf } from './manual';
import { NewApp } from './NewApp';

/** One of the manual's ways to install the packages. */
export interface PackageSource {
  /** Points the app's Yarn at the packages. */
  configure(app: NewApp): Promise<void>;
  stop?(): Promise<void>;
}

/** The files in `release`. */
export const fileSource: PackageSource = {
  async configure(app) {
    const [copy] = blocksOf(
      'docs/operations/install.md',
      'Without a registry',
      'sh',
    );
    await app.shell(copy);
  },
};
