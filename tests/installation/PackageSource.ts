import { blocksOf } from './manual';
import { NewApp } from './NewApp';

/** One of the places from which the manual installs the packages. */
export interface PackageSource {
  /** Tells the Yarn of the app where they are. */
  offerTo(app: NewApp): Promise<void>;
  stop?(): Promise<void>;
}

/** The files in `release`. */
export const fileSource: PackageSource = {
  async offerTo(app) {
    const [copy] = blocksOf(
      'docs/operations/install.md',
      'Without a registry',
      'sh',
    );
    await app.shell(copy);
  },
};
