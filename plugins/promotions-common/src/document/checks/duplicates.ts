import { Cursor } from '../Cursor';
import { defaultStepId } from '../normalizeSteps';
import { Report } from '../Report';
import { shown } from '../suggest';
import { unique, uniqueTexts } from './unique';

/** Checks that names are unique. `checkGates` covers gate names. */
export function checkDuplicates(spec: Cursor, report: Report) {
  unique(spec.get('origins').items(), report, {
    what: 'origin',
    key: 'name',
  });
  unique(spec.get('stages').items(), report, { what: 'stage', key: 'name' });
  for (const stage of spec.get('stages').items()) {
    unique(stage.get('targets').items(), report, {
      what: 'target',
      key: 'name',
    });
    unique(stage.get('promotion').get('steps').items(), report, {
      what: 'step',
      key: 'id',
      otherwise: (_, index) => defaultStepId(index),
    });
    checkRequests(stage, report);
    checkWatches(stage, report);
    uniqueTexts(stage.get('healthy').items(), report);
  }
}

function checkRequests(stage: Cursor, report: Report) {
  const seen = new Set<string>();
  for (const request of stage.get('freight').items()) {
    const origin = request.get('origin');
    if (origin.text !== undefined && seen.has(origin.text)) {
      report.add(
        origin.path,
        `The stage already requests origin ${shown(
          origin.text,
        )}. Combine its sources into one request.`,
      );
    }
    seen.add(origin.text ?? '');
    uniqueTexts(request.get('sources').get('stages').items(), report);
  }
}

function checkWatches(stage: Cursor, report: Report) {
  const seen = new Set<string>();
  for (const watch of stage.get('conditions').items()) {
    const type = watch.get('type');
    const target = watch.get('target').text;
    const key = `${type.text}\n${target ?? ''}`;
    if (type.text !== undefined && seen.has(key)) {
      const whose = target ? ` for target ${shown(target)}` : '';
      report.add(
        type.path,
        `Duplicate condition ${shown(type.text)}${whose}. Use another type.`,
      );
    }
    seen.add(key);
  }
}
