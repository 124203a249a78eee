suite: candidate
cases:
  - name: the newest freight of each origin is promoted together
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
  - name: an origin without new freight keeps its current one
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
  - name: an ineligible member blocks the set, without a fallback to older freight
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
  - name: a gate sees the freight that the stage keeps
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
  - name: a gate sees the other freight of the set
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
  - name: a hold on one origin holds the whole set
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
  - name: waits for a running promotion of one origin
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
  - name: a chart waits for the image that it was verified with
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
