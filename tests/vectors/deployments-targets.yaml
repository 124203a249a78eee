suite: deployments
# Every stage has automatic promotion. A stage without `freight` requests from the previous stage, or directly if it is first.
cases:
  - name: requiredTargets as a number needs that many targets
    input:
      pipeline:
        {
          stages:
            [
              {
                name: qa,
                requiredTargets: 2,
                targets: [{ name: a }, { name: b }, { name: c }],
              },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { qa: f1 }
      seen:
        [{ id: e1, stage: qa, target: c, revision: 1.0.1, phase: Succeeded }]
      event: { id: e2, stage: qa, target: a, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [{ stage: prod, freight: f1 }] }
  - name: two events of one target count as one target
    input:
      pipeline:
        {
          stages:
            [
              {
                name: qa,
                requiredTargets: 2,
                targets: [{ name: a }, { name: b }, { name: c }],
              },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { qa: f1 }
      seen:
        [{ id: e1, stage: qa, target: c, revision: 1.0.1, phase: Succeeded }]
      event: { id: e2, stage: qa, target: c, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [] }
  - name: a target that has failed since does not count
    input:
      pipeline:
        {
          stages:
            [
              {
                name: qa,
                requiredTargets: all,
                targets: [{ name: a }, { name: b }],
              },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { qa: f1 }
      seen:
        - { id: e1, stage: qa, target: a, revision: 1.0.1, phase: Succeeded }
        - { id: e2, stage: qa, target: a, revision: 1.0.1, phase: Failed }
      event: { id: e3, stage: qa, target: b, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [] }
  - name: a target that reports other freight does not count
    input:
      pipeline:
        {
          stages:
            [
              {
                name: qa,
                requiredTargets: all,
                targets: [{ name: a }, { name: b }],
              },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }, { id: f2, revision: 1.0.2 }]
      current: { qa: f2 }
      seen:
        - { id: e1, stage: qa, target: a, revision: 1.0.2, phase: Succeeded }
        - { id: e2, stage: qa, target: a, revision: 1.0.1, phase: Succeeded }
      event: { id: e3, stage: qa, target: b, revision: 1.0.2, phase: Succeeded }
    expect: { status: 202, promotes: [] }
  - name: a Started event promotes nothing
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      event:
        { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Started }
    expect: { status: 202, promotes: [] }
  - name: a late success after a newer failure changes nothing
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      seen:
        [
          {
            id: e2,
            at: '2026-01-10T12:00:30Z',
            stage: dev,
            target: dev,
            revision: 1.0.1,
            phase: Failed,
          },
        ]
      event:
        {
          id: e1,
          at: '2026-01-10T12:00:10Z',
          stage: dev,
          target: dev,
          revision: 1.0.1,
          phase: Succeeded,
        }
    expect: { status: 202, promotes: [] }
  - name: of two simultaneous events the terminal one wins, in either order
    source: docs/contributing/decisions/0004
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      seen:
        [
          {
            id: e2,
            at: '2026-01-10T12:00:00Z',
            stage: dev,
            target: dev,
            revision: 1.0.1,
            phase: Started,
          },
        ]
      event:
        {
          id: e1,
          at: '2026-01-10T12:00:00Z',
          stage: dev,
          target: dev,
          revision: 1.0.1,
          phase: Succeeded,
        }
    expect: { status: 202, promotes: [{ stage: prod, freight: f1 }] }
  - name: a duplicate of an accepted ID is ignored, whatever its content
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      seen:
        [{ id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Failed }]
      event:
        { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [] }
  - name: a rejected ID may be sent again
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      seen:
        [
          {
            id: e1,
            stage: dev,
            target: elsewhere,
            revision: 1.0.1,
            phase: Succeeded,
          },
        ]
      event:
        { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [{ stage: prod, freight: f1 }] }
  - name: freight that is known but was not promoted to the stage is drift
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: qa, targets: [{ name: qa }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }, { id: f2, revision: 1.0.2 }]
      current: { dev: f2, qa: f1 }
      event:
        { id: e1, stage: qa, target: qa, revision: 1.0.2, phase: Succeeded }
    expect: { status: 202, promotes: [], drift: qa }
  - name: a revision with a commit names freight by the commit
    source: Flux, revisions of a GitRepository
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 0123456789abcdef0123456789abcdef01234567 }]
      current: { dev: f1 }
      event:
        {
          id: e1,
          stage: dev,
          target: dev,
          revision: 'main@sha1:0123456789abcdef0123456789abcdef01234567',
          phase: Succeeded,
        }
    expect: { status: 202, promotes: [{ stage: prod, freight: f1 }] }
  - name: an unknown revision becomes freight even if its deployment failed, and is not promoted
    source: docs/contributing/decisions/0004
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      event: { id: e1, stage: dev, target: dev, revision: 2.0.0, phase: Failed }
    expect: { status: 202, promotes: [], creates: 2.0.0 }
  - name: an unknown revision creates no freight for an origin with subscriptions
    input:
      pipeline:
        {
          origins:
            [
              {
                name: app,
                subscriptions:
                  [
                    {
                      git:
                        {
                          url: 'https://git.example.com/app.git',
                          branch: main,
                        },
                    },
                  ],
              },
            ],
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      event:
        { id: e1, stage: dev, target: dev, revision: 2.0.0, phase: Succeeded }
    expect: { status: 202, promotes: [], creates: null, drift: dev }
  - name: an event without a target
    input:
      pipeline: { stages: [{ name: dev, targets: [{ name: dev }] }] }
      event: { id: e1, stage: dev, revision: 1.0.1, phase: Succeeded }
    expect: { status: 400 }
  - name: an unknown phase
    input:
      pipeline: { stages: [{ name: dev, targets: [{ name: dev }] }] }
      event:
        { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Rolling }
    expect: { status: 400 }
  - name: an event of six minutes ago
    input:
      now: '2026-01-10T12:06:01Z'
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      event:
        {
          id: e1,
          at: '2026-01-10T12:00:00Z',
          stage: dev,
          target: dev,
          revision: 1.0.1,
          phase: Succeeded,
        }
    expect: { status: 401, promotes: [] }
  - name: a stage with two origins completes each of them independently
    source: docs/contributing/decisions/0004
    input:
      pipeline:
        origins: [{ name: app }, { name: db }]
        stages:
          - {
              name: qa,
              requiredTargets: all,
              targets: [{ name: a }, { name: b }],
              freight:
                [
                  { origin: app, sources: { direct: true } },
                  { origin: db, sources: { direct: true } },
                ],
            }
          - {
              name: prod,
              targets: [{ name: prod }],
              freight: [{ origin: app, sources: { stages: [qa] } }],
            }
      freight:
        [
          { id: f1, origin: app, revision: 1.0.1 },
          { id: d1, origin: db, revision: '7' },
        ]
      current: { qa: f1 }
      seen:
        - { id: e1, stage: qa, target: a, revision: 1.0.1, phase: Succeeded }
        - { id: e2, stage: qa, target: a, revision: '7', phase: Succeeded }
      event: { id: e3, stage: qa, target: b, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [{ stage: prod, freight: f1 }] }
