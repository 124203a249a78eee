suite: lifecycle
cases:
  - name: a blocking promotion task fails, the run fails, nothing before it changes
    source: Keptn, promotion phase
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [Succeeded],
            promotionTasks: [Failed, Succeeded],
          },
      }
    expect:
      {
        overall: Failed,
        states:
          {
            deploy: Succeeded,
            verification: Succeeded,
            promotionTasks: Failed,
          },
      }
  - name: verification fails, promotion tasks never run
    source: Keptn, promotion phase
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [Failed],
            promotionTasks: [Pending],
          },
      }
    expect: { overall: Failed, states: { promotionTasks: Deprecated } }
  - name: deployment fails, every later phase is deprecated
    source: Keptn
    input:
      {
        phases:
          {
            deploy: [Failed],
            verification: [Pending],
            promotionTasks: [Pending],
          },
      }
    expect:
      {
        overall: Failed,
        states: { verification: Deprecated, promotionTasks: Deprecated },
      }
  - name: a non-blocking promotion task leaves a warning, and the run succeeds
    source: Keptn, non-blocking
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [Succeeded],
            promotionTasks: [{ state: Failed, blocking: false }],
          },
      }
    expect: { overall: Succeeded, states: { promotionTasks: Warning } }
  - name: a phase that is pending keeps the run progressing
    source: Keptn
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [Pending],
            promotionTasks: [Pending],
          },
      }
    expect: { overall: Progressing }
  - name: a stage with nothing to wait for completes immediately
    input: { phases: { deploy: [], verification: [], promotionTasks: [] } }
    expect:
      {
        overall: Succeeded,
        states:
          {
            deploy: Succeeded,
            verification: Succeeded,
            promotionTasks: Succeeded,
          },
      }
  - name: one phase is progressing, and the next has no state
    source: Keptn
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [Succeeded, Progressing],
            promotionTasks: [],
          },
      }
    expect: { overall: Progressing, states: { verification: Progressing } }
  - name: an unknown task keeps the run progressing
    source: Keptn
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [Unknown],
            promotionTasks: [Pending],
          },
      }
    expect:
      {
        overall: Progressing,
        states: { verification: Unknown, promotionTasks: Pending },
      }
  - name: a task that was deprecated fails its phase, blocking or not
    source: Keptn
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [{ state: Deprecated, blocking: false }],
            promotionTasks: [Pending],
          },
      }
    expect:
      {
        overall: Failed,
        states: { verification: Failed, promotionTasks: Deprecated },
      }
  - name: warnings in two phases, the run succeeds
    input:
      {
        phases:
          {
            deploy: [Succeeded],
            verification: [{ state: Failed, blocking: false }, Succeeded],
            promotionTasks: [{ state: Failed, blocking: false }],
          },
      }
    expect:
      {
        overall: Succeeded,
        states: { verification: Warning, promotionTasks: Warning },
      }
  - name: the first phase that failed counts
    input:
      {
        phases:
          {
            deploy: [Failed],
            verification: [Failed],
            promotionTasks: [Succeeded],
          },
      }
    expect:
      {
        overall: Failed,
        states:
          {
            deploy: Failed,
            verification: Deprecated,
            promotionTasks: Deprecated,
          },
      }
  - name: freight in a stage without tasks is verified at once
    input:
      {
        stage: { name: prod, promotion: { steps: [{ uses: wait }] } },
        happens: [],
      }
    expect:
      {
        overall: Succeeded,
        states:
          {
            deploy: Succeeded,
            verification: Succeeded,
            promotionTasks: Succeeded,
          },
        tasks: {},
        verified: true,
        wakeAt: null,
      }
  - name: verification tasks are created together, those of the next phase are not
    source: Keptn
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens: [],
      }
    expect:
      {
        overall: Progressing,
        states:
          { deploy: Succeeded, verification: Pending, promotionTasks: Pending },
        tasks: { smoke: Pending, load: Pending },
        verified: false,
      }
  - name: no task starts before the deployment completes
    source: Keptn
    input:
      {
        stage:
          {
            name: prod,
            targets: [{ name: eu }],
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ target: eu, phase: Started }],
      }
    expect:
      {
        overall: Progressing,
        states: { deploy: Progressing, verification: Pending },
        tasks: {},
      }
  - name: a deployment that failed has nothing to verify
    source: Keptn
    input:
      {
        stage:
          {
            name: prod,
            targets: [{ name: eu }],
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ target: eu, phase: Failed }],
      }
    expect:
      {
        overall: Failed,
        states:
          {
            deploy: Failed,
            verification: Deprecated,
            promotionTasks: Deprecated,
          },
        tasks: {},
        verified: false,
      }
  - name: a deployment that recovers is then verified
    input:
      {
        stage:
          {
            name: prod,
            targets: [{ name: eu }],
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [{ target: eu, phase: Failed }, { target: eu, phase: Succeeded }],
      }
    expect:
      {
        overall: Progressing,
        states:
          { deploy: Succeeded, verification: Pending, promotionTasks: Pending },
        tasks: { smoke: Pending, load: Pending },
      }
  - name: a completed deployment stays complete during verification
    input:
      {
        stage:
          {
            name: prod,
            targets: [{ name: eu }],
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [{ target: eu, phase: Succeeded }, { target: eu, phase: Failed }],
      }
    expect:
      {
        overall: Progressing,
        states: { deploy: Succeeded, verification: Pending },
      }
  - name: one of two tasks is running
    source: Keptn
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ task: smoke, state: Progressing }],
      }
    expect:
      {
        overall: Progressing,
        states: { verification: Progressing },
        verified: false,
      }
  - name: freight is verified when the last task finishes, despite warnings
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [{ task: load, state: Failed }, { task: smoke, state: Succeeded }],
      }
    expect:
      {
        overall: Succeeded,
        states: { verification: Warning, promotionTasks: Succeeded },
        tasks: { smoke: Succeeded, load: Failed },
        verified: true,
      }
  - name: a warning waits for running tasks
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ task: load, state: Failed }],
      }
    expect:
      {
        overall: Progressing,
        states: { verification: Pending },
        verified: false,
      }
  - name: running tasks continue after a blocking task has failed
    source: docs/reference/stage-runs.md
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [{ task: load, state: Progressing }, { task: smoke, state: Failed }],
      }
    expect:
      {
        overall: Progressing,
        states: { verification: Progressing, promotionTasks: Pending },
        tasks: { smoke: Failed, load: Progressing },
        verified: false,
      }
  - name: the verification fails once all of its tasks have ended
    source: docs/reference/stage-runs.md
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [
            { task: load, state: Progressing },
            { task: smoke, state: Failed },
            { task: load, state: Succeeded },
          ],
      }
    expect:
      {
        overall: Failed,
        states:
          {
            deploy: Succeeded,
            verification: Failed,
            promotionTasks: Deprecated,
          },
        tasks: { smoke: Failed, load: Succeeded },
        verified: false,
      }
  - name: a fail-fast verification ends at the first blocking failure
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                failFast: true,
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [{ task: load, state: Progressing }, { task: smoke, state: Failed }],
      }
    expect:
      {
        overall: Failed,
        states:
          {
            deploy: Succeeded,
            verification: Failed,
            promotionTasks: Deprecated,
          },
        tasks: { smoke: Failed, load: Deprecated },
        verified: false,
      }
  - name: promotion tasks begin once the freight is verified
    source: Keptn, promotion phase
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [{ task: smoke, state: Succeeded }, { task: load, state: Succeeded }],
      }
    expect:
      {
        overall: Progressing,
        states: { verification: Succeeded, promotionTasks: Pending },
        tasks: { tag: Pending, notify: Pending },
        verified: true,
      }
  - name: promotion tasks follow a verification with warnings
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [{ task: smoke, state: Succeeded }, { task: load, state: Failed }],
      }
    expect:
      {
        overall: Progressing,
        states: { verification: Warning, promotionTasks: Pending },
        verified: true,
      }
  - name: a blocking promotion task fails the run, and the freight stays verified
    source: Keptn, promotion phase
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [{ task: notify, state: Succeeded }, { task: tag, state: Failed }],
      }
    expect:
      {
        overall: Failed,
        states:
          {
            deploy: Succeeded,
            verification: Succeeded,
            promotionTasks: Failed,
          },
        tasks: { tag: Failed, notify: Succeeded },
        verified: true,
      }
  - name: a non-blocking promotion task leaves a warning
    source: Keptn, non-blocking
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [{ task: notify, state: Failed }, { task: tag, state: Succeeded }],
      }
    expect:
      {
        overall: Succeeded,
        states: { promotionTasks: Warning },
        verified: true,
      }
  - name: a verification with a twenty-minute timeout schedules a wake-up for it
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                timeout: 20m,
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ after: 5m }],
      }
    expect: { overall: Progressing, wakeAt: 2026-01-10T12:20:00Z }
  - name: just before the timeout nothing has failed
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                timeout: 20m,
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ after: 19m59s }],
      }
    expect: { overall: Progressing, states: { verification: Pending } }
  - name: a verification that takes too long fails
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                timeout: 20m,
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens: [{ task: smoke, state: Progressing }, { after: 20m }],
      }
    expect:
      {
        overall: Failed,
        states: { verification: Failed, promotionTasks: Deprecated },
        tasks: { smoke: Failed, load: Failed },
        verified: false,
        wakeAt: null,
      }
  - name: a non-blocking task may time out
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                timeout: 20m,
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ task: smoke, state: Succeeded }, { after: 20m }],
      }
    expect:
      { overall: Succeeded, states: { verification: Warning }, verified: true }
  - name: newer freight supersedes the run and its tasks
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ task: smoke, state: Succeeded }, { freight: f2 }],
      }
    expect:
      {
        overall: Superseded,
        states:
          {
            deploy: Succeeded,
            verification: Deprecated,
            promotionTasks: Deprecated,
          },
        tasks: { smoke: Succeeded, load: Deprecated },
        verified: false,
      }
  - name: newer freight changes nothing about a run that has ended
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [
            { task: load, state: Succeeded },
            { task: smoke, state: Failed },
            { freight: f2 },
          ],
      }
    expect:
      {
        overall: Failed,
        states: { verification: Failed, promotionTasks: Deprecated },
      }
  - name: verification is run again after a failure
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [
            { task: load, state: Succeeded },
            { task: smoke, state: Failed },
            { rerun: verification },
          ],
      }
    expect:
      {
        overall: Progressing,
        states:
          { deploy: Succeeded, verification: Pending, promotionTasks: Pending },
        tasks: { smoke: Pending, load: Pending },
        verified: false,
        refused: false,
      }
  - name: a rerun verification may succeed
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [
            { task: load, state: Succeeded },
            { task: smoke, state: Failed },
            { rerun: verification },
            { task: smoke, state: Succeeded },
            { task: load, state: Succeeded },
          ],
      }
    expect:
      {
        overall: Succeeded,
        states: { verification: Succeeded },
        verified: true,
      }
  - name: verified freight stays verified when a rerun fails
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [
            { task: smoke, state: Succeeded },
            { task: load, state: Succeeded },
            { rerun: verification },
            { task: load, state: Succeeded },
            { task: smoke, state: Failed },
          ],
      }
    expect:
      { overall: Failed, states: { verification: Failed }, verified: true }
  - name: promotion tasks are run again without the verification
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [
            { task: smoke, state: Succeeded },
            { task: load, state: Succeeded },
            { task: notify, state: Succeeded },
            { task: tag, state: Failed },
            { rerun: promotionTasks },
          ],
      }
    expect:
      {
        overall: Progressing,
        states: { verification: Succeeded, promotionTasks: Pending },
        tasks: { tag: Pending, notify: Pending },
        refused: false,
      }
  - name: a rerun is rejected while tasks are running
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ rerun: verification }],
      }
    expect: { refused: true, overall: Progressing }
  - name: rerun promotion tasks also wait for the verification
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [
            { task: load, state: Succeeded },
            { task: smoke, state: Failed },
            { rerun: promotionTasks },
          ],
      }
    expect: { refused: true, overall: Failed }
  - name: a rerun resets the timeout
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                timeout: 20m,
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens: [{ after: 20m }, { after: 10m }, { rerun: verification }],
      }
    expect: { overall: Progressing, wakeAt: 2026-01-10T12:50:00Z }
  - name: an aborted verification fails the run
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens:
          [{ task: smoke, state: Succeeded }, { abort: 'user:default/rita' }],
      }
    expect:
      {
        overall: Failed,
        states: { verification: Failed, promotionTasks: Deprecated },
        tasks: { smoke: Succeeded, load: Deprecated },
        verified: false,
        refused: false,
      }
  - name: aborted promotion tasks fail the run, the freight stays verified
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            promotionTasks:
              [
                { id: tag, uses: http },
                { id: notify, uses: http, blocking: false },
              ],
          },
        happens: [{ abort: 'user:default/rita' }],
      }
    expect:
      {
        overall: Failed,
        states: { verification: Succeeded, promotionTasks: Failed },
        tasks: { tag: Deprecated, notify: Deprecated },
        verified: true,
      }
  - name: a finished run cannot be aborted
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [
            { task: load, state: Succeeded },
            { task: smoke, state: Failed },
            { abort: 'user:default/rita' },
          ],
      }
    expect: { refused: true, overall: Failed }
  - name: running tasks keep their original definition
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [
            {
              declare: { verification: { tasks: [{ id: other, uses: http }] } },
            },
            { task: smoke, state: Succeeded },
            { task: load, state: Succeeded },
          ],
      }
    expect:
      {
        overall: Succeeded,
        tasks: { smoke: Succeeded, load: Succeeded },
        verified: true,
      }
  - name: a rerun uses the current document
    input:
      {
        stage:
          {
            name: prod,
            promotion: { steps: [{ uses: wait }] },
            verification:
              {
                tasks:
                  [
                    { id: smoke, uses: http },
                    { id: load, uses: http, blocking: false },
                  ],
              },
          },
        happens:
          [
            { task: load, state: Succeeded },
            { task: smoke, state: Failed },
            {
              declare: { verification: { tasks: [{ id: other, uses: http }] } },
            },
            { rerun: verification },
          ],
      }
    expect: { overall: Progressing, tasks: { other: Pending } }
