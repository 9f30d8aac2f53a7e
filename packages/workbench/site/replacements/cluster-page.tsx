/** Replaces the cluster page, because a browser cannot start processes. Explains how to run the files outside the browser. */
import type { FunctionComponent } from 'preact';
import { InlineCode } from '../../app/pages/parts/inline-code.tsx';
import { loadData } from '../data.ts';
import { downloadAll } from '../editor/transfer.ts';
import { texts } from '../texts.ts';
import '../../app/pages/book/book.css';

const commands = {
  unpack: '',
  start: 'npm start\nnpx weekend cluster up 5',
  put: 'curl -X PUT --data Kyoto http://127.0.0.1:8080/v1/kv/city',
  kill: 'npx weekend cluster kill leader\ncurl "http://127.0.0.1:8081/v1/kv/city?raw"',
  stop: 'npx weekend cluster down',
};

export const Cluster: FunctionComponent = () => {
  const w = texts.value;
  return (
    <article class="prose pad">
      <h1>{w.realCluster}</h1>
      <p>{w.sameFiles}</p>
      <ol>
        <li>
          <p>
            <button type="button" class="primary" onClick={async () => downloadAll(await loadData('stages'))}>
              {w.download}
            </button>
          </p>
        </li>
        {Object.entries(commands).map(([step, command]) => (
          <li key={step}>
            <InlineCode text={w.clusterSteps[step as keyof typeof commands]} />
            {command && <pre style={{ whiteSpace: 'pre-wrap' }}>{command}</pre>}
          </li>
        ))}
      </ol>
    </article>
  );
};
