import { mockCredentials } from '@backstage/backend-test-utils';
import {
  Finding,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { hash } from 'node:crypto';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { Portal } from './Portal';
import { Recorder } from './Recorder';
import { GRACE_SECONDS, Integration } from './Scenario';
import { Site } from './Site';
import { expectFor, waitFor } from './waitFor';

/** The component of one case, as its team sees it in Promotions. */
export class Shop {
  constructor(
    readonly name: string,
    readonly integration: Integration,
    readonly site: Site,
    readonly portal: Portal,
    readonly recorder: Recorder,
  ) {}

  get client() {
    return this.portal.backend.client;
  }

  /** Publishes a version, promotes it to prod, and returns the promotion's ID. */
  async promote(version: string): Promise<string> {
    await this.publish(version);
    const { promotion } = await this.client.createPromotion(this.name, {
      stage: 'prod',
      freight: version,
    });
    return promotion!.id;
  }

  /** Promotes each version, and expects it to be verified. */
  async release(...versions: string[]): Promise<void> {
    for (const version of versions) {
      await this.promote(version);
      await this.expectVerified(version);
    }
  }

  /** Runs `promotions rollback`, which chooses the version. */
  async rollBack(): Promise<void> {
    const env = {
      PROMOTIONS_URL: this.portal.backend.baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.user.token(),
    };
    const { code, stderr } = await runCli(['rollback', this.name, 'prod'], {
      env,
    });
    expect(code && stderr).toBe(0);
  }

  /** Returns what the board says about prod. */
  async readBoard() {
    const { stages, freight } = await this.client.getBoard(this.name);
    const stage = stages.at(-1)!;
    const select = (matches: (item: (typeof freight)[number]) => unknown) =>
      freight.filter(matches).map(freightVersion).sort();
    return {
      stage,
      findings: stage.findings ?? [],
      current: select(({ id }) => id === stage.current[0]?.freight)[0],
      verified: select(({ status }) => status.verifiedIn.prod),
      rolledBack: select(({ status }) => status.rolledBackFrom?.prod),
    };
  }

  /** Waits until the last promotion is verified. Its pods must be ready by then. */
  async expectVerified(version: string, rolledBack: string[] = []) {
    await waitFor(async () => {
      const { current, stage } = await this.readBoard();
      expect(current).toBe(version);
      const { outcome } = await this.client.getPromotion(
        stage.lastPromotion!.id,
      );
      expect(outcome?.state).toBe('Succeeded');
    });
    expect(await this.site.listPods()).toContain(version);
    await this.site.expectState({ git: version, pods: [version] });
    await waitFor(async () => {
      const board = await this.readBoard();
      expect(board.rolledBack).toEqual(rolledBack);
      expect(board.findings.map(({ kind }) => kind).join()).not.toMatch(
        /healthy|drifted|stalled|failed/i,
      );
    });
  }

  /** Expects that a version is neither verified nor rolled back, for longer than the grace period. */
  expectUndecided(version: string): Promise<void> {
    return expectFor(GRACE_SECONDS + 7, async () => {
      const { verified, rolledBack } = await this.readBoard();
      expect(verified).not.toContain(version);
      expect(rolledBack).toEqual([]);
    });
  }

  /** Waits for a finding whose `<kind>: <summary>` matches. */
  waitForFinding(pattern: RegExp): Promise<Finding> {
    return waitFor(async () => {
      const { findings } = await this.readBoard();
      const found = findings.find(it => pattern.test(formatFinding(it)));
      if (!found) {
        throw new Error(`No finding matches ${pattern}.`);
      }
      return found;
    });
  }

  async expectNoFinding(pattern: RegExp): Promise<void> {
    const { findings } = await this.readBoard();
    expect(findings.map(formatFinding).join('\n')).not.toMatch(pattern);
  }

  /** Describes both systems, for the message of a failed test. */
  async describe(): Promise<string> {
    const { findings, stage } = await this.readBoard();
    const { items } = await this.client.listTimeline(this.name, { limit: 20 });
    return [
      `git: ${await this.site.readVersion()}, pods: ${await this.site.listPods()}`,
      ...findings.map(
        it =>
          `finding ${formatFinding(it)} [${it.actions.map(
            ({ kind }) => kind,
          )}]`,
      ),
      ...stage.conditions.map(
        it => `condition ${it.type}=${it.status} ${it.reason}: ${it.message}`,
      ),
      ...items.reverse().map(it => `${it.at} ${it.kind}: ${it.message}`),
      ...this.recorder
        .listEvents(this.name)
        .map(
          it =>
            `${it.timestamp} Flux ${it.reason}: ${it.message.split('\n')[0]}`,
        ),
    ].join('\n');
  }

  async publish(version: string): Promise<void> {
    const { layout, charts, recipe } = this.site;
    if (layout.promotesCharts) {
      await charts.publish(recipe, version);
      if (this.integration !== 'step') {
        await this.site.flux.request(this.site.helmRepository);
      }
      const discover = await this.portal.discovery.open(this.client, this.name);
      await discover(({ versions }) => versions.includes(version));
    } else {
      const digest = `sha256:${hash('sha256', version)}`;
      await this.client.createFreight(this.name, {
        artifacts: [
          { kind: 'image', repository: recipe.image, tag: version, digest },
        ],
      });
    }
  }
}

function formatFinding({ kind, summary }: Finding): string {
  return `${kind}: ${summary}`;
}
