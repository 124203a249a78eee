import { chooseImage } from './chooseImage';
import { toMember } from './member';

/** Each Application is written as its stage and its images. */
function choose(applications: string[], annotation?: string) {
  const place = {
    namespace: 'argocd',
    project: 'default',
    labels: {},
    destination: {},
  };
  const members = applications.map(text => {
    const [stage, ...listed] = text.split(' ');
    const images = listed[0] === 'unknown' ? undefined : listed;
    const instance = { name: 'main', cluster: 'main' };
    return { ...toMember(instance, { ...place, name: text, images }), stage };
  });
  const { repositories, problem } = chooseImage(members, 'Shop', annotation);
  return problem ?? members.map(it => repositories.get(it) ?? '-').join(' ');
}

it.each([
  [['dev a/web:1', 'prod b/web-prod:1', 'prod'], 'a/web b/web-prod -'],
  [['dev a/shop:1 envoy:3', 'dev redis:7', 'prod b/shop:1'], 'a/shop - b/shop'],
  [['dev a/web:1', 'prod redis:7', 'prod unknown'], 'a/web - -'],
  [['dev a/web:1', 'prod a/web:1 envoy:3'], 'a/web a/web'],
  [['qa redis:7', 'prod a/api:1', 'prod redis:7'], 'The version is unknown.'],
  [['dev a/worker:2 a/api:2'], 'a/api'],
  [
    ['dev a/api:2', 'dev redis:7'],
    'Set the annotation promotions/image to a/api or redis.',
  ],
  [['dev a/shop:2 b/shop:3'], 'do not run a single image.'],
])('chooses among %j', (applications, expected) => {
  expect(choose(applications)).toContain(expected);
});

it.each([
  ['api', 'a/api mirror/api'],
  ['a/api:1', 'a/api mirror/api'],
  ['apo', 'apo does not name one of its images'],
])('follows the annotation %s', (annotation, expected) => {
  expect(
    choose(['dev a/shop:1 a/api:2', 'prod mirror/api:2'], annotation),
  ).toContain(expected);
});
