import { createDeployment, Manifest, withSpec } from './Manifest';
import { Recipe } from './Recipe';

export const FIRST_VERSION = '1.0.0';

/** A component's files and Flux objects. */
export interface Layout {
  /** The object that deploys prod. */
  deployer: Manifest;
  /** The Kustomization that applies `deployer`, if that is in git. */
  parent?: Manifest;
  files: Record<string, object>;
  /** The file and the dotted key that hold prod's version. */
  field: { path: string; key: string };
  promotion: { flux?: object; update?: object };
  /** Replaces `promotion` if events report the deployments. */
  promotionForEvents?: object;
  /** The `revisionFrom` of a condition. */
  revisionFrom?: string;
  /** Whether the versions are charts instead of images. */
  promotesCharts?: boolean;
  /** Whether Flux installs each new chart in a stage `dev`. */
  hasDev?: boolean;
}

/** @param spec - replaces keys in the spec of the object that deploys prod */
type CreateLayout = (recipe: Recipe, spec?: object) => Layout;

const readPromotion = (recipe: Recipe, part: string) =>
  recipe.block<Layout>(part).promotion;

/** Makes a layout's promotions write the version to another field. */
function withField(layout: Layout, path: string, key: string): Layout {
  const update = { path, set: { [key]: '${{ freight.version }}' } };
  const promotion = { ...layout.promotion, kustomize: undefined, update };
  return {
    ...layout,
    field: { path, key },
    promotion,
    promotionForEvents: undefined,
    revisionFrom: undefined,
  };
}

function selectChart(recipe: Recipe, version: string) {
  const { chart } = recipe.object('HelmRelease').spec as {
    chart: { spec: object };
  };
  return { chart: { spec: { ...chart.spec, version } }, values: undefined };
}

const overlay: CreateLayout = (recipe, spec) => {
  const { component, image } = recipe;
  const path = `${component}/prod/kustomization.yaml`;
  return {
    deployer: withSpec(recipe.object('Kustomization'), spec),
    files: {
      [path]: {
        resources: ['web.yaml', 'other.yaml'],
        images: [{ name: image, newTag: FIRST_VERSION }],
      },
      [`${component}/prod/web.yaml`]: createDeployment('web', image),
      [`${component}/prod/other.yaml`]: {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'other' },
      },
    },
    field: { path, key: 'images.0.newTag' },
    promotion: readPromotion(recipe, 'kustomize:'),
  };
};

const sharedOverlay: CreateLayout = (recipe, spec) => {
  const layout = overlay(recipe, spec);
  const components = `component:default/${recipe.component}, component:default/cart`;
  layout.deployer.metadata.annotations = {
    'promotions.sharedWith': components,
    'event.toolkit.fluxcd.io/promotions.sharedWith': components,
  };
  return layout;
};

const postBuild: CreateLayout = (recipe, spec) => {
  const path = `${recipe.component}/prod/sync.yaml`;
  const layout = overlay(recipe, {
    ...recipe.inline('postBuild'),
    path: './base',
    ...spec,
  });
  return {
    ...withField(layout, path, 'spec.postBuild.substitute.tag'),
    parent: recipe.block('name: apps'),
    files: {
      [path]: layout.deployer,
      'base/web.yaml': createDeployment('web', `${recipe.image}:\${tag}`),
    },
  };
};

const values: CreateLayout = (recipe, spec) => {
  const path = `${recipe.component}/prod/release.yaml`;
  const deployer = withSpec(recipe.object('HelmRelease'), spec);
  return {
    deployer,
    parent: recipe.block('name: apps'),
    files: { [path]: deployer },
    field: { path, key: 'spec.values.image.tag' },
    promotion: readPromotion(recipe, 'update:'),
    promotionForEvents: readPromotion(recipe, 'metadata.annotations'),
    revisionFrom: 'values.image.tag',
  };
};

const valuesWithoutAnnotation: CreateLayout = (recipe, spec) => ({
  ...values(recipe, spec),
  promotionForEvents: undefined,
});

const valuesFrom: CreateLayout = (recipe, spec) => {
  const path = `${recipe.component}/prod/values.yaml`;
  const layout = values(recipe, {
    ...recipe.inline('valuesFrom'),
    values: undefined,
    ...spec,
  });
  layout.files[path] = recipe.object('ConfigMap');
  return withField(layout, path, 'data.tag');
};

const chart: CreateLayout = (recipe, spec) => {
  const layout = values(recipe, {
    ...selectChart(recipe, FIRST_VERSION),
    ...spec,
  });
  return {
    ...withField(layout, layout.field.path, 'spec.chart.spec.version'),
    promotesCharts: true,
  };
};

const weave: CreateLayout = (recipe, spec) => {
  const layout = chart(recipe, spec);
  layout.files[`${recipe.component}/dev/release.yaml`] = withSpec(
    recipe.forStage('dev').object('HelmRelease'),
    selectChart(recipe, '1.x'),
  );
  return { ...layout, hasDev: true };
};

export const LAYOUTS = {
  overlay,
  sharedOverlay,
  postBuild,
  values,
  valuesWithoutAnnotation,
  valuesFrom,
  chart,
  weave,
};
