/**
 * Messages for the overview card, pipeline list, setup guide, new freight dialog
 * and shared components.
 */
export const pageTexts = {
  problem: {
    notAllowedTitle: 'Access denied',
    notAllowed:
      'You do not have permission to view this. Contact your Backstage administrator or the component owner.',
    notFoundTitle: 'Not found',
    notFound: 'This item does not exist or was deleted.',
    signedOutTitle: 'Signed out',
    signedOut: 'Sign in again to continue.',
    unreachableTitle: 'Backend unreachable',
    unreachable: 'The request failed. Retrying automatically.',
    otherTitle: 'Something went wrong',
    tryAgain: 'Try again',
    loading: 'Loading',
  },
  times: {
    for: 'for {{duration}}',
    forAnother: 'for another {{duration}}',
    endsNow: 'ending now',
    from: 'From {{from}} on',
    until: 'Until {{to}}',
    range: '{{from}} to {{to}}',
  },
  card: {
    title: 'Promotions',
    open: 'View promotions',
    openApprovals: 'Review',
    line: 'Stages of {{pipeline}}',
    alike: 'and {{number}} more',
    nothing: 'No version',
    needs: {
      broken_one: 'Invalid pipeline document: {{count}} error',
      broken_other: 'Invalid pipeline document: {{count}} errors',
      promotionFailed: 'Promotion failed: {{freight}} to {{stage}}',
      rollbackFailed: 'Rollback failed: {{stage}} to {{freight}}',
      runFailed: '{{stage}} failed: {{message}}',
      failed: '{{freight}} failed in {{stage}}',
      rolledBack: {
        gracePeriod: 'Rollback pending: {{freight}} is failing in {{stage}}',
        done: 'Rolled back: {{freight}} in {{stage}}',
        refused:
          'Action required: {{freight}} failed in {{stage}} and was not rolled back',
      },
      unhealthy: '{{stage}} is unhealthy ({{type}}: {{status}})',
      approve: 'Needs your approval: {{freight}} to {{stage}}',
      drift: 'Drift: {{stage}} runs a version that was not promoted',
      promote: 'Ready to promote: {{freight}} to {{stage}}',
      none: 'No action required',
    },
    more_one: '{{count}} more pipeline',
    more_other: '{{count}} more pipelines',
  },
  addPipeline: {
    title: 'Add a pipeline',
    intro:
      'This component has no promotion pipeline. Add one to promote its versions from stage to stage.',
    generate: 'Generate it',
    command:
      'Run this in the root folder of the Backstage app, with the path of a checkout of your GitOps repository. It finds the environments, and writes the pipeline and its configuration.',
    commandCopy: 'Copy command',
    templates: 'Use a template',
    template: 'Use the software template',
    pipelineTemplate:
      'If your platform team offers a pipeline template, name it in `catalog-info.yaml`.',
    pipelineTemplateCopy: 'Copy template annotation',
    recipe: 'Follow the recipe',
    recipeIntro:
      'For an image, Kustomize overlays and Argo CD. The manual has the variants and the grant, in `guides/gitops-recipe.md`.',
    // Unused, but apps may translate it.
    manually: 'The template opens a pull request. To add the files yourself:',
    document: 'Create `promotions.yaml` next to `catalog-info.yaml`.',
    documentCopy: 'Copy pipeline document',
    annotation: 'Add this annotation to `catalog-info.yaml`.',
    annotationCopy: 'Copy annotation',
    commit:
      'Commit both files. The stages appear here after the next catalog refresh.',
  },
  catalog: {
    hasPipeline: 'Has a pipeline',
  },
  // Unused keys remain, because apps may translate any of them.
  pipelines: {
    title: 'Pipelines',
    entity: 'Entity',
    name: 'Pipeline',
    document: 'Document',
    changed: 'Changed',
    empty: 'No pipelines yet',
    emptyHint:
      'Add the promotions/pipeline-ref annotation to a component to see its pipelines here.',
    more: 'Load more',
  },
  newFreight: {
    title: 'New version',
    help: 'Create a version from one image, chart, commit or other artifact. To combine several artifacts, use the API.',
    kind: 'Kind',
    image: 'Container image',
    generic: 'Other artifact',
    origin: 'Origin',
    name: 'Name',
    repository: 'Repository',
    tag: 'Tag',
    version: 'Version',
    alias: 'Alias',
    aliasHelp:
      'Optional. A second name, to distinguish builds with the same version.',
    create: 'Create',
    cancel: 'Cancel',
    failedTitle: 'Could not create the version',
  },
  actor: {
    by: 'by {{name}}',
    policy: 'policy {{name}}',
    origin: 'origin {{name}}',
    sender: 'sender {{name}}',
    service: 'service {{name}}',
    permission: 'users who can {{what}}',
    permissions: {
      readPipelines: 'view pipelines',
      refresh: 'refresh pipelines',
      createFreight: 'create versions',
      promote: 'promote',
      abort: 'abort promotions',
      clear: 'skip upstream stages',
      reject: 'reject versions',
      readStages: 'view stages',
      approve: 'approve',
      override: 'override requirements',
      reportConditions: 'report conditions',
      manageFreezes: 'manage freezes',
      managePolicies: 'manage policies',
      manageTemplates: 'manage templates',
      readChangeLog: 'read the change log',
      manageEnvironments: 'manage environments',
      manageHolds: 'pause and resume automation',
    },
    system: 'Promotions',
  },
} as const;
