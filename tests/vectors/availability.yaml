suite: availability
cases:
  - name: approval does not count for a stage that does not request the origin
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage: { name: prod, freight: [] }
      freight: { origin: app, status: { approvedFor: { prod: {} } } }
    expect: { available: false, reasons: [origin] }
  - name: approved freight of a requested origin is available without verification
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        { name: prod, freight: [{ origin: app, sources: { stages: [u1] } }] }
      freight: { origin: app, status: { approvedFor: { prod: {} } } }
    expect: { available: true }
  - name: a direct request takes freight with no history
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        { name: dev, freight: [{ origin: app, sources: { direct: true } }] }
      freight: { origin: app }
    expect: { available: true }
  - name: verified upstream, no soak required
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        { name: prod, freight: [{ origin: app, sources: { stages: [u1] } }] }
      freight:
        {
          origin: app,
          status: { verifiedIn: { u1: { verifiedAt: 2026-01-10T11:59:00Z } } },
        }
    expect: { available: true }
  - name: verified upstream, soak required, none recorded
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [{ origin: app, sources: { stages: [u1], requiredSoakTime: 1h } }],
        }
      freight:
        {
          origin: app,
          status: { verifiedIn: { u1: { verifiedAt: 2026-01-10T10:00:00Z } } },
        }
    expect: { available: false, reasons: [soak] }
  - name: soaked for less than required
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [{ origin: app, sources: { stages: [u1], requiredSoakTime: 2h } }],
        }
      freight:
        {
          origin: app,
          status:
            {
              verifiedIn:
                { u1: { verifiedAt: 2026-01-10T10:00:00Z, longestSoak: 1h } },
            },
        }
    expect: { available: false, reasons: [soak] }
  - name: soaked for exactly the required time
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [{ origin: app, sources: { stages: [u1], requiredSoakTime: 1h } }],
        }
      freight:
        {
          origin: app,
          status:
            {
              verifiedIn:
                { u1: { verifiedAt: 2026-01-10T10:00:00Z, longestSoak: 1h } },
            },
        }
    expect: { available: true }
  - name: freight that is still soaking reports when it will be available
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [{ origin: app, sources: { stages: [u1], requiredSoakTime: 2h } }],
        }
      freight:
        origin: app
        status:
          currentlyIn: { u1: { since: 2026-01-10T11:00:00Z } }
          verifiedIn: { u1: { verifiedAt: 2026-01-10T11:05:00Z } }
    expect:
      { available: false, reasons: [soak], availableAt: 2026-01-10T13:00:00Z }
  - name: All, one of two upstreams verified and soaked
    source: Kargo, IsFreightAvailable; Kargo issue 3207
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources:
                  {
                    stages: [u1, u2],
                    availabilityStrategy: All,
                    requiredSoakTime: 1h,
                  },
              },
            ],
        }
      freight:
        {
          origin: app,
          status:
            {
              verifiedIn:
                { u1: { verifiedAt: 2026-01-10T09:00:00Z, longestSoak: 2h } },
            },
        }
    expect: { available: false, reasons: [upstream] }
  - name: All, both upstreams verified and soaked
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources:
                  {
                    stages: [u1, u2],
                    availabilityStrategy: All,
                    requiredSoakTime: 1h,
                  },
              },
            ],
        }
      freight:
        origin: app
        status:
          verifiedIn:
            u1: { verifiedAt: 2026-01-10T09:00:00Z, longestSoak: 2h }
            u2: { verifiedAt: 2026-01-10T09:00:00Z, longestSoak: 2h }
    expect: { available: true }
  - name: verified upstream but of another origin
    source: Kargo, IsFreightAvailable
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        { name: prod, freight: [{ origin: app, sources: { stages: [u1] } }] }
      freight:
        {
          origin: other,
          status: { verifiedIn: { u1: { verifiedAt: 2026-01-10T09:00:00Z } } },
        }
    expect: { available: false, reasons: [origin] }
  - name: the default is any, one verified staging of two is enough
    source: Kargo issue 3207
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [{ origin: app, sources: { stages: [staging-a, staging-b] } }],
        }
      freight:
        {
          origin: app,
          status:
            { verifiedIn: { staging-a: { verifiedAt: 2026-01-10T09:00:00Z } } },
        }
    expect: { available: true }
  - name: OneOf is an alias of Any
    source: Kargo, availabilityStrategy
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources: { stages: [a, b], availabilityStrategy: OneOf },
              },
            ],
        }
      freight:
        {
          origin: app,
          status: { verifiedIn: { b: { verifiedAt: 2026-01-10T09:00:00Z } } },
        }
    expect: { available: true }
  - name: quorum of two, one verified
    source: Kargo issue 3207, suggested strategies
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources:
                  { stages: [a, b, c], availabilityStrategy: { quorum: 2 } },
              },
            ],
        }
      freight:
        {
          origin: app,
          status: { verifiedIn: { b: { verifiedAt: 2026-01-10T09:00:00Z } } },
        }
    expect: { available: false, reasons: [upstream] }
  - name: quorum of two, two verified
    source: Kargo issue 3207, suggested strategies
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources:
                  { stages: [a, b, c], availabilityStrategy: { quorum: 2 } },
              },
            ],
        }
      freight:
        {
          origin: app,
          status:
            {
              verifiedIn:
                {
                  a: { verifiedAt: 2026-01-10T09:00:00Z },
                  b: { verifiedAt: 2026-01-10T09:00:00Z },
                },
            },
        }
    expect: { available: true }
  - name: majority of four needs three
    source: Kargo issue 3207, suggested strategies
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources:
                  { stages: [a, b, c, d], availabilityStrategy: Majority },
              },
            ],
        }
      freight:
        {
          origin: app,
          status:
            {
              verifiedIn:
                {
                  a: { verifiedAt: 2026-01-10T09:00:00Z },
                  b: { verifiedAt: 2026-01-10T09:00:00Z },
                },
            },
        }
    expect: { available: false, reasons: [upstream] }
  - name: a percentage is met at exactly that share
    source: Kargo issue 3207, suggested strategies
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources:
                  {
                    stages: [a, b, c, d],
                    availabilityStrategy: { percentage: 50 },
                  },
              },
            ],
        }
      freight:
        {
          origin: app,
          status:
            {
              verifiedIn:
                {
                  a: { verifiedAt: 2026-01-10T09:00:00Z },
                  b: { verifiedAt: 2026-01-10T09:00:00Z },
                },
            },
        }
    expect: { available: true }
  - name: rejected freight is not available, approved or not
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        { name: prod, freight: [{ origin: app, sources: { stages: [u1] } }] }
      freight:
        {
          origin: app,
          status:
            {
              rejected: { reason: CVE, by: 'user:default/ada' },
              approvedFor: { prod: {} },
              verifiedIn: { u1: { verifiedAt: 2026-01-10T09:00:00Z } },
            },
        }
    expect: { available: false, reasons: [rejected] }
  - name: a control-flow stage that passed it on counts like any other
    source: Kargo issue 3207, the same for control flow
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: prod,
          freight:
            [
              {
                origin: app,
                sources: { stages: [gate], requiredSoakTime: 1h },
              },
            ],
        }
      freight:
        {
          origin: app,
          status:
            {
              currentlyIn: { gate: { since: 2026-01-10T10:30:00Z } },
              verifiedIn: { gate: { verifiedAt: 2026-01-10T10:30:00Z } },
            },
        }
    expect: { available: true }
