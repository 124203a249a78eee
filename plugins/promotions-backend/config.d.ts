import { HumanDuration } from '@backstage/types';

export interface Config {
  /** Configuration of the Promotions plugin. */
  promotions?: {
    /**
     * Starts the backend without automatic promotions and rollbacks, and aborts
     * the promotions and tasks that were requested before the start. Set it
     * before you restore a backup. Default: false.
     */
    pauseAutomation?: boolean;
    /** Pipeline templates. */
    templates?: {
      /** Source of each template version. Use `$file` to include files. */
      documents?: string[];
      /**
       * Rollouts by template name. Rollouts set here cannot be changed in the
       * UI.
       */
      rollouts?: {
        [template: string]: {
          /** Version for all components that `next` does not select. */
          version: number;
          /** A different version for a subset of components. */
          next?: {
            version: number;
            /** Catalog filter predicate. Default: all entities. */
            entities?: { [key: string]: unknown };
            /** Percentage of the matching entities. Default: 100. */
            share?: number;
          };
          /**
           * Catalog filter predicate for components that get the template
           * without an annotation.
           */
          assign?: { [key: string]: unknown };
        };
      };
    };
    /** Pipeline documents. */
    documents?: {
      /**
       * How often all documents are reread, at least 1 second. Default: 6
       * documents per host each minute, in rotation, and any document that is
       * older than a minute when it is used.
       */
      refreshInterval?: HumanDuration | string;
      /** Maximum size of a document in bytes. Default: 1048576 (1 MiB). */
      maxBytes?: number;
      /**
       * Events service topics that report repository pushes. A push refreshes
       * the repository's documents immediately. Default: `github.push`,
       * `gitlab.push`, `gitea.push`, `azureDevOps.git.push`,
       * `bitbucketCloud.repo:push`, `bitbucketServer.repo:refs_changed` and
       * `promotions.push`.
       */
      pushTopics?: string[];
      /** Timeout for reading a document. Default: 10 seconds. */
      timeout?: HumanDuration | string;
    };
    /** Discovery of new freight from origins. */
    discovery?: {
      /**
       * Polling interval, at least 1 second. Default: 1 minute, or 2 minutes
       * for origins with an image or a chart.
       */
      interval?: HumanDuration | string;
      /** Timeout for one discovery. Default: 1 minute. */
      timeout?: HumanDuration | string;
    };
    /**
     * Resources that pipelines may access in addition to their entity's
     * repository. All grants that match the entity apply.
     */
    grants?: Array<{
      name: string;
      /** Catalog entity filter. Default: all. */
      entities?: object;
      /**
       * Limits the grant to stages in these environments. Default: all stages.
       */
      environments?: string[];
      repositories?: Array<{
        /**
         * Repository URL. End it with `/*` to include all repositories under a
         * path, such as `https://git.example.com/team/*`.
         */
        url: string;
        /**
         * Files and folders that pipelines may change, such as `apps/{entity}`.
         * `{entity}` and `{namespace}` are the entity's name and namespace.
         * `**` is every file. Default: none, so the repository is read-only.
         */
        paths?: string[];
        /**
         * Show promotions of the repository's commits as deployments on GitHub
         * or GitLab. `true` uses the stage name as the environment name; a
         * string such as `{entity}/{stage}` sets a name pattern. Default:
         * false.
         */
        deployments?: boolean | string;
        /**
         * Allow steps with `bypass: true` to merge pull requests without the
         * required reviews and merge queues. Default: false.
         */
        allowBypass?: boolean;
        /**
         * Allow `oci-copy` to push images and charts to this repository.
         * Default: false.
         */
        allowRegistryPush?: boolean;
        /** Allow this repository on a loopback or link-local address. */
        allowLoopback?: boolean;
        credentials?: {
          username: string;
          /** @visibility secret */
          password: string;
        };
      }>;
      hosts?: Array<{
        /** `host` or `host:port`. `*.example.com` includes subdomains. */
        host: string;
        /** Allow this host on a loopback or link-local address. */
        allowLoopback?: boolean;
      }>;
      /** Names of secrets from `promotions.secrets`. */
      secrets?: string[];
      /**
       * Events service topics that steps may publish to, such as `deployments`,
       * or `deployments.*` for all of its subtopics.
       */
      topics?: string[];
      /**
       * Kubernetes resources that pipelines may access. All names support the
       * wildcards * and ?.
       */
      clusters?: Array<{
        /** Name of a cluster in Backstage's Kubernetes plugin, or of an Argo CD instance. */
        cluster: string;
        /** Namespaces in the cluster. */
        namespaces: string[];
        /** Object names. Default: all. */
        names?: string[];
      }>;
    }>;
    /**
     * Secrets that steps can use as `secrets.<name>` if a grant lists them.
     * Names consist of letters, digits and `_`. Values have at least 8
     * characters.
     *
     * @deepVisibility secret
     */
    secrets?: { [name: string]: string };
    /** Systems that may report deployments. */
    senders?: Array<{
      name: string;
      /**
       * One secret, or two during rotation. Not required for a sender that only
       * uses topics or `ask`.
       *
       * @visibility secret
       */
      secrets?: string[];
      /**
       * Filter for the catalog entities that the sender may report on. Default:
       * all.
       */
      entities?: object;
      /**
       * `hmac` signs each body. `token` sends the secret itself, for senders
       * that cannot sign, such as Argo CD. Default: hmac.
       */
      auth?: 'hmac' | 'token';
      /** Event format. Default: promotions. */
      format?: 'promotions' | 'flux' | 'argocd';
      /**
       * Maps the controller's objects to an entity, stage and target. The first
       * match applies. In `kind`, `namespace` and `name`, `*` matches any
       * characters, which the other keys can reference as `$1`, `$2` and so on.
       */
      mappings?: Array<{
        kind?: string;
        namespace?: string;
        name?: string;
        entityRef?: string;
        pipeline?: string;
        stage?: string;
        target?: string;
        /**
         * Flux: metadata key with the revision. Argo CD: `revisions.<number>`
         * for one of several sources, or `image:<repository>`. Default:
         * revision.
         */
        revisionFrom?: string;
      }>;
      /**
       * Polls the controller for the deployed state, to recover from lost
       * events. Requires the format flux or argocd.
       */
      ask?: {
        /**
         * URL of Argo CD, or of the Kubernetes API of the cluster where Flux
         * runs.
         */
        url: string;
        /**
         * Sent as `Authorization: Bearer …`.
         *
         * @visibility secret
         */
        token?: string;
        /**
         * Path of a file that contains the token, read on each request. Cannot
         * be combined with `token`.
         */
        tokenFile?: string;
        /** PEM file with the certificate authorities to trust. */
        caFile?: string;
        /** Namespaces to poll. Default: all. */
        namespaces?: string[];
        /** Label selector, such as `team=shop,tier!=test`. Default: all. */
        selector?: string;
        /** Polling interval, at least 10 seconds. Default: 1 minute. */
        every?: HumanDuration | string;
        /**
         * Timeout for all requests of one poll, at most 10 minutes. Default: 1
         * minute.
         */
        timeout?: HumanDuration | string;
      };
    }>;
    /** Deployment events. */
    events?: {
      /**
       * Events service topics that carry deployment events. Anyone who can
       * publish to a topic can report as its sender.
       */
      topics?: Array<{
        topic: string;
        sender: string;
        /** Event format. Default: the format of the sender. */
        format?: 'promotions' | 'flux' | 'argocd';
      }>;
      /** Maximum size of a request body in bytes. Default: 65536 (64 KiB). */
      bodyBytes?: number;
      /**
       * Maximum difference between an event's `at` and the current time.
       * Default: 5 minutes.
       */
      skew?: HumanDuration | string;
      /** Rate limit for each sender, in events per second. Default: 1000. */
      senderPerSecond?: number;
      /** Burst limit for each sender, in events. Default: 2000. */
      senderBurst?: number;
      /** Rate limit across all senders, in events per second. Default: 5000. */
      totalPerSecond?: number;
      /** Burst limit across all senders, in events. Default: 10000. */
      totalBurst?: number;
      /**
       * Rate limit for invalid signatures from one address, per second.
       * Default: 1.
       */
      failuresPerSecond?: number;
      /** Burst limit for invalid signatures from one address. Default: 30. */
      failureBurst?: number;
      /** Maximum number of events in one transaction. Default: 500. */
      batch?: number;
      /**
       * How long to wait for more events before storing a batch. Default: 3
       * milliseconds.
       */
      batchDelay?: HumanDuration | string;
      /**
       * Maximum number of events waiting to be stored. Further requests get
       * status 503. Default: 5000.
       */
      waiting?: number;
      /**
       * Timeout for storing an event, after which the request gets status 503.
       * Default: 10 seconds.
       */
      timeout?: HumanDuration | string;
    };
    /**
     * Deployment environments, such as production, from least to most strict.
     * Only stages in an environment can access the resources that it owns, and
     * its rules apply to them.
     */
    environments?: Array<{
      /** Lower-case letters, digits and dashes. */
      name: string;
      title?: string;
      description?: string;
      /** Display color, such as `#c62828`. */
      color?: string;
      /**
       * Catalog entity that represents the environment, such as
       * `resource:default/production`.
       */
      entityRef?: string;
      /** Groups and users who release to the environment. */
      owners?: string[];
      /** Resources that only stages in this environment can access. */
      owns?: {
        repositories?: Array<{
          /**
           * Repository URL. End it with `/*` to include all repositories under
           * a path.
           */
          url: string;
          /** Branches and tags, with the wildcards * and ?. Default: all. */
          branches?: string[];
          /**
           * Files and directories, with the wildcards * and **. Default: all.
           */
          paths?: string[];
        }>;
        hosts?: Array<{
          /** `host` or `host:port`. `*.example.com` includes subdomains. */
          host: string;
          /** URL paths, with the wildcards * and **. Default: all. */
          paths?: string[];
        }>;
        /** Names of secrets from `promotions.secrets`. */
        secrets?: string[];
        /** Kubernetes resources. All names support the wildcards * and ?. */
        clusters?: Array<{
          /** Name of a cluster in Backstage's Kubernetes plugin, or of an Argo CD instance. */
          cluster: string;
          /** Namespaces in the cluster. Default: all. */
          namespaces?: string[];
          /** Object names. Default: all. */
          names?: string[];
        }>;
        /** Events service topics. */
        topics?: string[];
        /** Target names, with the wildcards * and ?. */
        targets?: string[];
        /**
         * Senders of deployment events. If set, only these senders can report
         * on the environment's stages.
         */
        senders?: string[];
      };
    }>;
    /**
     * Automatic promotion, automatic rollback and mandatory gates. For
     * promotion and for rollback, the first matching policy that specifies it
     * applies. The gates of all matching policies are mandatory.
     */
    policies?: Array<{
      /** Lower-case letters, digits and dashes. */
      name: string;
      description?: string;
      /** Catalog entity filter. Default: all. */
      entities?: object;
      /** Stage names, with the wildcards * and ?. Default: all. */
      stages?: string[];
      /** Labels that the stage must have. */
      labels?: { [name: string]: string };
      /**
       * Limits the policy to stages in these environments. Default: all stages.
       */
      environments?: string[];
      /** Whether to promote automatically. Default: not specified. */
      autoPromotion?: boolean;
      /**
       * Largest version change that is promoted automatically, relative to the
       * version in the stage. Default: any change.
       */
      maxAutoChange?: 'patch' | 'minor';
      /**
       * Whether to promote a version that was verified without pods, and has
       * not run yet. Default: false.
       */
      allowIdleUpstream?: boolean;
      /**
       * Whether to promote a version from a stage whose workloads nothing
       * watches. Default: false.
       */
      allowUnwatchedUpstream?: boolean;
      /** Whether to roll back automatically. Default: not specified. */
      autoRollback?: boolean;
      /**
       * The kinds of failure that start an automatic rollback: deployment,
       * verification, health and steps. Default: the first three, and steps if
       * the steps of the stage are what deploys.
       */
      rollbackOn?: Array<'deployment' | 'verification' | 'health' | 'steps'>;
      /**
       * How long a failure must last before an automatic rollback, such as 5m.
       * At most 24h. Default: 1m.
       */
      rollbackGracePeriod?: string | number;
      /**
       * Whether automation may overwrite changes made outside Promotions,
       * instead of pausing. Default: false.
       */
      overwriteOutsideChanges?: boolean;
      /**
       * Mandatory gates, in the format of a pipeline document. Each requires a
       * name.
       */
      gates?: object[];
    }>;
    /**
     * Freezes block promotions to all matching stages while one of their
     * windows is open.
     */
    freezes?: Array<{
      /** Lower-case letters, digits and dashes. */
      name: string;
      /** Display name, such as `Year end`. Default: the name. */
      title?: string;
      reason: string;
      /** Catalog entity filter. Default: all. */
      entities?: object;
      /** Stage names, with the wildcards * and ?. Default: all. */
      stages?: string[];
      /** Labels that the stage must have. */
      labels?: { [name: string]: string };
      /**
       * Limits the freeze to stages in these environments. Default: all stages.
       */
      environments?: string[];
      /**
       * Narrows the scope of the freeze, like the selection in the freeze
       * dialog.
       */
      selection?: {
        /** Entity references, such as `component:default/podinfo`. */
        entityRefs?: string[];
        /** Owners whose entities are selected in addition to `entityRefs`. */
        owners?: string[];
        /**
         * Environment names. A stage without an environment matches by its own
         * name.
         */
        environments?: string[];
      };
      /**
       * Time windows, each with `schedule` and `duration`, or with `from` and
       * `to`.
       */
      windows: Array<{
        /** Cron expression with five fields. */
        schedule?: string;
        duration?: string;
        /** ISO 8601 timestamp. */
        from?: string;
        to?: string;
        /** IANA time zone name. Default: UTC. */
        timeZone?: string;
      }>;
    }>;
    /** Agents that call actions through Backstage's MCP server. */
    mcp?: {
      /**
       * Whether service tokens may change anything through MCP. Default: only if
       * Backstage refuses to forward tokens that have access restrictions.
       */
      allowServiceWrites?: boolean;
    };
    /**
     * Groups and users to whom blocked users are referred. List only those who
     * have the permission, because the permission policy is not checked.
     */
    contacts?: {
      /**
       * Named to users who may not promote. Default: with the recommended
       * permission policy, its `releaseManagers` and the environment's owners.
       */
      promote?: string[];
      /**
       * Notified of requests for an override. Default: the `admins` of the
       * recommended permission policy.
       */
      override?: string[];
    };
    /** Overrides of gates and freezes. */
    overrides?: {
      /** Maximum duration of an override. Default: 7 days. */
      maxDuration?: HumanDuration | string;
    };
    /** When a release in progress is reported. A stage can set both too. */
    releases?: {
      /** How long a release may make no progress. Default: 15 minutes. */
      progressDeadline?: HumanDuration | string;
      /**
       * How long a release may be unhealthy, in stages without automatic
       * rollback. Default: 1 minute.
       */
      healthGracePeriod?: HumanDuration | string;
    };
    /** Lookup of catalog group members for approval gates. */
    people?: {
      /** How long members are cached. Default: 30 seconds. */
      refreshInterval?: HumanDuration | string;
    };
    /**
     * Directory for all files that the plugin writes. Default:
     * `backstage-promotions` in `backend.workingDirectory`, or else in the
     * temporary directory.
     */
    workingDirectory?: string;
    /** Limits that apply to each process. */
    limits?: {
      /** Maximum number of concurrent pipeline evaluations. Default: 4. */
      passes?: number;
      /** Maximum number of concurrent promotions. Default: 4. */
      promotions?: number;
      /** Maximum number of concurrent tasks. Default: 4. */
      tasks?: number;
      /**
       * Maximum number of concurrent condition and origin checks. Default: 8.
       */
      probes?: number;
      /** Maximum number of concurrent document reads. Default: 8. */
      documents?: number;
      /** Maximum number of concurrent requests to one host. Default: 8. */
      callsPerHost?: number;
      /**
       * Lease duration, after which another process takes over the promotions
       * and tasks of an unresponsive process. Default: 20 seconds.
       */
      lease?: HumanDuration | string;
      /**
       * How long running steps may continue during shutdown. Default: 5
       * seconds.
       */
      drain?: HumanDuration | string;
      /**
       * How often the database is polled for overdue work. Default: 5 seconds.
       */
      poll?: HumanDuration | string;
      /**
       * Maximum freight of each origin that decisions consider: the newest, plus
       * all that is current or being promoted. Default: 5000.
       */
      freight?: number;
      /** Maximum size of an API request in bytes. Default: 262144 (256 KiB). */
      requestBytes?: number;
      /** Maximum size of step outputs in bytes. Default: 65536 (64 KiB). */
      stepOutputBytes?: number;
      /**
       * Maximum number of log lines stored for a promotion or task. Default:
       * 10000.
       */
      logLines?: number;
      /** Maximum length of a log line in characters. Default: 8000. */
      logLineLength?: number;
      /**
       * Maximum number of conditions that can be reported for one stage.
       * Default: 200.
       */
      conditionsPerStage?: number;
      /**
       * Timeout for outbound requests that do not set their own. Default: 10
       * seconds.
       */
      callTimeout?: HumanDuration | string;
      /**
       * Maximum response size in bytes for outbound requests that do not set
       * their own. Default: 1048576 (1 MiB).
       */
      callBytes?: number;
    };
    /** Delivery of signals, events and notifications after a change. */
    outbox?: {
      /** Number of messages per batch. Default: 100. */
      batch?: number;
      /**
       * Number of pipelines whose events are sent concurrently. The same limit
       * applies to notifications. Default: 4.
       */
      concurrency?: number;
      /**
       * Lease duration, after which another process takes over unsent messages.
       * Default: 1 minute.
       */
      lease?: HumanDuration | string;
      /**
       * How often to poll for messages that other processes left unsent.
       * Default: 2 seconds.
       */
      poll?: HumanDuration | string;
      /**
       * Timeout for sending a message, at most half of `lease`. Default: 10
       * seconds.
       */
      timeout?: HumanDuration | string;
      /** Time after which an undelivered message is dropped. Default: 1 day. */
      giveUpAfter?: HumanDuration | string;
    };
    /** Backstage notifications. Requires the notifications plugin. */
    notifications?: {
      /** Whether to send notifications. Default: true. */
      enabled?: boolean;
      /** Kinds of notifications to send. Default: all. */
      kinds?: Array<
        | 'approval-wanted'
        | 'promotion-ended'
        | 'stage-failed'
        | 'stage-unhealthy'
        | 'stage-stalled'
        | 'rolled-back'
        | 'pipeline-message'
        | 'document-broken'
        | 'changed-outside'
        | 'drift'
      >;
    };
    /**
     * Chat channels that receive messages through an incoming webhook.
     */
    chat?: Array<{
      name: string;
      /** @visibility secret */
      url: string;
      /** Message format of the webhook. Default: slack. */
      format?: 'slack' | 'teams' | 'google-chat';
      /** Catalog entity filter. Default: all. */
      entities?: object;
      /**
       * Limits messages to stages in these environments. Default: all stages.
       */
      environments?: string[];
      /**
       * Kinds of messages to send, as in `notifications.kinds`. Default:
       * `approval-wanted`.
       */
      kinds?: string[];
    }>;
    /** The work queue on PostgreSQL. */
    queue?: {
      /**
       * Schema for the pg-boss tables. Default: the plugin's schema with the
       * suffix `_queue`.
       */
      schema?: string;
      /** Whether replicas notify each other with LISTEN. Default: true. */
      listen?: boolean;
      /**
       * How often replicas poll for work when LISTEN notifications are
       * unavailable. Default: 500 milliseconds.
       */
      poll?: HumanDuration | string;
    };
    /** Settings for `GET /health`. */
    health?: {
      /**
       * The status is `behind` if work has waited longer than this. Default: 1
       * minute.
       */
      behindAfter?: HumanDuration | string;
    };
    /**
     * History retention. Older records are archived unless they are current or
     * needed for decisions.
     */
    history?: {
      /**
       * Number of most recent records per stage or pipeline that are never
       * archived. Default: 100.
       */
      keep?: number;
      /** Minimum age of a record before it is archived. Default: 90 days. */
      for?: HumanDuration | string;
      /** Age at which records are deleted from the archive. Default: never. */
      archiveFor?: HumanDuration | string;
      /** How often records are archived. Default: 1 hour. */
      interval?: HumanDuration | string;
      /** Number of records archived per transaction. Default: 500. */
      batch?: number;
    };
  };
  permission?: {
    /**
     * Roles of the recommended permission policy. Each lists groups or users,
     * such as `group:default/release`. They also apply if permissions are off.
     */
    promotions?: {
      /**
       * Can override requirements, and manage policies, templates,
       * environments and freezes. Default: nobody.
       */
      admins?: string[];
      /**
       * Can create, promote, clear and reject versions everywhere, pause
       * automation, and manage freezes. Default: nobody.
       */
      releaseManagers?: string[];
      /** Can read the change log. Default: nobody. */
      auditors?: string[];
      /**
       * Environments to which only their owners and release managers can
       * promote. Default: none.
       */
      reservedEnvironments?: string[];
    };
  };
}
