suite: candidate
cases:
  - name: the newest of each origin go together
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
    expect: { all: [a2, c2] }
  - name: an origin without news keeps what it has
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
    expect: { all: [c2] }
  - name: an empty stage waits for all origins
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: {}
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
    expect: { all: [], reason: none }
  - name: a member that may not enter keeps all out, and no older one takes its place
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
        gates: [{ expression: "freight.id != 'c3'" }]
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
        - { id: c3, origin: chart, createdAt: 2026-01-10T03:00:00Z }
    expect: { all: [], reason: none }
  - name: a gate sees what the stage keeps
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
        gates: [{ expression: "freight.origins.chart.id == 'c1'" }]
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
    expect: { all: [a2] }
  - name: a gate keeps an image waiting for its chart
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
        gates:
          [
            {
              expression: 'freight.origins.app.createdAt == freight.origins.chart.createdAt',
            },
          ]
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
    expect: { all: [], reason: none }
  - name: a gate sees what goes with the freight
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
        gates:
          [
            {
              expression: 'freight.origins.app.createdAt == freight.origins.chart.createdAt',
            },
          ]
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
    expect: { all: [a2, c2] }
  - name: a hold on one origin holds all
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
      holds: [{ origin: chart }]
    expect: { all: [], reason: hold }
  - name: a promotion of one origin is waited for
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
      promotions: [{ freight: c2, phase: Running }]
    expect: { all: [], reason: inFlight }
  - name: a set that failed is not repeated
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
      promotions: [{ freight: [a2, c2], phase: Failed }]
    expect: { all: [], reason: failed }
  - name: one new member makes a new set
    source: domain, Promotion
    input:
      stage:
        name: dev
        autoPromotion: true
        promotion: { together: true }
        freight: [{ origin: app }, { origin: chart }]
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app, createdAt: 2026-01-10T01:00:00Z }
        - { id: c1, origin: chart, createdAt: 2026-01-10T01:00:00Z }
        - { id: a2, origin: app, createdAt: 2026-01-10T02:00:00Z }
        - { id: c2, origin: chart, createdAt: 2026-01-10T02:00:00Z }
        - { id: c3, origin: chart, createdAt: 2026-01-10T03:00:00Z }
      promotions: [{ freight: [a2, c2], phase: Failed }]
    expect: { all: [a2, c3] }
  - name: a chart waits for the image that it was verified beside
    source: domain, Promotion
    input:
      stage:
        name: prod
        autoPromotion: true
        promotion: { together: true }
        freight:
          - { origin: app, sources: { stages: [dev] } }
          - { origin: chart, sources: { stages: [dev] } }
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app }
        - { id: c1, origin: chart }
        - id: a2
          origin: app
          status: { currentlyIn: { dev: { since: 2026-01-10T08:00:00Z } } }
        - id: c2
          origin: chart
          status: { verifiedIn: { dev: { verifiedAt: 2026-01-10T09:00:00Z } } }
    expect: { all: [], reason: none }
  - name: a chart does not wait for an image that came after its verification
    source: domain, Promotion
    input:
      stage:
        name: prod
        autoPromotion: true
        promotion: { together: true }
        freight:
          - { origin: app, sources: { stages: [dev] } }
          - { origin: chart, sources: { stages: [dev] } }
        current: { app: a1, chart: c1 }
      freight:
        - { id: a1, origin: app }
        - { id: c1, origin: chart }
        - id: a2
          origin: app
          status: { currentlyIn: { dev: { since: 2026-01-10T10:00:00Z } } }
        - id: c2
          origin: chart
          status: { verifiedIn: { dev: { verifiedAt: 2026-01-10T09:00:00Z } } }
    expect: { all: [c2] }
