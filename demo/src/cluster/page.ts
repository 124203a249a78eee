import { html, Html, sendPage } from '@promotions/testkit/http';
import { ServerResponse } from 'node:http';
import {
  applicationName,
  deployed,
  DemoComponent,
  deployRepository,
  DemoTarget,
} from '../components';
import { ClusterEvent, ClusterState, Running, TargetState } from './state';

const MAX_VISIBLE_EVENTS = 25;

export interface PageContent {
  state: ClusterState;
  gitUrl: string;
  backendUrl: string;
  /** Result of the last action. */
  notice?: string;
}

/**
 * Renders the status of each target, with buttons to inject and clear failures.
 */
export function sendClusterPage(
  res: ServerResponse,
  { state, gitUrl, backendUrl, notice }: PageContent,
): void {
  sendPage(res, {
    title: 'Simulated cluster',
    refreshSeconds: 2,
    body: html`
      <h1>Simulated cluster</h1>
      <p>
        This cluster deploys nothing. It polls the deployment repositories every
        second, simulates each rollout, serves health checks, and sends signed
        events to <a href="${backendUrl}">Backstage</a>. It also simulates Argo
        CD, the workloads of Pricing, smoke tests, a change calendar and a chat.
        The <a href="${gitUrl}">repositories</a> are real. A
        <a href="/argocd">second simulated Argo CD</a> has the components with
        Argo CD annotations.
      </p>
      ${notice ? html`<p role="status"><strong>${notice}</strong></p>` : html``}
      ${deployed.map(component => componentTable(component, state, gitUrl))}
      <h2>Chat messages</h2>
      ${
        state.announcements.length === 0
          ? html`<p>No messages.</p>`
          : html`<ul>
              ${[...state.announcements]
                .reverse()
                .map(
                  ({ at, component, text }) =>
                    html`<li>${formatTime(at)} ${component}: ${text}</li>`,
                )}
            </ul>`
      }
      <h2>Sent events</h2>
      <div class="table">
        <table>
          <thead>
            <tr>
              <th>Time</th>
              <th>Event</th>
              <th>Response</th>
            </tr>
          </thead>
          <tbody>
            ${[...state.events]
              .reverse()
              .slice(0, MAX_VISIBLE_EVENTS)
              .map(eventRow)}
          </tbody>
        </table>
      </div>
    `,
  });
}

function componentTable(
  component: DemoComponent,
  state: ClusterState,
  gitUrl: string,
): Html {
  const { name } = component;
  const stopped = state.isStopped(name);
  const chatting = state.isChatAvailable(name);
  return html`
    <h2 id="${name}">
      ${name}
      ${button(
        '/admin/release',
        { component: name },
        'Release a new version',
        `of ${name}`,
      )}
    </h2>
    <p class="quiet">
      Deploys
      <a href="${gitUrl}/view/${deployRepository(component)}"
        >${deployRepository(component)}</a
      >, built from <a href="${gitUrl}/view/${name}">${name}</a>.
    </p>
    ${component.isRecipe ? applicationList(component, state) : html``}
    <p>
      Change calendar:
      ${
        stopped
          ? html`<span class="bad">closed</span>`
          : html`<span class="good">open</span>`
      }
      ${button(
        '/admin/changes',
        { component: name, allowed: String(stopped) },
        stopped ? 'Open' : 'Close',
        `the change calendar of ${name}`,
      )}
    </p>
    <p>
      Chat:
      ${
        chatting
          ? html`<span class="good">available</span>`
          : html`<span class="bad">unavailable</span>`
      }
      ${button(
        '/admin/chat',
        { component: name, open: String(!chatting) },
        chatting ? 'Break' : 'Fix',
        `the chat of ${name}`,
      )}
    </p>
    <div class="table">
      <table>
        <thead>
          <tr>
            <th>Target</th>
            <th>Version</th>
            <th>Health check</th>
            <th>Deployments</th>
            <th>Smoke tests</th>
          </tr>
        </thead>
        <tbody>
          ${component.targets.map(target =>
            targetRow(name, target, state.target(name, target)),
          )}
        </tbody>
      </table>
    </div>
  `;
}

