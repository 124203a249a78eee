apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: add-promotions-pipeline
  title: Add a promotion pipeline
  description: Promote the versions of a component from stage to stage, such as dev, staging and prod. Opens a pull request.
  tags: [promotions, recommended]
spec:
  type: pipeline

  parameters:
    - title: Component and stages
      required: [component, stages]
      properties:
        component:
          title: Component
          type: string
          description: A component that is declared in a GitHub repository and has no pipeline yet.
          ui:field: EntityPicker
          ui:options:
            catalogFilter:
              - kind: Component
        description:
          title: Description
          type: string
          description: A short description of the pipeline.
        stages:
          title: Stages
          type: array
          description: In promotion order.
          minItems: 1
          items:
            type: object
            required: [name]
            properties:
              name:
                title: Name
                type: string
                description: Lower-case letters, digits and dashes, such as dev.
                pattern: ^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$
              approval:
                title: Require approval
                type: boolean
                default: false
          default:
            - name: dev
              approval: false
            - name: prod
              approval: true
        approvers:
          title: Approvers
          type: array
          description: Leave empty to allow the users who may promote to the stage. Users cannot approve their own promotions.
          items:
            type: string
          ui:field: MultiEntityPicker
          ui:options:
            catalogFilter:
              - kind: [Group, User]

    - title: Deployment
      required: [deployment]
      properties:
        deployment:
          title: How does a version get into a stage?
          type: string
          default: commit
          enum: [commit, pull-request, reported]
          enumNames:
            - Promotions commit it to a file that my GitOps tool follows
            - Promotions propose it for that file in a pull request
            - My CI pipeline deploys, and reports it
      dependencies:
        deployment:
          oneOf:
            - properties:
                deployment:
                  enum: [reported]
            - properties:
                deployment:
                  enum: [commit, pull-request]
                file:
                  title: YAML file with the version
                  type: string
                  description: Relative to the repository root. {stage} is replaced with the stage name. Missing files are created.
                  default: deploy/{stage}/values.yaml
                key:
                  title: Key of the version in that file
                  type: string
                  default: image.tag

  steps:
    - id: component
      name: Look up the component
      action: catalog:fetch
      input:
        entityRef: ${{ parameters.component }}

    - id: pipeline
      name: Write the pipeline
      action: promotions:add-pipeline
      input:
        entity: ${{ steps.component.output.entity }}
        description: ${{ parameters.description }}
        stages: ${{ parameters.stages }}
        approvers: ${{ parameters.approvers }}
        deployment: ${{ parameters.deployment }}
        file: ${{ parameters.file }}
        key: ${{ parameters.key }}

    - id: request
      name: Open a pull request
      action: publish:github:pull-request
      input:
        repoUrl: ${{ steps.pipeline.output.repoUrl }}
        targetBranchName: ${{ steps.pipeline.output.branch }}
        branchName: add-promotions-pipeline-${{ steps.pipeline.output.pipeline }}
        update: true
        title: Add a promotion pipeline for ${{ steps.component.output.entity.metadata.name }}
        description: Once this is merged, the component's Promotions tab in Backstage shows its stages.

  output:
    links:
      - title: Pull request
        url: ${{ steps.request.output.remoteUrl }}
      - title: Component
        icon: catalog
        entityRef: ${{ parameters.component }}
    text:
      - title: Next steps
        content: |
          {% if steps.pipeline.output.grant -%}
          Ask an administrator to add this entry to `promotions.grants`, so that promotions can write the version files:

          ```yaml
          ${{ steps.pipeline.output.grant }}```

          {% endif -%}
          Merge the pull request. You can then create and promote versions on the component's _Promotions_ tab.
