suite: conditions
cases:
  - name: notEquals of what is not reported
    source: domain.md, not reported is unmet
    input:
      promoteIf:
        condition: h
        notEquals: bad
      conditions: {}
    expect:
      status: Unmet
  - name: Unknown is another status than False
    source: domain.md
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
  - name: true on one side of an or passes over the error of the other
    source: CEL
    input:
      expression: conditions.nope.status == 'x' || true
      conditions: {}
    expect:
      status: Met
  - name: metadata of another type is an error
    source: domain.md, an error is unmet
    input:
      expression: freight.metadata.risk < 3
      conditions: {}
      freight:
        metadata:
          risk: '2'
    expect:
      status: Unmet
      error: true
