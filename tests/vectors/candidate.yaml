suite: candidate
cases:
  - name: the newest available freight is promoted
    source: Kargo, auto-promotion
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: dev,
          autoPromotion: true,
          freight: [{ origin: app, sources: { direct: true } }],
        }
      freight:
        [
          { id: aaa, origin: app, createdAt: 2026-01-10T10:00:00Z },
          { id: bbb, origin: app, createdAt: 2026-01-10T11:00:00Z },
        ]
    expect: { promote: bbb }
  - name: the greater ID wins when creation times are equal
    source: Kargo, auto-promotion
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: dev,
          autoPromotion: true,
          freight: [{ origin: app, sources: { direct: true } }],
        }
      freight:
        [
          { id: aaa, origin: app, createdAt: 2026-01-10T11:00:00Z },
          { id: bbb, origin: app, createdAt: 2026-01-10T11:00:00Z },
        ]
    expect: { promote: bbb }
  - name: nothing is promoted without an auto-promotion policy
    source: Kargo, auto-promotion
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: dev,
          autoPromotion: false,
          freight: [{ origin: app, sources: { direct: true } }],
        }
      freight: [{ id: aaa, origin: app, createdAt: 2026-01-10T11:00:00Z }]
    expect: { promote: null, reason: policy }
  - name: current freight is not promoted again
    source: Kargo, auto-promotion
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: dev,
          autoPromotion: true,
          current: { app: aaa },
          freight: [{ origin: app, sources: { direct: true } }],
        }
      freight: [{ id: aaa, origin: app, createdAt: 2026-01-10T11:00:00Z }]
    expect: { promote: null, reason: current }
  - name: a failed promotion is not retried automatically
    source: Kargo, auto-promotion
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: dev,
          autoPromotion: true,
          freight: [{ origin: app, sources: { direct: true } }],
        }
      freight: [{ id: aaa, origin: app, createdAt: 2026-01-10T11:00:00Z }]
      promotions:
        [
          {
            stage: dev,
            freight: aaa,
            phase: Failed,
            finishedAt: 2026-01-10T11:30:00Z,
          },
        ]
    expect: { promote: null, reason: failed }
  - name: a hold stops automatic promotion
    source: Kargo, auto-promotion holds
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        {
          name: dev,
          autoPromotion: true,
          current: { app: aaa },
          freight: [{ origin: app, sources: { direct: true } }],
        }
      freight:
        [
          { id: aaa, origin: app, createdAt: 2026-01-10T10:00:00Z },
          { id: bbb, origin: app, createdAt: 2026-01-10T11:00:00Z },
        ]
      holds: [{ stage: dev, origin: app }]
    expect: { promote: null, reason: hold }
