import {
  Freight,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  imagesIn,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  CommitReader,
  PlannedMerge,
  PlannedPush,
  PlannedUpdate,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { posix } from 'node:path';
import { messageOf } from '../../lib/messageOf';
import type { WorkSession } from '../session/session';
import { valuesInDocuments } from './findReferences';
import {
  Mention,
  mentionsIn,
  readMentions,
  scanPush,
  without,
} from './mentions';
import { namesStage } from './namesStage';
import {
  deploysApproved,
  findOtherVersion,
  findStaleVersions,
  versionOf,
} from './otherVersions';
import { markUnwritten } from './plannedWrite';

/** Maximum number of values that are looked up among the old versions. */
const MAX_LOOKUPS = 200;
/** The files that usually have the image, beside one that a stage changes. */
const IMAGE_FILES = ['kustomization.yaml', 'values.yaml', 'deployment.yaml'];

interface PushOptions {
  /** The branch where the change ends up. */
  branch: string;
  /** Whether no other push of the promotion can set the version. */
  isOnlyPush?: boolean;
  /** Files in which the stage last set the version, if no step names a field. */
  undeclaredPaths?: string[];
}

/** A step would write a version that was not approved, or cannot be checked. */
export class VersionCheckError extends TerminalError {}

/** Checks that one step writes no other version than the approved one. */
export class VersionCheck {
  readonly #approved: Freight[];

  /** @param lookUp - returns at least the freight that the values can name */
  constructor(
    private readonly session: WorkSession,
    private readonly index: number,
    private readonly lookUp: (values: string[]) => Promise<Freight[]>,
  ) {
    this.#approved = session.facts.freight.map(it =>
      withCopiedTags(it, session),
    );
  }

  /** @throws VersionCheckError */
  async checkUpdate({ name, before, after }: PlannedUpdate): Promise<void> {
    const [old, next] = [before, after].map(it =>
      mentionsIn(name, [...valuesInDocuments([it])]),
    );
    await this.#assertApproved(old, next);
  }

  /** @throws VersionCheckError */
  async checkMerge({ reader, bases, head }: PlannedMerge): Promise<void> {
    const paths = await this.#git(reader.changedPaths(bases[0], head));
    const [after, ...before] = await this.#read(
      reader,
      [head, ...bases],
      paths,
    );
    // A branch with files for each stage also carries the versions of the others.
    const isOwn = ({ path }: Mention) =>
      namesStage(path, this.session.plan.stage.name);
    const hasOwnFiles = after.some(
      it => isOwn(it) && this.#deploys(it, this.#approved),
    );
    await this.#assertApproved(
      before.flat(),
      hasOwnFiles ? after.filter(isOwn) : after,
      () => this.#readDeleted(reader, bases[0], head, paths),
    );
  }

  /**
   * @returns the origins whose images the files still have in another version
   * @throws VersionCheckError
   */
  async checkPush(push: PlannedPush, options: PushOptions): Promise<string[]> {
    const { base, head, reader } = push;
    const { changed, before, after } = await this.#git(scanPush(push));
    await this.#assertApproved(before, after, () =>
      this.#readDeleted(reader, base, head, changed),
    );
    // If the clone is of another branch, a merge also brings in the version
    // that the cloned branch already has, so check the whole merge.
    const bases =
      options.branch === push.clonedBranch
        ? []
        : await this.#git(push.basesOn(options.branch));
    if (bases.length > 0) {
      await this.checkMerge({ reader, bases, head });
    }
    const unwritten = this.#approved.filter(
      member =>
        this.session.freight.includes(member.id) &&
        !after.some(it => this.#deploys(it, [member])),
    );
    return unwritten.length > 0
      ? this.#checkStale(push, options, unwritten, changed)
      : [];
  }

  async #assertApproved(
    before: Mention[],
    after: Mention[],
    readDeleted = async (): Promise<Mention[]> => [],
  ) {
    const approved = this.#approved;
    const added = without(after, before);
    // The usual change needs no query.
    const exact = imagesIn(approved).flatMap(({ tag, digest }) => [
      tag,
      `${tag}@${digest}`,
    ]);
    if (added.every(it => !it.names.length && exact.includes(it.value))) {
      return;
    }
    const known = await this.#known([...added, ...without(before, after)]);
    const isRollback = isRollbackPromotion(this.session.promotion);
    const find = (deleted: Mention[]) =>
      findOtherVersion(
        { before, after, deleted, isRollback },
        { approved, known },
      );
    const other = find([]) && find(await readDeleted());
    if (other) {
      this.#refuse(other, versionOf(other.value, known));
    }
  }

  /**
   * Checks the members whose version the push does not write, and returns the origins whose images
   * stay at another version. Refuses the push if the files keep the version that a rollback must
   * replace, as a copied file can, or keep another version where the stage last set it.
   */
  async #checkStale(
    { reader, head }: PlannedPush,
    { isOnlyPush, undeclaredPaths = [] }: PushOptions,
    members: Freight[],
    changed: string[],
  ): Promise<string[]> {
    const { promotion, plan } = this.session;
    const folders = undeclaredPaths.map(posix.dirname);
    // A stage that writes to another folder may have abandoned its old files.
    const required = changed.every(it => folders.includes(posix.dirname(it)))
      ? undeclaredPaths
      : [];
    const beside = changed.flatMap(path =>
      IMAGE_FILES.map(name => posix.join(posix.dirname(path), name)),
    );
    const [mentions] = await this.#read(
      reader,
      [head],
      [...changed, ...beside, ...required],
    );
    const known = await this.#known(mentions);
    const rolledBack = (isRollbackPromotion(promotion) && plan.replaces) || [];
    return members.flatMap(member => {
      const stale = findStaleVersions(mentions, { approved: [member], known });
      for (const mention of isOnlyPush ? stale : []) {
        const other = versionOf(mention.value, known);
        if (
          other?.origin === member.origin &&
          (required.includes(mention.path) || rolledBack.includes(other.id))
        ) {
          this.#refuse(mention, other);
        }
      }
      return stale.length > 0 && imagesIn([member]).length > 0
        ? member.origin
        : [];
    });
  }

  #deploys(mention: Mention, approved: Freight[]): boolean {
    return deploysApproved(mention, { approved, known: [] });
  }

  #known(mentions: Mention[]): Promise<Freight[]> {
    const values = [...mentions]
      .sort((a, b) => b.role - a.role)
      .map(({ value }) => value);
    return this.lookUp([...new Set(values)].slice(0, MAX_LOOKUPS));
  }

  #read(reader: CommitReader, commits: string[], paths: string[]) {
    return this.#git(readMentions(reader, commits, paths));
  }

  async #readDeleted(
    reader: CommitReader,
    base: string,
    head: string,
    changed: string[],
  ) {
    const reversed = await this.#git(reader.changedPaths(head, base));
    const deleted = reversed.filter(path => !changed.includes(path));
    return (await this.#read(reader, [base], deleted))[0];
  }

  #git<T>(result: Promise<T>): Promise<T> {
    return result.catch(error => {
      this.session.host.halt.throwIfAborted();
      return this.#fail(
        `Could not check the versions in the change. ${messageOf(error)}`,
      );
    });
  }

  #refuse({ path, label, value }: Mention, other: Freight | undefined): never {
    const [first] = this.#approved;
    const expected = freightVersion(
      this.#approved.find(it => it.origin === other?.origin) ?? first,
    );
    const name = other ? freightVersion(other) : expected;
    return this.#fail(
      `Wrong version: ${path} would deploy ${
        name === expected ? value : name
      } instead of ${expected}${
        label && ` (${label})`
      }. Nothing was written. Change the steps to write the promoted version.`,
    );
  }

  #fail(message: string): never {
    markUnwritten(this.session, this.index);
    throw new VersionCheckError(message);
  }
}

/** Adds the tags that earlier steps have given to its images in a registry. */
function withCopiedTags(freight: Freight, { steps }: WorkSession): Freight {
  const copies = imagesIn([freight]).flatMap(image =>
    steps.flatMap(({ output: { repository, tag, reference } = {} }) =>
      reference === `${repository}:${tag}@${image.digest}` && tag !== image.tag
        ? { ...image, tag: String(tag) }
        : [],
    ),
  );
  return { ...freight, artifacts: [...freight.artifacts, ...copies] };
}
