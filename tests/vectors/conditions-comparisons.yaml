suite: conditions
cases:
  - name: notEquals on an unreported condition
    input:
      promoteIf:
        condition: h
        notEquals: bad
      conditions: {}
    expect:
      status: Unmet
  - name: Unknown differs from False
    input:
      promoteIf:
        condition: h
        notEquals: 'False'
      conditions:
        h:
          status: Unknown
    expect:
      status: Met
  - name: all comparisons that are given must hold
    source: docs
    input:
      promoteIf:
        condition: h
        notEquals: v1.3
        matches: ^v1
      conditions:
        h:
          status: v1.3
    expect:
      status: Unmet
  - name: true on one side of an or ignores an error on the other
    source: CEL
    input:
      expression: conditions.nope.status == 'x' || true
      conditions: {}
    expect:
      status: Met
  - name: metadata of another type is an error
    input:
      expression: freight.metadata.risk < 3
      conditions: {}
      freight:
        metadata:
          risk: '2'
    expect:
      status: Unmet
      error: true
