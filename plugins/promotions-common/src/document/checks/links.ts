import { checkTemplate } from '../../expression';
import { attempt } from '../../expression/attempt';
import { checkLinkUrl } from '../../expression/linkUrl';
import { Work } from '../../lib/budget';
import { Cursor } from '../Cursor';
import { Report } from '../Report';
import { stageScope } from './conditions';
import { hasTemplate } from './configuration';

/** Checks the links of a stage and of its targets. */
export function* checkLinks(stage: Cursor, report: Report): Work {
  for (const owner of [stage, ...stage.get('targets').items()]) {
    for (const link of owner.get('links').items()) {
      yield { path: link.path };
      const title = link.get('title');
      const url = link.get('url');
      if (hasTemplate(title.text)) {
        report.add(title.path, 'A title cannot contain `${{ }}`.');
      }
      const [problem] = checkTemplate(url.text, stageScope(owner !== stage));
      if (problem) {
        report.add(url.path, problem.message);
      } else if (url.text !== undefined) {
        attempt(
          () => checkLinkUrl(url.text!),
          message => report.add(url.path, message),
        );
      }
    }
  }
}
