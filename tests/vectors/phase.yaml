suite: phase
cases:
  - {
      name: no tasks,
      source: Keptn,
      input: { tasks: [], total: 0 },
      expect: { phase: Succeeded },
    }
  - {
      name: all succeeded,
      source: Keptn,
      input: { tasks: [{ state: Succeeded }], total: 1 },
      expect: { phase: Succeeded },
    }
  - {
      name: one of two not yet created,
      source: Keptn,
      input: { tasks: [{ state: Succeeded }], total: 2 },
      expect: { phase: Pending },
    }
  - {
      name: an unknown state,
      source: Keptn,
      input:
        {
          tasks:
            [
              { state: Succeeded },
              { state: Succeeded },
              { state: Succeeded },
              { state: Succeeded },
              { state: Unknown },
            ],
          total: 5,
        },
      expect: { phase: Unknown },
    }
  - {
      name: a deprecated task fails the phase,
      source: Keptn,
      input: { tasks: [{ state: Deprecated }], total: 1 },
      expect: { phase: Failed },
    }
  - {
      name: a failed task fails the phase,
      source: Keptn,
      input: { tasks: [{ state: Failed }, { state: Succeeded }], total: 2 },
      expect: { phase: Failed },
    }
  - {
      name: failure wins over progress,
      source: Keptn,
      input: { tasks: [{ state: Failed }, { state: Progressing }], total: 2 },
      expect: { phase: Failed },
    }
  - {
      name: progress wins over pending,
      source: Keptn,
      input: { tasks: [{ state: Progressing }, { state: Pending }], total: 2 },
      expect: { phase: Progressing },
    }
  - {
      name: a failed non-blocking task is a warning,
      source: Keptn,
      input: { tasks: [{ state: Failed, blocking: false }], total: 1 },
      expect: { phase: Warning },
    }
  - {
      name: a warning beside a success,
      input:
        {
          tasks: [{ state: Failed, blocking: false }, { state: Succeeded }],
          total: 2,
        },
      expect: { phase: Warning },
    }
  - {
      name: a blocking failure wins over a warning,
      input:
        {
          tasks: [{ state: Failed, blocking: false }, { state: Failed }],
          total: 2,
        },
      expect: { phase: Failed },
    }
  - {
      name: an unknown task wins over one that does not exist yet,
      source: Keptn,
      input: { tasks: [{ state: Unknown }], total: 2 },
      expect: { phase: Unknown },
    }
  - {
      name: 'expected tasks are missing',
      source: Keptn,
      input: { tasks: [], total: 3 },
      expect: { phase: Pending },
    }
  - {
      name: 'one task is running, the other is not created yet',
      source: Keptn,
      input: { tasks: [Progressing], total: 2 },
      expect: { phase: Progressing },
    }
  - {
      name: 'pending wins over unknown',
      source: Keptn,
      input: { tasks: [Unknown, Pending] },
      expect: { phase: Pending },
    }
  - {
      name: 'progress wins over unknown',
      source: Keptn,
      input: { tasks: [Unknown, Progressing] },
      expect: { phase: Progressing },
    }
  - {
      name: 'failure wins over a task that does not exist yet',
      source: Keptn,
      input: { tasks: [Failed], total: 2 },
      expect: { phase: Failed },
    }
  - {
      name: 'a warning waits for running tasks',
      input: { tasks: [{ state: Failed, blocking: false }, Progressing] },
      expect: { phase: Progressing },
    }
  - {
      name: 'a warning waits for tasks that are not created yet',
      input: { tasks: [{ state: Failed, blocking: false }], total: 2 },
      expect: { phase: Pending },
    }
  - {
      name: 'a task that is a warning already',
      source: Keptn,
      input: { tasks: [Warning, Succeeded] },
      expect: { phase: Warning },
    }
  - {
      name: 'unknown wins over a warning',
      input: { tasks: [Warning, Unknown] },
      expect: { phase: Unknown },
    }
  - {
      name: 'a deprecated non-blocking task fails the phase',
      source: Keptn,
      input: { tasks: [{ state: Deprecated, blocking: false }, Succeeded] },
      expect: { phase: Failed },
    }
  - {
      name: 'a non-blocking success',
      source: Keptn,
      input: { tasks: [{ state: Succeeded, blocking: false }] },
      expect: { phase: Succeeded },
    }
  - {
      name: 'no total is given',
      input: { tasks: [Succeeded, Succeeded] },
      expect: { phase: Succeeded },
    }
