import { html, Html, sendPage } from '@promotions/testkit/http';
import { SimulatedApplication } from '@promotions/testkit/kubernetes';
import { ServerResponse } from 'node:http';
import { button } from '../cluster/page';
import { bumpImage } from './applications';

/** Lists the Applications, with buttons that stand in for the tool that deploys them. */
export function sendHostedPage(
  res: ServerResponse,
  applications: SimulatedApplication[],
): void {
  sendPage(res, {
    title: 'Simulated Argo CD',
    body: html`
      <h1>Simulated Argo CD</h1>
      <p>
        These Applications deploy nothing. Promotions reads them through Argo
        CD's API, and generates boards from the components' annotations. The
        other components run in the <a href="/">simulated cluster</a>.
      </p>
      <div class="table">
        <table>
          <thead>
            <tr>
              <th>Application</th>
              <th>Image</th>
              <th>Health</th>
            </tr>
          </thead>
          <tbody>
            ${applications.map(applicationRow)}
          </tbody>
        </table>
      </div>
    `,
  });
}

function applicationRow({ options, application }: SimulatedApplication): Html {
  const { name, images } = options;
  const { status } = application.status.health;
  const isHealthy = status === 'Healthy';
  const hasNext = images.some(image => bumpImage(image) !== image);
  const action = (id: string, label: string) =>
    button(`/argocd/admin/${id}`, { application: name }, label, name);
  return html`<tr>
    <td>${name}</td>
    <td>
      <code>${images.join(', ')}</code> ${
        hasNext ? action('release', 'Deploy the next version') : html``
      }
    </td>
    <td>
      <span class="${isHealthy ? 'good' : 'bad'}">${status}</span> ${
        isHealthy ? action('break', 'Break') : action('fix', 'Fix')
      }
    </td>
  </tr>`;
}
