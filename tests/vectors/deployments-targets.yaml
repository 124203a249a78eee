suite: deployments
# every stage is promoted to automatically; freight left out of a stage requests from the stage before, the first directly
cases:
  - name: with a number of required targets, that many are enough
    source: domain.md, deployments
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
  - name: the same target twice is one of two
    source: domain.md, deployments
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
    source: domain.md, deployments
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
  - name: a target that reports other freight does not speak for this one
    source: domain.md, deployments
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
  - name: that a deployment was started promotes nothing
    source: domain.md, deployments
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
  - name: a success that comes late, after a later failure, changes nothing
    source: domain.md, an event older than the newest one of its target changes nothing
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
  - name: of two at one instant the one that ends the deployment counts, whichever comes first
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
  - name: an id that was accepted does nothing again, whatever it says now
    source: domain.md, deployments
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
  - name: an id that was refused may come again
    source: domain.md, deployments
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
    source: domain.md, deployments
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
  - name: a revision that nobody knows becomes freight also when its deployment failed, and goes nowhere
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
  - name: a revision that nobody knows makes no freight of an origin that finds its own
    source: domain.md, where the origin allows it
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
    source: domain.md, deployments
    input:
      pipeline: { stages: [{ name: dev, targets: [{ name: dev }] }] }
      event: { id: e1, stage: dev, revision: 1.0.1, phase: Succeeded }
    expect: { status: 400 }
  - name: a phase that there is not
    source: domain.md, deployments
    input:
      pipeline: { stages: [{ name: dev, targets: [{ name: dev }] }] }
      event:
        { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Rolling }
    expect: { status: 400 }
  - name: an event of six minutes ago
    source: domain.md, at further than five minutes from now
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
  - name: a stage that takes freight of two origins is through with one of them by itself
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
