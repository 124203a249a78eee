import {
  Freight,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  imagesIn,
  isFileHash,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  PlannedPush,
  PlannedUpdate,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { posix } from 'node:path';
import { messageOf } from '../../lib/messageOf';
import type { WorkPass } from '../worker/pass';
import { pathsOf, withValues } from './fieldValues';
import { valuesIn, valuesInDocuments } from './findReferences';
import { Mention, mentionsIn, Role, without } from './mentions';
import {
  findOtherVersion,
  hasOtherImage,
  isVersion,
  versionOf,
} from './otherVersions';

/** Maximum number of files that are in memory at once. */
const READ_BATCH_SIZE = 200;
/** Maximum number of values that are looked up among the old versions. */
const MAX_LOOKUPS = 200;
/** The files that usually have the image, beside one that a stage changes. */
const IMAGE_FILES = ['kustomization.yaml', 'values.yaml', 'deployment.yaml'];
const PROSE = /\.(md|adoc|rst)$/i;

/** A step would write a version that was not approved, or cannot be checked. */
export class VersionCheckError extends TerminalError {}

/** Checks that one step writes no other version than the approved one. */
export class VersionCheck {
  readonly #approved: Freight[];

  /** @param lookUp - returns at least the freight that the values can name */
  constructor(
    private readonly pass: WorkPass,
    private readonly index: number,
    private readonly lookUp: (values: string[]) => Promise<Freight[]>,
  ) {
    this.#approved = pass.facts.freight.map(it => withCopiedTags(it, pass));
  }

  /** @throws VersionCheckError */
  async checkUpdate({ name, before, after }: PlannedUpdate): Promise<void> {
    const [old, next] = [before, after].map(it =>
      mentionsIn(name, [...valuesInDocuments([it])]),
    );
    await this.#assertApproved(old, next);
  }

  /**
   * @param options - `branch` is where the change ends up. `fields` are those
   * that the push must set, although no step names them.
   * @returns the origins whose images the files still have in another version
   * @throws VersionCheckError
   */
  async checkPush(
    push: PlannedPush,
    { branch, fields }: { branch: string; fields: VersionField[] },
  ): Promise<string[]> {
    const { base, head, reader } = push;
    const changed = await this.#git(reader.changedPaths(base, head));
    const [before, after] = await this.#read(push, [base, head], changed);
    await this.#assertApproved(before, after);
    const isWritten = (freight: Freight) =>
      after.some(({ value }) => isVersion(value, freight));
    const members = this.#approved.filter(({ id }) =>
      this.pass.freight.includes(id),
    );
    const unwritten = members.filter(it => !isWritten(it));
    // A clone of another branch brings its own version along.
    const tip =
      branch !== push.clonedBranch &&
      unwritten.length > 0 &&
      (await this.#git(push.fetch(branch)));
    if (tip) {
      const carried = await this.#git(reader.changedPaths(tip, head));
      const [old, next] = await this.#read(push, [tip, head], carried);
      await this.#assertApproved(old, next);
    }
    for (const member of members) {
      const own = fields.filter(
        it => it.origin === member.origin && !isFileHash(it),
      );
      const folders = pathsOf(own).map(posix.dirname);
      if (
        own.length > 0 &&
        changed.every(path => folders.includes(posix.dirname(path))) &&
        !without(after, before).some(({ value }) => isVersion(value, member))
      ) {
        await this.#assertReplaced(push, own, member);
      }
    }
    return this.#withOtherImages(push, members, changed, after);
  }

  async #assertApproved(before: Mention[], after: Mention[]) {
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
    const other = findOtherVersion({ before, after }, { approved, known });
    if (other) {
      this.#refuse(other, versionOf(other.value, known));
    }
  }

  /** A copied file can have the very version that a rollback is to replace. */
  async #assertReplaced(
    { reader, head }: PlannedPush,
    fields: VersionField[],
    member: Freight,
  ) {
    const [files] = await this.#git(reader.read([head], pathsOf(fields)));
    const held = await withValues(fields, files).catch(() => []);
    const values = held.flatMap(({ value }) => value ?? []);
    if (values.length > 0 && !values.some(it => isVersion(it, member))) {
      const [{ path, key = [], value = '' }] = held;
      const other = versionOf(value, await this.lookUp(values));
      if (other) {
        this.#refuse({ path, label: key.join('.'), value }, other);
      }
    }
  }

  async #withOtherImages(
    push: PlannedPush,
    members: Freight[],
    changed: string[],
    after: Mention[],
  ): Promise<string[]> {
    const unset = members.filter(
      member =>
        imagesIn([member]).length > 0 &&
        !after.some(
          it => it.role === Role.Image && isVersion(it.value, member),
        ),
    );
    if (unset.length === 0) {
      return [];
    }
    const beside = changed.flatMap(path =>
      IMAGE_FILES.map(name => posix.join(posix.dirname(path), name)),
    );
    const [nearby] = await this.#read(push, [push.head], [...new Set(beside)]);
    const mentions = [...after, ...nearby];
    const known = await this.#known(mentions);
    return unset
      .filter(it => hasOtherImage(mentions, { approved: [it], known }))
      .map(({ origin }) => origin);
  }

  #known(mentions: Mention[]): Promise<Freight[]> {
    const values = [...mentions]
      .sort((a, b) => b.role - a.role)
      .map(({ value }) => value);
    return this.lookUp([...new Set(values)].slice(0, MAX_LOOKUPS));
  }

  /** Returns the mentions in the files, for each commit. */
  async #read({ reader }: PlannedPush, commits: string[], all: string[]) {
    const paths = all.filter(path => !PROSE.test(path));
    const found = commits.map((): Mention[][] => []);
    for (let start = 0; start < paths.length; start += READ_BATCH_SIZE) {
      const batch = paths.slice(start, start + READ_BATCH_SIZE);
      const read = await this.#git(reader.read(commits, batch));
      for (const [n, files] of read.entries()) {
        for (const [path, file] of files) {
          found[n].push(mentionsIn(path, [...(await valuesIn(path, file))]));
        }
      }
    }
    return found.map(each => each.flat());
  }

  #git<T>(result: Promise<T>): Promise<T> {
    return result.catch(error => {
      this.pass.host.halt.throwIfAborted();
      return this.#fail(
        `Could not check the versions in the change. ${messageOf(error)}`,
      );
    });
  }

  #refuse(
    { path, label, value }: Pick<Mention, 'path' | 'label' | 'value'>,
    other: Freight | undefined,
  ): never {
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
    // The failure must show that this step has changed nothing.
    const step = this.pass.steps[this.index];
    this.pass.steps[this.index] = { ...step, left: step.left ?? [] };
    throw new VersionCheckError(message);
  }
}

/** Adds the tags that earlier steps have given to its images in a registry. */
function withCopiedTags(freight: Freight, { steps }: WorkPass): Freight {
  const copies = imagesIn([freight]).flatMap(image =>
    steps.flatMap(({ output: { repository, tag, reference } = {} }) =>
      reference === `${repository}:${tag}@${image.digest}` && tag !== image.tag
        ? { ...image, tag: String(tag) }
        : [],
    ),
  );
  return { ...freight, artifacts: [...freight.artifacts, ...copies] };
}