function applicationList(component: DemoComponent, state: ClusterState): Html {
  const items = component.targets.map(target => {
    const name = applicationName(component, target);
    const { status } = state.findApplication(name) ?? {};
    const summary = status
      ? `${status.sync?.status}, ${status.health.status}`
      : 'Unknown';
    return html`<li><code>${name}</code>: ${summary}</li>`;
  });
  return html`<p>Applications of the simulated Argo CD:</p>
    <ul>
      ${items}
    </ul>`;
}

function targetRow(
  component: string,
  { name }: DemoTarget,
  { running, rollout, failed, broken, failing, smokeFailing }: TargetState,
): Html {
  const runs = running
    ? html`${versionOf(running)} since ${formatTime(running.since)}`
    : html`none`;
  const deploying = rollout
    ? html`<br />deploying ${rollout.version} …`
    : html``;
  const place = { component, target: name };
  return html`<tr>
    <td>${name}</td>
    <td>
      ${runs}
      ${
        running
          ? button(
              '/admin/revert',
              place,
              'Revert in git',
              `${component} in ${name}`,
            )
          : html``
      }
      ${deploying}
    </td>
    <td>
      ${health(broken, running !== undefined)}
      ${button(
        '/admin/health',
        { ...place, healthy: String(broken) },
        broken ? 'Fix' : 'Break',
        `the health check of ${component} in ${name}`,
      )}
    </td>
    <td>
      ${
        failing
          ? html`<span class="bad">failing</span>`
          : html`<span class="good">succeeding</span>`
      }
      ${button(
        '/admin/deployments',
        { ...place, succeed: String(failing) },
        failing ? 'Fix' : 'Break',
        `deployments of ${component} in ${name}`,
      )}
      ${
        failed
          ? button('/admin/retry', place, 'Retry', `${component} in ${name}`)
          : html``
      }
    </td>
    <td>
      ${
        smokeFailing
          ? html`<span class="bad">failing</span>`
          : html`<span class="good">passing</span>`
      }
      ${button(
        '/admin/smoke',
        { ...place, passes: String(smokeFailing) },
        smokeFailing ? 'Fix' : 'Break',
        `smoke tests of ${component} in ${name}`,
      )}
    </td>
  </tr>`;
}

function health(broken: boolean, isDeployed: boolean): Html {
  if (broken) {
    return html`<span class="bad">failing</span>`;
  }
  return isDeployed
    ? html`<span class="good">passing</span>`
    : html`failing until the first deployment`;
}

function eventRow({ component, body, state, answer }: ClusterEvent): Html {
  const outcome = {
    waiting: html`waiting${answer ? `: ${answer}` : ''}`,
    sent: html`<span class="good">accepted (${answer ?? ''})</span>`,
    refused: html`<span class="bad">refused: ${answer ?? ''}</span>`,
  }[state];
  return html`<tr>
    <td>${formatTime(body.at)}</td>
    <td>
      ${component} ${body.target}: ${body.phase}
      ${body.revision.replace(/^(.*:.{8}).*/, '$1')}
    </td>
    <td>${outcome}</td>
  </tr>`;
}

function formatTime(iso: string): string {
  return `${iso.slice(0, 10)} ${iso.slice(11, 19)} UTC`;
}

/** Appends the commit unless it equals the version. */
function versionOf({ version, revision }: Running): Html {
  const commit = revision.slice(0, 8);
  return version === commit
    ? html`<code>${commit}</code>`
    : html`${version} <code class="quiet">${commit}</code>`;
}

/** @param subject - completes the accessible name for screen readers */
export function button(
  action: string,
  fields: Record<string, string>,
  label: string,
  subject: string,
): Html {
  return html`<form method="post" action="${action}">
    ${Object.entries(fields).map(
      ([name, value]) =>
        html`<input type="hidden" name="${name}" value="${value}" />`,
    )}<button aria-label="${label}: ${subject}">${label}</button>
  </form>`;
}
