import { unique } from '../document/checks/unique';
import { Cursor } from '../document/Cursor';
import { Report } from '../document/Report';
import { listed, shown } from '../document/suggest';
import { Work } from '../support/budget';
import { GateKind, GateSurroundings } from './GateKind';
import { GATE_KINDS, gateKinds } from './kinds';
import { defaultGateName, kindOf } from './normalizeGate';

/** Names of the built-in requirements, which gates cannot use. */
const REQUIREMENTS = ['origin', 'rejected', 'upstream', 'soak'];

const kinds = Object.entries<GateKind>(gateKinds);

/** Validates each gate, and the list as a whole. */
export function* checkGates(
  gates: Cursor[],
  surroundings: GateSurroundings,
): Work {
  const { report } = surroundings;
  unique(gates, report, {
    what: 'gate',
    key: 'name',
    otherwise: (gate, index) =>
      gate.isMap
        ? defaultGateName(kindOf(gate.value as object), index)
        : undefined,
  });
  for (const [kind, { checkAll }] of kinds) {
    const asked = gates.map(gate => gate.get(kind));
    checkAll?.(asked, surroundings);
  }
  for (const gate of gates) {
    yield { path: gate.path };
    checkName(gate.get('name'), report);
    checkKind(gate, report);
    for (const [kind, { check }] of kinds) {
      check?.(gate.get(kind), surroundings);
    }
  }
}

function checkName(name: Cursor, report: Report) {
  if (name.text !== undefined && REQUIREMENTS.includes(name.text)) {
    report.add(
      name.path,
      `The name ${shown(
        name.text,
      )} is reserved for a built-in requirement. Rename the gate.`,
    );
  }
}

function checkKind(gate: Cursor, report: Report) {
  if (!gate.isMap) {
    return;
  }
  const given = gate.entries().map(([key]) => key);
  const asked = GATE_KINDS.filter(kind => given.includes(kind));
  if (asked.length > 1) {
    report.add(
      gate.path,
      `The gate has ${asked.length} kinds: ${listed(
        asked,
      )}. Use a separate gate for each.`,
    );
  }
  if (given.every(key => key === 'name')) {
    report.add(
      gate.path,
      `The gate has no requirement. Add one of ${listed(GATE_KINDS)}.`,
    );
  }
}
