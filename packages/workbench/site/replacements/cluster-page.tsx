/** Replaces the cluster page, because a browser cannot start processes. */
import type { FunctionComponent } from 'preact';
import { texts } from '../texts.ts';

export const Cluster: FunctionComponent = () => (
  <section class="pad">
    <h1>{texts.value.noCluster}</h1>
    <p>{texts.value.clusterSteps}</p>
    <pre>npx weekend cluster up</pre>
  </section>
);
