import { didYouMean } from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { mentions } from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { deferDoubts, findAnswers, findDoubts } from './answers';
import { chooseArtifact } from './chooseArtifact';
import { deploys, isPreview } from './deployers';
import { findStages, withoutFixtures } from './findStages';
import { IMAGE_PLACEHOLDER, lastSegment } from './imageValues';
import { isInside } from './Manifests';
import { Place, Request, Stage } from './model';
import { namedFields } from './namedStages';
import { Address, MAX_ANSWERS, Question, toAnswer } from './question';
import { nameOf, VersionField } from './VersionField';
import { versionFields } from './versionFields';

const KEY_HINT = 'as in --stage prod=values.yaml:image.tag';

/** The version fields of the repository, and those that `--stage` names. */
function findPlaces({ checkout, image, named }: Request): Place[] {
  // With --image, a key is a tag, even if it looks like the version of a chart.
  const found = versionFields(checkout).filter(it => !image || !it.chart);
  // A template counts only if it is named, or no manifest has its image.
  const isPlain = ({ file }: VersionField) =>
    !file.endsWith('.tmpl') || named.some(it => it.path === file);
  const names = found.filter(isPlain).map(nameOf);
  const known = found.filter(it => isPlain(it) || !names.includes(nameOf(it)));
  const fields = named.map(stage => namedFields(stage, known, checkout));
  return unique([...known, ...fields.flat()]).map(field => {
    const keyed = named.filter((it, i) => it.key && fields[i].includes(field));
    const namedBy = keyed.length > 0 ? keyed.map(it => it.name) : undefined;
    const controllers = checkout.controllers.filter(it =>
      deploys(it, field, checkout),
    );
    return { ...field, namedBy, controllers };
  });
}

/** Suggests the name of a similar image or chart, unless the repository uses this name. */
function suggestName(name: string, all: Place[]) {
  const names = all.map(it => it.chart ?? lastSegment(it.repository ?? ''));
  const texts = [...names, ...all.map(it => `${it.path} ${it.key}`)];
  return texts.some(it => mentions(it, name))
    ? ''
    : didYouMean(name, names.filter(Boolean));
}

/**
 * Selects the artifact and the fields of each stage. `propose` returns the
 * answer for other stages of that artifact, with its warnings.
 *
 * @throws Question if there is a doubt that the options do not settle
 */
export function select(request: Request) {
  const { component, image, named, checkout } = request;
  const everywhere = findPlaces(request);
  const isEligible = (place: Place) =>
    named.some(it => isInside(place.file, it.path)) ||
    !isPreview(place, checkout);
  const all = everywhere.filter(
    it => it.namedBy ?? (isInside(it.path, checkout.folder) && isEligible(it)),
  );
  const { choices, isCertain, isOnlyImage } = chooseArtifact(all, request);
  const suggestion = suggestName(lastSegment(image ?? component), all);
  // Every proposed command would repeat the misspelled name.
  if (!isCertain && suggestion && !image) {
    throw new CliError(
      'usage',
      `No version of ${component} found.${suggestion} If ${component} is correct, set --image.`,
    );
  }
  if (!isCertain) {
    const name = image ?? component;
    const answers = choices
      .slice(0, MAX_ANSWERS)
      .map(it => findAnswers(it, all, request))
      .map(it => deferDoubts(it, request));
    throw new Question(
      `No version of ${name} found for certain.${suggestion} Check the name, or set --image and name each stage's key, ${KEY_HINT}. If CI passes the version, set it in a file for each environment.`,
      [...answers.flatMap(it => it.slice(0, 1)), ...answers.flat()],
    );
  }

  const [{ artifact, places: found }] = choices;
  const places = withoutFixtures(found, request);
  const subject = artifact.chart ?? artifact.repository;
  const { stages, alternatives } = findStages(places, request);
  const files = stages.flatMap(stage => stage.fields.map(it => it.file));
  const empty = named.find(it => !files.some(file => isInside(file, it.path)));
  if (empty || alternatives.length === 0) {
    const shared = unique(found.map(it => it.path)).join(', ');
    throw new CliError(
      'usage',
      empty
        ? `${empty.path} sets no version of ${subject}. Correct --stage ${empty.name}, or add its key, ${KEY_HINT}.`
        : `No environment found. Only a base or the defaults of a chart set the version: ${shared}. Set it for each environment, or name the files with --stage.`,
    );
  }
  const doubts = findDoubts(stages, places, all, request);
  const warnings = doubts.map(it => it.message);
  if (subject === IMAGE_PLACEHOLDER) {
    warnings.unshift(
      `${found[0].path} does not name the image's repository, such as ghcr.io/acme/shop.`,
    );
  }
  if (subject === IMAGE_PLACEHOLDER || doubts.some(it => !it.isSettled)) {
    throw new Question(
      warnings.join('\n'),
      findAnswers(choices[0], all, request),
    );
  }
  if (isOnlyImage && !image) {
    warnings.unshift(
      `The names differ: ${component} is assumed to be ${subject}, because the repository has no other image. To change that, set --image.${suggestion}`,
    );
  }
  const copies = everywhere.filter(it => it.repository === subject);
  const propose = (others: Stage[], address?: Address) => ({
    ...toAnswer(others, { ...request, artifact }, address),
    warnings: findDoubts(others, places, all, request).map(it => it.message),
  });
  return {
    artifact,
    stages,
    warnings,
    propose,
    places: unique([...found, ...copies]),
  };
}
