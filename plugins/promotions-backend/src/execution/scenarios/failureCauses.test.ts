import { findingsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  boardStages,
  startStage,
  TestEngine,
  until,
} from '@promotions/testkit/engine';

let setup: TestEngine;
afterEach(() => setup.stop());

/** The message resembles ours, and must stay as the user wrote it. */
const MESSAGE = "Step 'login': HTTP 500";
const PASSING = { uses: 'compose-output' };
const FAILING = {
  uses: 'fail',
  name: "Bob's smoke",
  with: { message: MESSAGE },
};

describeAnyDatabase('the cause on the card of a stage', databases => {
  async function causeAfterFailure(stage: object) {
    setup = await startStage(databases, {
      stage,
      bundles: { checks: { steps: [PASSING, FAILING] } },
    });
    await setup.promote('1.0.0');
    return until(async () => {
      const [board] = await boardStages(setup);
      const [{ tone, cause }] = findingsOf(board);
      return tone === 'danger' && cause.message;
    });
  }

  it('omits the name of the step that failed a promotion', async () => {
    const cause = await causeAfterFailure({
      targets: [{ name: 'eu' }],
      promotion: { forEachTarget: true, steps: [FAILING] },
    });

    expect(cause).toBe(`eu: ${MESSAGE}`);
  });

  it('omits the name of the step that failed a task', async () => {
    const cause = await causeAfterFailure({
      promotion: { steps: [PASSING] },
      verification: { tasks: [{ id: 'smoke', uses: 'task:checks' }] },
    });

    expect(cause).toBe(`smoke failed (${MESSAGE})`);
  });
});
