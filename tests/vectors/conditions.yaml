suite: conditions
cases:
  - name: health equals ok
    source: Glu issue 44
    input:
      {
        promoteIf: { condition: health, equals: ok },
        conditions: { health: { status: ok } },
      }
    expect: { status: Met }
  - name: health is not ok
    source: Glu issue 44
    input:
      {
        promoteIf: { condition: health, equals: ok },
        conditions: { health: { status: degraded } },
      }
    expect: { status: Unmet }
  - name: an unreported condition is unmet, not an error
    input: { promoteIf: { condition: health, equals: ok }, conditions: {} }
    expect: { status: Unmet }
  - name: expression over a condition
    source: Glu issue 44
    input:
      {
        expression: 'conditions.health.status == "ok"',
        conditions: { health: { status: ok } },
      }
    expect: { status: Met }
  - name: expression over freight metadata
    input:
      {
        expression: 'freight.metadata.risk < 3',
        conditions: {},
        freight: { metadata: { risk: 2 } },
      }
    expect: { status: Met }
  - name: an expression that cannot be evaluated is unmet with an error
    source: kardinal-promoter, CEL gates fail closed
    input: { expression: 'conditions.nope.status == "ok"', conditions: {} }
    expect: { status: Unmet, error: true }
  - name: a non-boolean expression is unmet with an error
    source: Kargo, evaluator
    input: { expression: '"yes"', conditions: {} }
    expect: { status: Unmet, error: true }
