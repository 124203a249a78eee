import { HumanDuration } from '@backstage/types';

export interface Config {
  /** Promotions for Backstage. */
  promotions?: {
    /** Pipeline templates. */
    templates?: {
      /** The text of each version. Include files with `$file`. */
      documents?: string[];
      /** By template. What is set here cannot be changed on the page. */
      rollouts?: {
        [template: string]: {
          /** For all components that `next` does not select. */
          version: number;
          /** Another version for some components. */
          next?: {
            version: number;
            /** Filter predicate of the catalog. Default: all entities. */
            entities?: { [key: string]: unknown };
            /** Percent of those entities. Default: 100. */
            share?: number;
          };
          /** Filter predicate of the components that get it without an annotation. */
          assign?: { [key: string]: unknown };
        };
      };
    };
    /** Pipeline documents. */
    documents?: {
      /**
       * How often all documents are read again, at least 1 second. Default: 1
       * minute.
       */
      refreshInterval?: HumanDuration | string;
      /** Size limit of a document in bytes. Default: 1048576 (1 MiB). */
      maxBytes?: number;
      /**
       * Topics of the events service that report pushes to repositories, so
       * that their documents are read at once. Default: `github.push`,
       * `gitlab.push`, `bitbucketCloud.repo:push`,
       * `bitbucketServer.repo:refs_changed` and `promotions.push`.
       */
      pushTopics?: string[];
      /** Time limit for reading a document. Default: 10 seconds. */
      timeout?: HumanDuration | string;
    };
    /** The search for new freight of origins. */
    discovery?: {
      /** Interval, at least 1 second. Default: 1 minute. */
      interval?: HumanDuration | string;
      /** Time limit for one search. Default: 1 minute. */
      timeout?: HumanDuration | string;
    };
    /**
     * What pipelines may reach in addition to the repository of their entity.
     * All grants that match the entity apply.
     */
    grants?: Array<{
      name: string;
      /** Filter for catalog entities. Default: all. */
      entities?: object;
      /** Only for stages of these environments. Default: all stages. */
      environments?: string[];
      repositories?: Array<{
        /**
         * Repository, or with `/*` at the end, everything below, such as
         * `https://git.example.com/team/*`.
         */
        url: string;
        /**
         * Show promotions of its commits as deployments on GitHub or GitLab.
         * `true` names the environments like the stages; or give a name such as
         * `{entity}/{stage}`. Default: false.
         */
        deployments?: boolean | string;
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
       * Topics of the events service that steps may publish to, such as
       * `deployments`, or `deployments.*` for everything below it.
       */
      topics?: string[];
      /** Parts of Kubernetes clusters. All names take the wildcards * and ?. */
      clusters?: Array<{
        /** Its name in Backstage's Kubernetes plugin. */
        cluster: string;
        /** Its namespaces. */
        namespaces: string[];
        /** Only the objects with these names. Default: all. */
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
       * One secret, or two while you replace one. A sender that only uses
       * topics or `ask` needs none.
       *
       * @visibility secret
       */
      secrets?: string[];
      /** Filter for the catalog entities that it may report for. Default: all. */
      entities?: object;
      /**
       * `hmac` signs each body. `token` sends the secret itself, for senders
       * that cannot sign, such as Argo CD. Default: hmac.
       */
      auth?: 'hmac' | 'token';
      /** Format of the events. Default: promotions. */
      format?: 'promotions' | 'flux' | 'argocd';
      /**
       * Which entity, stage and target an object of the controller belongs to.
       * The first match applies. In `kind`, `namespace` and `name`, a `*`
       * matches any characters, which the other keys can insert as `$1`, `$2`
       * and so on.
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
       * Polls the controller for what is deployed, so that lost events do no
       * harm. For the formats flux and argocd.
       */
      ask?: {
        /**
         * Address of Argo CD, or of the Kubernetes API of the cluster where
         * Flux runs.
         */
        url: string;
        /**
         * Sent as `Authorization: Bearer …`.
         *
         * @visibility secret
         */
        token?: string;
        /** File with the token, read for each request. Use either this or `token`. */
        tokenFile?: string;
        /** PEM file with the certificate authorities to trust. */
        caFile?: string;
        /** Namespaces of the objects. Default: all. */
        namespaces?: string[];
        /** Label selector, such as `team=shop,tier!=test`. Default: all. */
        selector?: string;
        /** Interval, at least 10 seconds. Default: 1 minute. */
        every?: HumanDuration | string;
        /**
         * Time limit for all answers together, at most 10 minutes. Default: 1
         * minute.
         */
        timeout?: HumanDuration | string;
      };
    }>;
    /** Deployment events. */
    events?: {
      /**
       * Topics of the events service with deployment events. Everybody who can
       * publish to a topic can report for its sender.
       */
      topics?: Array<{
        topic: string;
        sender: string;
        /** Default: the format of the sender. */
        format?: 'promotions' | 'flux' | 'argocd';
      }>;
      /** Size limit of a body in bytes. Default: 65536 (64 KiB). */
      bodyBytes?: number;
      /** Largest difference between `at` of an event and now. Default: 5 minutes. */
      skew?: HumanDuration | string;
      /** Events per second from one sender, on average. Default: 1000. */
      senderPerSecond?: number;
      /** Events at once from one sender. Default: 2000. */
      senderBurst?: number;
      /** Events per second from all senders, on average. Default: 5000. */
      totalPerSecond?: number;
      /** Events at once from all senders. Default: 10000. */
      totalBurst?: number;
      /** Wrong signatures per second from one address, on average. Default: 1. */
      failuresPerSecond?: number;
      /** Wrong signatures from one address at once. Default: 30. */
      failureBurst?: number;
      /** Largest number of events in one transaction. Default: 500. */
      batch?: number;
      /**
       * How long an event waits for others, to be stored together. Default: 3
       * milliseconds.
       */
      batchDelay?: HumanDuration | string;
      /**
       * Largest number of events that wait to be stored. More are answered with
       * 503. Default: 5000.
       */
      waiting?: number;
      /**
       * Time limit for storing an event. After that, it is answered with 503.
       * Default: 10 seconds.
       */
      timeout?: HumanDuration | string;
    };
    /**
     * Parts of the outside world, such as production. Only stages that belong
     * to an environment reach what it owns, and its rules apply to them. Later
     * ones are stricter.
     */
    environments?: Array<{
      /** Lower-case letters, digits and dashes. */
      name: string;
      title?: string;
      description?: string;
      /** Such as `#c62828`. */
      color?: string;
      /** Entity that stands for it, such as `resource:default/production`. */
      entityRef?: string;
      /** Groups and users who release there. */
      owners?: string[];
      /** What only its stages can reach. */
      owns?: {
        repositories?: Array<{
          /** Repository, or with `/*` at the end, everything below. */
          url: string;
          /** Branches and tags, with the wildcards * and ?. Default: all. */
          branches?: string[];
          /** Files and folders, with the wildcards * and **. Default: all. */
          paths?: string[];
        }>;
        hosts?: Array<{
          /** `host` or `host:port`. `*.example.com` includes subdomains. */
          host: string;
          /** Paths of addresses, with the wildcards * and **. Default: all. */
          paths?: string[];
        }>;
        /** Names of secrets from `promotions.secrets`. */
        secrets?: string[];
        /** Parts of Kubernetes clusters. All names take the wildcards * and ?. */
        clusters?: Array<{
          /** Its name in Backstage's Kubernetes plugin. */
          cluster: string;
          /** Default: all. */
          namespaces?: string[];
          /** Only the objects with these names. Default: all. */
          names?: string[];
        }>;
        /** Topics of the events service. */
        topics?: string[];
        /** Names of targets, with the wildcards * and ?. */
        targets?: string[];
        /**
         * Senders of deployment events. If there are any, only they can report
         * for its stages.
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
      /** Filter for catalog entities. Default: all. */
      entities?: object;
      /** Names of stages, with the wildcards * and ?. Default: all. */
      stages?: string[];
      /** Labels that the stage must have. */
      labels?: { [name: string]: string };
      /** Environments of the stages. Default: any or none. */
      environments?: string[];
      /** Whether to promote automatically. Default: not specified. */
      autoPromotion?: boolean;
      /** Whether to roll back automatically. Default: not specified. */
      autoRollback?: boolean;
      /**
       * How long a failure must last before an automatic rollback, such as 5m.
       * At most 24h. Default: 1m.
       */
      rollbackGracePeriod?: string | number;
      /** Gates as in a pipeline document, each with a name. */
      gates?: object[];
    }>;
    /**
     * Freezes keep freight out of all matching stages while one of their
     * windows is open.
     */
    freezes?: Array<{
      /** Lower-case letters, digits and dashes. */
      name: string;
      reason: string;
      /** Filter for catalog entities. Default: all. */
      entities?: object;
      /** Names of stages, with the wildcards * and ?. Default: all. */
      stages?: string[];
      /** Labels that the stage must have. */
      labels?: { [name: string]: string };
      /** Environments of the stages. Default: any or none. */
      environments?: string[];
      /** Narrows the freeze as the dialog does. */
      selection?: {
        /** Entities, such as `component:default/podinfo`. */
        entityRefs?: string[];
        /** What they own is meant in addition to `entityRefs`. */
        owners?: string[];
        /** A stage without an environment counts under its own name. */
        environments?: string[];
      };
      /** Each has a `schedule` and a `duration`, or `from` and `to`. */
      windows: Array<{
        /** Cron expression with five fields. */
        schedule?: string;
        duration?: string;
        /** ISO 8601. */
        from?: string;
        to?: string;
        /** IANA name of the time zone. Default: UTC. */
        timeZone?: string;
      }>;
    }>;
    /** Overrides of gates and freezes. */
    overrides?: {
      /** Longest duration of an override. Default: 7 days. */
      maxDuration?: HumanDuration | string;
    };
    /** Members of catalog groups in approval gates. */
    people?: {
      /** How long members are cached. Default: 30 seconds. */
      refreshInterval?: HumanDuration | string;
    };
    /**
     * Folder for files of promotions. Default: `backstage-promotions` in the
     * temporary folder.
     */
    workingDirectory?: string;
    /** Limits, which apply to each process. */
    limits?: {
      /** Pipelines evaluated at the same time. Default: 4. */
      passes?: number;
      /** Promotions running at the same time. Default: 4. */
      promotions?: number;
      /** Tasks running at the same time. Default: 4. */
      tasks?: number;
      /** Conditions and origins checked at the same time. Default: 8. */
      probes?: number;
      /** Documents read at the same time. Default: 8. */
      documents?: number;
      /** Requests to one host at the same time. Default: 8. */
      callsPerHost?: number;
      /**
       * Time after which another process takes over the promotions and tasks of
       * a silent one. Default: 20 seconds.
       */
      lease?: HumanDuration | string;
      /**
       * How long running steps may continue when the backend stops. Default: 5
       * seconds.
       */
      drain?: HumanDuration | string;
      /** How often the database is searched for overdue work. Default: 5 seconds. */
      poll?: HumanDuration | string;
      /**
       * Pieces of freight that decisions consider: the newest, and all that are
       * current or being promoted. Default: 5000.
       */
      freight?: number;
      /** Size limit of API requests in bytes. Default: 262144 (256 KiB). */
      requestBytes?: number;
      /** Size limit of step outputs in bytes. Default: 65536 (64 KiB). */
      stepOutputBytes?: number;
      /** Log lines kept for one promotion or task. Default: 10000. */
      logLines?: number;
      /** Characters kept of a log line. Default: 8000. */
      logLineLength?: number;
      /** Conditions that can be reported for one stage. Default: 200. */
      conditionsPerStage?: number;
      /**
       * Time limit for requests to other systems without their own. Default: 10
       * seconds.
       */
      callTimeout?: HumanDuration | string;
      /** Size limit of answers to such requests in bytes. Default: 1048576 (1 MiB). */
      callBytes?: number;
    };
    /** Signals, events and notifications after a change. */
    outbox?: {
      /** Messages processed together. Default: 100. */
      batch?: number;
      /**
       * Pipelines whose events are sent at the same time. The same applies to
       * notifications. Default: 4.
       */
      concurrency?: number;
      /**
       * Time after which another process sends what this one has left unsent.
       * Default: 1 minute.
       */
      lease?: HumanDuration | string;
      /**
       * How often messages that others have left are searched for. Default: 2
       * seconds.
       */
      poll?: HumanDuration | string;
      /**
       * Time limit for sending a message, at most half of `lease`. Default: 10
       * seconds.
       */
      timeout?: HumanDuration | string;
      /** Time after which a message is dropped. Default: 1 day. */
      giveUpAfter?: HumanDuration | string;
    };
    /** Backstage notifications, if they are installed. */
    notifications?: {
      /** Default: true. */
      enabled?: boolean;
      /** Kinds of notifications to send. Default: all except `drift`. */
      kinds?: Array<
        | 'approval-wanted'
        | 'promotion-ended'
        | 'stage-failed'
        | 'rolled-back'
        | 'pipeline-message'
        | 'drift'
      >;
    };
    /** Channels that get messages through a Slack-compatible incoming webhook. */
    chat?: Array<{
      name: string;
      /** @visibility secret */
      url: string;
      /** Filter for catalog entities. Default: all. */
      entities?: object;
      /** Only for stages of these environments. Default: all stages. */
      environments?: string[];
      /** Kinds, as of `notifications`. Default: `approval-wanted`. */
      kinds?: string[];
    }>;
    /** The work queue on PostgreSQL. */
    queue?: {
      /**
       * Schema for the tables of pg-boss. Default: the plugin's schema with
       * `_queue`.
       */
      schema?: string;
      /** Whether replicas notify each other with LISTEN. Default: true. */
      listen?: boolean;
      /**
       * How often replicas look for work while notifications do not arrive.
       * Default: 500 milliseconds.
       */
      poll?: HumanDuration | string;
    };
    /** The answer of `GET /health`. */
    health?: {
      /** The status is `behind` if work has waited for longer. Default: 1 minute. */
      behindAfter?: HumanDuration | string;
    };
    /**
     * Older records are moved to the archive, unless they are current or needed
     * for decisions.
     */
    history?: {
      /**
       * Number of newest records that are not archived, for each stage or
       * pipeline. Default: 100.
       */
      keep?: number;
      /** Age up to which nothing is archived. Default: 90 days. */
      for?: HumanDuration | string;
      /** Age at which records are deleted from the archive. Default: never. */
      archiveFor?: HumanDuration | string;
      /** How often records are archived. Default: 1 hour. */
      interval?: HumanDuration | string;
      /** Records archived in one transaction. Default: 500. */
      batch?: number;
    };
  };
}
