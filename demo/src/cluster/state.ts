import { writeJson } from '@promotions/testkit/files';
import {
  Application,
  SimulatedApplication,
} from '@promotions/testkit/kubernetes';
import { readFileSync } from 'node:fs';
import { z } from 'zod';

const runningSchema = z.object({
  /** Commit of the source repository, or digest of the image. */
  revision: z.string(),
  version: z.string(),
  /** ISO 8601. */
  since: z.string(),
});

/** The release that runs in a target. */
export type Running = z.infer<typeof runningSchema>;

const targetSchema = z.object({
  running: runningSchema.optional(),
  rollout: z
    .object({
      revision: z.string(),
      version: z.string(),
      /**
       * The revision to report: a commit of the deployment repository, in
       * Flux's format.
       */
      reported: z.string().default(''),
      /** Completion time, ISO 8601. */
      until: z.string(),
      /** Set if the rollout is going to fail. */
      problem: z.string().optional(),
    })
    .optional(),
  /** Content of the values file that was processed last. */
  seen: z.string().optional(),
  /** The revision whose rollout failed last, as its events name it. */
  failed: z.string().optional(),
  /** The health check is set to fail. */
  broken: z.boolean().default(false),
  /** The health check starts to fail when the next rollout completes. */
  breaksOnRollout: z.boolean().optional(),
  /** Deployments are set to fail. */
  failing: z.boolean().default(false),
  /** Smoke tests are set to fail. */
  smokeFailing: z.boolean().default(false),
});

export type TargetState = z.infer<typeof targetSchema>;

const eventSchema = z.object({
  component: z.string(),
  body: z.object({
    id: z.string(),
    at: z.string(),
    entityRef: z.string(),
    stage: z.string(),
    target: z.string(),
    revision: z.string(),
    phase: z.enum(['Started', 'Succeeded', 'Failed']),
    url: z.string(),
    message: z.string(),
  }),
  attempts: z.number(),
  /** Response to the last attempt. */
  answer: z.string().optional(),
  state: z.enum(['waiting', 'sent', 'refused']),
});

/** A deployment event and its delivery state. */
export type ClusterEvent = z.infer<typeof eventSchema>;

const announcementSchema = z.object({
  /** Idempotency key. */
  key: z.string(),
  component: z.string(),
  text: z.string(),
  at: z.string(),
});

/** A message in the simulated chat. */
export type Announcement = z.infer<typeof announcementSchema>;

const stateSchema = z.object({
  targets: z.record(z.string(), targetSchema),
  applications: z.array(z.custom<Application>()).default([]),
  /** Applications of the hosted Argo CD. */
  hosted: z.array(z.custom<SimulatedApplication>()).default([]),
  /** Components that the change calendar blocks. */
  stopped: z.array(z.string()).default([]),
  /** Components for which the chat is available. */
  chatting: z.array(z.string()).default([]),
  /** Oldest first. */
  announcements: z.array(announcementSchema).default([]),
  /** Oldest first. */
  events: z.array(eventSchema),
});

const MAX_EVENTS = 60;
const MAX_ANNOUNCEMENTS = 20;

/** State of the simulated cluster, persisted in a file. */
export class ClusterState {
  private readonly state: z.infer<typeof stateSchema>;
  private saving: Promise<void> = Promise.resolve();

  constructor(private readonly file: string) {
    this.state = read(file);
  }

  /** Returns the state of a target, creating it on first use. */
  target(
    component: string,
    target: { name: string; brokenAtFirst?: boolean },
  ): TargetState {
    const key = `${component}/${target.name}`;
    this.state.targets[key] ??= {
      broken: target.brokenAtFirst ?? false,
      failing: false,
      smokeFailing: false,
    };
    return this.state.targets[key];
  }

  get applications(): readonly Application[] {
    return this.state.applications;
  }

  findApplication(name: string): Application | undefined {
    return this.applications.find(({ metadata }) => metadata.name === name);
  }

  setApplication(application: Application): void {
    const previous = this.findApplication(application.metadata.name);
    const others = this.applications.filter(it => it !== previous);
    this.state.applications = [...others, application];
  }

  get hosted(): SimulatedApplication[] {
    return this.state.hosted;
  }

  set hosted(applications: SimulatedApplication[]) {
    this.state.hosted = applications;
  }

  isStopped(component: string): boolean {
    return this.state.stopped.includes(component);
  }

  setStopped(component: string, stopped: boolean): void {
    this.state.stopped = toggled(this.state.stopped, component, stopped);
  }

  isChatAvailable(component: string): boolean {
    return this.state.chatting.includes(component);
  }

  setChatAvailable(component: string, chatting: boolean): void {
    this.state.chatting = toggled(this.state.chatting, component, chatting);
  }

  get announcements(): readonly Announcement[] {
    return this.state.announcements;
  }

  /** Ignores duplicates. */
  announce(announcement: Announcement): void {
    const { announcements } = this.state;
    if (!announcements.some(({ key }) => key === announcement.key)) {
      announcements.push(announcement);
      announcements.splice(0, announcements.length - MAX_ANNOUNCEMENTS);
    }
  }

  get events(): readonly ClusterEvent[] {
    return this.state.events;
  }

  addEvent(event: ClusterEvent): void {
    const { events } = this.state;
    events.push(event);
    const done = events.filter(({ state }) => state !== 'waiting');
    if (done.length > MAX_EVENTS) {
      events.splice(events.indexOf(done[0]), 1);
    }
  }

  /** Writes the state file. Writes are serialized. */
  save(): Promise<void> {
    this.saving = this.saving.then(() => writeJson(this.file, this.state));
    return this.saving;
  }
}

function read(file: string): z.infer<typeof stateSchema> {
  try {
    return stateSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    // The file is missing or has an older format.
    return stateSchema.parse({ targets: {}, events: [] });
  }
}

function toggled(names: string[], name: string, included: boolean): string[] {
  const others = names.filter(other => other !== name);
  return included ? [...others, name] : others;
}
